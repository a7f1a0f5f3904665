import type { PolicyRule } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Run } from '../laptop/program.ts';
import { find, type Resource, resources } from './discovery.ts';
import { Failure, wrong } from './failure.ts';
import type { Kubectl } from './kubectl.ts';
import { printerOf } from './print/printer.ts';
import { RULE_HEADERS, ruleLines } from './print/rules.ts';
import { align, GET_TABS } from './print/tab-writer.ts';

const AUTHORIZATION = 'authorization.k8s.io/v1';
const VERBS =
  'get list watch create update patch delete deletecollection use bind impersonate * approve sign escalate attest'.split(
    ' ',
  );
const PATH_VERBS = 'get put post head options delete patch *'.split(' ');
/** Resources that only roles know. */
const ONLY_IN_ROLES = ['users', 'groups'];

function ask<Status>(kubectl: Kubectl, apiVersion: string, kind: string, spec?: object) {
  const path = `/apis/${apiVersion}/${kind.toLowerCase()}s`;
  const body = { apiVersion, kind, metadata: {}, ...(spec && { spec }) };
  return kubectl.call<KubernetesObject & { readonly status: Status }>({ method: 'POST', path, body });
}

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/auth/cani.go */
export function* canI(kubectl: Kubectl): Run {
  const { flags, args } = kubectl;
  if (flags.isOn('list')) return yield* listAll(kubectl);
  const [verb = '', what = ''] = args;
  if (args.length !== 2)
    throw wrong(
      "you must specify two arguments: verb resource or verb resource/resourceName.\nSee 'kubectl auth can-i -h' for help and examples.",
    );
  const everywhere = flags.isOn('all-namespaces');
  const namespace = everywhere ? '' : yield* kubectl.namespace();
  const isPath = what.startsWith('/');
  if (isPath && flags.has('subresource')) throw wrong('--subresource can not be used with NonResourceURL');
  if (!(isPath ? PATH_VERBS : VERBS).includes(verb)) kubectl.warn(`verb '${verb}' is not a known verb\n`);
  const [kind = '', name = ''] = what.split(/\/([\s\S]*)/, 2);
  const resource = isPath ? undefined : yield* resourceMeant(kubectl, kind);
  if (resource !== undefined && !resource.namespaced && !everywhere) {
    const group = resource.group && ` in group '${resource.group}'`;
    kubectl.warn(`resource '${resource.plural}' is not namespace scoped${group}\n`);
  }
  const spec = isPath
    ? { nonResourceAttributes: { verb, path: what } }
    : {
        resourceAttributes: {
          namespace,
          verb,
          group: resource?.group ?? '',
          resource: resource?.plural ?? kind,
          subresource: flags.text('subresource'),
          name,
        },
      };
  const { status } = yield* ask<{ allowed: boolean }>(kubectl, AUTHORIZATION, 'SelfSubjectAccessReview', spec);
  if (!flags.isOn('quiet')) kubectl.out(status.allowed ? 'yes\n' : 'no\n');
  if (!status.allowed) throw new Failure('');
  return 0;
}

function* resourceMeant(kubectl: Kubectl, text: string): Run<Resource | undefined> {
  if (text === '*') return undefined;
  const found = find(yield* resources(kubectl), text);
  if (found === undefined && !ONLY_IN_ROLES.includes(text)) {
    const [plural, ...group] = text.split('.');
    const where = group.length > 0 ? ` in group '${group.join('.')}'` : '';
    kubectl.warn(`the server doesn't have a resource type '${plural}'${where}\n`);
  }
  return found;
}

interface Rules {
  readonly resourceRules: readonly PolicyRule[];
  readonly nonResourceRules: readonly PolicyRule[];
}

function* listAll(kubectl: Kubectl): Run {
  const { flags, args } = kubectl;
  if (args.length > 0) throw wrong('list option must be specified with no arguments');
  if (['quiet', 'all-namespaces', 'subresource'].some((name) => flags.has(name)))
    throw wrong("list option can't be specified with neither quiet, all-namespaces nor subresource options");
  const spec = { namespace: yield* kubectl.namespace() };
  const { status } = yield* ask<Rules>(kubectl, AUTHORIZATION, 'SelfSubjectRulesReview', spec);
  const rows = ruleLines([...status.resourceRules, ...status.nonResourceRules]);
  const lines = flags.isOn('no-headers') ? rows : [RULE_HEADERS, ...rows];
  kubectl.out(align(`${lines.join('\n')}\n`, GET_TABS));
  return 0;
}

interface UserInfo {
  readonly userInfo: { readonly username: string; readonly groups: readonly string[] };
}

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/auth/whoami.go */
export function* whoAmI(kubectl: Kubectl): Run {
  const print = yield* printerOf(kubectl);
  const review = yield* ask<UserInfo>(kubectl, 'authentication.k8s.io/v1', 'SelfSubjectReview');
  const { username, groups } = review.status.userInfo;
  const table = `ATTRIBUTE\tVALUE\nUsername\t${username}\nGroups\t[${groups.join(' ')}]\n`;
  kubectl.out(print === undefined ? align(table, GET_TABS) : print(review));
  return 0;
}
