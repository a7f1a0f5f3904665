import type { KubernetesObject } from '../../../model/api/object.ts';
import { deepEqual } from '../../api/share.ts';
import type { Run } from '../laptop/program.ts';
import { at, listAt } from './describe/at.ts';
import { collectionOf } from './discovery.ts';
import { refusalOf, wrong } from './failure.ts';
import { manifestsOf } from './files.ts';
import { type Kubectl, statusOf } from './kubectl.ts';
import { dryRunOf, reporterOf } from './writing.ts';

type Entry = Readonly<Record<string, string | readonly string[] | undefined>>;

const ruleText = (rule: Entry): string => {
  const of = (field: string): string => `[${[rule[field] ?? []].flat().join(' ')}]`;
  return `{Verbs:${of('verbs')} APIGroups:${of('apiGroups')} Resources:${of('resources')} ResourceNames:${of('resourceNames')} NonResourceURLs:${of('nonResourceURLs')}}`;
};
const subjectText = ({ kind, name, namespace = '' }: Entry): string =>
  `{Kind:${kind} APIGroup:${kind === 'ServiceAccount' ? '' : 'rbac.authorization.k8s.io'} Name:${name} Namespace:${namespace}}`;

/** Adds the rules and subjects of files to roles and bindings. Source: staging/src/k8s.io/kubectl/pkg/cmd/auth/reconcile.go */
export function* reconcile(kubectl: Kubectl): Run {
  const { flags } = kubectl;
  if (!flags.has('filename') && !flags.has('kustomize')) throw wrong('must specify one of -f and -k');
  const dryRun = dryRunOf(kubectl);
  const report = yield* reporterOf(kubectl, dryRun);
  for (const { object, resource, namespace } of yield* manifestsOf(kubectl)) {
    if (resource.group !== 'rbac.authorization.k8s.io') continue;
    const [field, textOf, flag] = object.kind.endsWith('Role')
      ? ['rules', ruleText, 'permissions']
      : ['subjects', subjectText, 'subjects'];
    const collection = collectionOf(resource, namespace);
    const path = `${collection}/${object.metadata.name}`;
    const answer = yield* kubectl.ask({ method: 'GET', path });
    if (answer.status >= 400 && answer.status !== 404) throw refusalOf(statusOf(answer));
    const isOther = answer.status === 200 && !deepEqual(at(answer.body, 'roleRef.name'), at(object, 'roleRef.name'));
    const live = answer.status === 404 || isOther ? undefined : (answer.body as KubernetesObject);
    const has = listAt<Entry>(live, field);
    const wants = listAt<Entry>(object, field);
    const beyond = (some: readonly Entry[], others: readonly Entry[]) =>
      some.filter((one) => !others.map(textOf).includes(textOf(one)));
    const missing = beyond(wants, has);
    const extra = flags.isOn(`remove-extra-${flag}`) ? beyond(has, wants) : [];
    const body = { ...(live ?? object), [field]: [...beyond(has, extra), ...missing] };
    const isNeeded = !live || missing.length + extra.length > 0;
    if (isOther && dryRun === 'none') yield* kubectl.call({ method: 'DELETE', path });
    if (isNeeded && dryRun === 'none')
      yield* kubectl.call(live ? { method: 'PUT', path, body } : { method: 'POST', path: collection, body });
    report(body, 'reconciled');
    if (isNeeded) kubectl.err(`\treconciliation required ${live ? 'update' : isOther ? 'recreate' : 'create'}\n`);
    for (const [title, entries] of [
      [`missing ${field} added`, missing],
      [`extra ${field} removed`, extra],
    ] as const)
      if (entries.length > 0) kubectl.err(`\t${title}:\n${entries.map((one) => `\t\t${textOf(one)}\n`).join('')}`);
  }
  return 0;
}
