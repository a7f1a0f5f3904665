import type { KubernetesObject } from '../../../model/api/object.ts';
import { parseSelector } from '../../../model/api/selectors.ts';
import type { Run } from '../laptop/program.ts';
import { at, listAt } from './describe/at.ts';
import { wrong } from './failure.ts';
import type { Kubectl } from './kubectl.ts';
import { changeAll, changePodSpec } from './set.ts';

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/set/set_selector.go */
export function* setSelector(kubectl: Kubectl): Run {
  const text = kubectl.args.at(-1);
  if (text === undefined) throw wrong('one selector is required');
  const parsed = parseSelector(text);
  if ('error' in parsed) throw wrong(parsed.error);
  const selector = Object.fromEntries(text.split(',').map((pair) => pair.split(/==?/, 2)));
  return yield* changeAll(kubectl, {
    named: kubectl.args.slice(0, -1),
    done: 'selector updated',
    what: 'selector',
    change: (object) => {
      if (object.kind !== 'Service') throw wrong('setting a selector is only supported for Services');
      return { ...object, spec: { ...at<object>(object, 'spec'), selector } } as KubernetesObject;
    },
  });
}

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/set/set_serviceaccount.go */
export function* setServiceAccount(kubectl: Kubectl): Run {
  const { args } = kubectl;
  const serviceAccountName = args.at(-1);
  if (serviceAccountName === undefined) throw wrong('serviceaccount is required');
  return yield* changeAll(kubectl, {
    named: args.slice(0, -1),
    done: 'serviceaccount updated',
    what: 'ServiceAccountName',
    change: (object) =>
      changePodSpec(object, (spec) => ({ ...spec, serviceAccountName, serviceAccount: serviceAccountName })),
  });
}

interface Subject {
  readonly apiGroup?: string;
  readonly kind: string;
  readonly name: string;
  readonly namespace?: string;
}

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/set/set_subject.go */
export function* setSubject(kubectl: Kubectl): Run {
  const { flags } = kubectl;
  const apiGroup = 'rbac.authorization.k8s.io';
  const added: Subject[] = [
    ...flags.list('user').map((name) => ({ apiGroup, kind: 'User', name })),
    ...flags.list('group').map((name) => ({ apiGroup, kind: 'Group', name })),
    ...flags.list('serviceaccount').map((text) => {
      const [namespace = '', name, ...more] = text.split(':');
      if (name === undefined || more.length > 0) throw wrong('serviceaccount must be <namespace>:<name>');
      if (namespace === '') throw wrong('serviceaccount must be <namespace>:<name>, namespace must be specified');
      return { kind: 'ServiceAccount', name, namespace };
    }),
  ];
  if (added.length === 0) throw wrong('you must specify at least one value of user, group or serviceaccount');
  return yield* changeAll(kubectl, {
    named: kubectl.args,
    done: 'subjects updated',
    what: 'subjects to rolebinding',
    change: (object) => {
      if (!object.kind.endsWith('RoleBinding'))
        throw wrong('setting subjects is only supported for RoleBinding/ClusterRoleBinding');
      const old = listAt<Subject>(object, 'subjects');
      const isThere = (one: Subject): boolean =>
        old.some(({ kind, name, namespace }) => kind === one.kind && name === one.name && namespace === one.namespace);
      return { ...object, subjects: [...old, ...added.filter((one) => !isThere(one))] } as KubernetesObject;
    },
  });
}
