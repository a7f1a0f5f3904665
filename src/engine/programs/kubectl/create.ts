import type { KubernetesObject } from '../../../model/api/object.ts';
import { encodeBase64 } from '../../api/base64.ts';
import { without } from '../../api/share.ts';
import { withLastApplied } from '../api-client/last-applied.ts';
import type { Run } from '../laptop/program.ts';
import { collectionOf, resourceOf } from './discovery.ts';
import { editedCopy } from './edit.ts';
import { refusalOf, visitAll, wrong } from './failure.ts';
import { manifestEntries } from './files.ts';
import { binding, role } from './generate/access.ts';
import { configMap, contentOf, genericSecret, type Sources, secretOf, withHash } from './generate/data.ts';
import { disruptionBudget, priorityClass, quota } from './generate/policies.ts';
import { ingress, service } from './generate/services.ts';
import { cronJob, deployment, job, needed, object } from './generate/workloads.ts';
import { type Kubectl, statusOf } from './kubectl.ts';
import { sendRaw } from './raw.ts';
import { recorded } from './record.ts';
import { targetsOf } from './targets.ts';
import { type DryRun, dryRunOf, reporterOf, saved, writeQuery } from './writing.ts';

/** `create -f`. Source: staging/src/k8s.io/kubectl/pkg/cmd/create/create.go */
export function* create(kubectl: Kubectl): Run {
  const { flags, args } = kubectl;
  if (flags.has('raw')) return yield* sendRaw(kubectl, 'POST');
  if (args.length > 0) throw kubectl.usage(`Unexpected args: [${args.join(' ')}]`);
  if (!flags.has('filename') && !flags.has('kustomize')) throw wrong('must specify one of -f and -k');
  const dryRun = dryRunOf(kubectl);
  const report = yield* reporterOf(kubectl, dryRun);
  yield* visitAll(yield* manifestEntries(kubectl), function* (manifest) {
    const { resource, namespace, source } = manifest;
    const wanted = flags.isOn('edit') ? yield* editedCopy(kubectl, manifest.object) : manifest.object;
    if (wanted === undefined) return;
    const made = saved(kubectl, recorded(kubectl, wanted), namespace);
    const call = {
      method: 'POST',
      path: collectionOf(resource, namespace),
      query: writeQuery(kubectl, dryRun),
      // What `get -o yaml` has printed can be created again.
      body: { ...made, metadata: without(made.metadata, 'resourceVersion') },
    } as const;
    report(dryRun === 'client' ? made : yield* kubectl.call(call, `creating ${JSON.stringify(source)}`), 'created');
  });
  return 0;
}

/** What `kubectl create KIND` makes of its flags, and what it calls it when the server refuses. */
const GENERATORS: Readonly<
  Record<string, (kubectl: Kubectl, name: string) => KubernetesObject | Run<KubernetesObject>>
> = {
  clusterrole: role,
  clusterrolebinding: binding,
  configmap: (kubectl, name) => configMap(kubectl.invocation, name, sourcesOf(kubectl)),
  cronjob: cronJob,
  deployment,
  ingress,
  job: jobFrom,
  namespace: (_kubectl, name) => object('v1', 'Namespace', name, { spec: {}, status: {} }),
  poddisruptionbudget: disruptionBudget,
  priorityclass: priorityClass,
  quota,
  role,
  rolebinding: binding,
  'secret docker-registry': dockerSecret,
  'secret generic': (kubectl, name) =>
    genericSecret(kubectl.invocation, name, kubectl.flags.text('type'), sourcesOf(kubectl)),
  'secret tls': tlsSecret,
  'service clusterip': service,
  'service externalname': service,
  'service loadbalancer': service,
  'service nodeport': service,
  serviceaccount: (_kubectl, name) => object('v1', 'ServiceAccount', name, {}),
};

function sourcesOf({ flags }: Kubectl): Sources {
  if (flags.has('from-env-file') && (flags.has('from-file') || flags.has('from-literal')))
    throw wrong('from-env-file cannot be combined with from-file or from-literal');
  return { literals: flags.texts('from-literal'), files: flags.list('from-file'), envs: flags.list('from-env-file') };
}

/** `create deployment`, `create secret generic` and all the others. */
export function* createOne(kubectl: Kubectl): Run {
  const { flags, command } = kubectl;
  const kind = command.replace('create ', '');
  const name = nameFrom(kubectl);
  const dryRun = dryRunOf(kubectl);
  const report = yield* reporterOf(kubectl, dryRun);
  const made = GENERATORS[kind]?.(kubectl, name);
  const plain = made === undefined || 'metadata' in made ? made : yield* made;
  if (plain === undefined) throw wrong(`unknown command ${JSON.stringify(kind)}`);
  const hashed = flags.isOn('append-hash') ? withHash(plain) : plain;
  report(yield* submit(kubectl, hashed, dryRun, kind in FAILED ? FAILED[kind] : kind), 'created');
  return 0;
}

/** How a refusal names what was to be made, where that is not the word that was typed; some pass on the server's. */
const FAILED: Readonly<Record<string, string | undefined>> = {
  clusterrole: undefined,
  namespace: undefined,
  poddisruptionbudget: 'poddisruptionbudgets',
  role: undefined,
  'secret docker-registry': 'secret',
  'secret generic': 'secret',
  'secret tls': 'secret',
  'service clusterip': 'ClusterIP service',
  'service externalname': 'ExternalName service',
  'service loadbalancer': 'LoadBalancer service',
  'service nodeport': 'NodePort service',
};

/** The one name before `--`. */
export function nameFrom(kubectl: Kubectl): string {
  const { flags, args } = kubectl;
  const count = flags.dash < 0 ? args.length : flags.dash;
  if (count !== 1) throw kubectl.usage(`exactly one NAME is required, got ${count}`);
  return args[0] as string;
}

/** Sends a generated object, unless it is only to be shown. */
export function* submit(
  kubectl: Kubectl,
  made: KubernetesObject,
  dryRun: DryRun,
  called?: string,
): Run<KubernetesObject> {
  const { flags } = kubectl;
  const namespace = yield* kubectl.namespace();
  const resource = yield* resourceOf(kubectl, made.apiVersion, made.kind);
  if (resource === undefined)
    throw wrong(`no matches for kind ${JSON.stringify(made.kind)} in version ${JSON.stringify(made.apiVersion)}`);
  const isPlaced = resource.namespaced && flags.has('namespace');
  const placed = isPlaced ? { ...made, metadata: { ...made.metadata, namespace } } : made;
  const body = flags.isOn('save-config') ? withLastApplied(placed, namespace) : placed;
  if (dryRun === 'client') return body;
  const answer = yield* kubectl.ask({
    method: 'POST',
    path: collectionOf(resource, namespace),
    query: writeQuery(kubectl, dryRun),
    body,
  });
  if (answer.status < 400) return answer.body as KubernetesObject;
  const status = statusOf(answer);
  throw called === undefined
    ? refusalOf(status)
    : wrong(`failed to create ${called}${called === 'secret' ? '' : ':'} ${status.message}`);
}

function* jobFrom(kubectl: Kubectl, name: string): Run<KubernetesObject> {
  const { flags, args } = kubectl;
  const from = flags.text('from');
  if ((flags.text('image') === '') === (from === '')) throw wrong('either --image or --from must be specified');
  if (from === '') return job(kubectl, name);
  if (args.length > 1) throw wrong('cannot specify --from and command');
  const [target] = (yield* targetsOf(kubectl, [from])).list;
  if (target === undefined || target.resource.kind !== 'CronJob') throw wrong('from must be an existing cronjob');
  return job(kubectl, name, yield* kubectl.get(`${collectionOf(target.resource, target.namespace)}/${target.name}`));
}

/** Source: pkg/cmd/create/create_secret_docker.go */
function* dockerSecret(kubectl: Kubectl, name: string): Run<KubernetesObject> {
  const { flags, invocation } = kubectl;
  const type = 'kubernetes.io/dockerconfigjson';
  if (flags.has('from-file')) return yield* genericSecret(invocation, name, type, sourcesOf(kubectl));
  const [username, password, server] = ['username', 'password', 'server'].map((field) => flags.text(`docker-${field}`));
  if (!username || !password || !server)
    throw wrong(
      'either --from-file or the combination of --docker-username, --docker-password and --docker-server is required',
    );
  const email = flags.text('docker-email');
  const auth = encodeBase64(`${username}:${password}`);
  const config = { auths: { [server]: { username, password, ...(email !== '' && { email }), auth } } };
  return secretOf(name, type, { '.dockerconfigjson': JSON.stringify(config) });
}

/** Source: pkg/cmd/create/create_secret_tls.go */
function* tlsSecret(kubectl: Kubectl, name: string): Run<KubernetesObject> {
  const cert = needed(kubectl, 'cert');
  const key = needed(kubectl, 'key');
  const data = {
    'tls.crt': yield* contentOf(kubectl.invocation, cert),
    'tls.key': yield* contentOf(kubectl.invocation, key),
  };
  if (!data['tls.crt'].includes('-----BEGIN CERTIFICATE-----'))
    throw wrong('tls: failed to find any PEM data in certificate input');
  if (!/-----BEGIN .*PRIVATE KEY-----/.test(data['tls.key']))
    throw wrong('tls: failed to find any PEM data in key input');
  return secretOf(name, 'kubernetes.io/tls', data);
}

/** Source: pkg/cmd/create/create_token.go */
export function* createToken(kubectl: Kubectl): Run {
  const { flags, invocation } = kubectl;
  const name = nameFrom(kubectl);
  const audiences = flags.list('audience');
  const duration = flags.duration('duration') ?? 0;
  const boundTo = flags.text('bound-object-kind');
  const spec = {
    audiences,
    ...(duration > 0 && { expirationSeconds: duration / 1000 }),
    ...(boundTo !== '' && {
      boundObjectRef: { kind: boundTo, apiVersion: 'v1', name: flags.text('bound-object-name') },
    }),
  };
  const path = `/api/v1/namespaces/${yield* kubectl.namespace()}/serviceaccounts/${name}/token`;
  const body = { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest', metadata: {}, spec };
  const answer = yield* kubectl.ask({ method: 'POST', path, body });
  if (answer.status >= 400) throw wrong(`failed to create token: ${statusOf(answer).message}`);
  const made = answer.body as KubernetesObject & { readonly status: { readonly token: string } };
  if (flags.has('output')) (yield* reporterOf(kubectl, 'none'))(made, 'created');
  else kubectl.out(made.status.token + (invocation.isSeen ? '\n' : ''));
  return 0;
}
