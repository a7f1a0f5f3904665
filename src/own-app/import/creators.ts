/** What would create a Secret or a ConfigMap that an app needs and does not define. */
import type { KubernetesObject } from '../../model/api/object.ts';
import { fieldsAt, listAt, valueAt } from '../../model/api/unvalidated.ts';
import type { Creator } from '../../model/import/creators.ts';
import { type App, makersOf, podSpecOf, validReferences } from './needs.ts';

interface Wanted {
  readonly kind: string;
  readonly name: string;
  readonly namespace: string;
  /** The objects that cannot do without it. */
  readonly by: readonly KubernetesObject[];
}

/** Undefined if the manifests do not tell. */
export function creatorOf(app: App, wanted: Wanted): Creator | undefined {
  const { kind, name, namespace, by } = wanted;
  const [maker] = makersOf(app, name);
  if (maker) return { kind: maker.kind, name: maker.metadata.name };
  const job = app.objects.find(
    (one) => one.kind.endsWith('Job') && !by.includes(one) && creates(instructionsOf(app, one), wanted),
  );
  if (job) return { kind: job.kind, name: job.metadata.name };
  if (kind !== 'Secret') return undefined;
  if (by.some(asksForCertificate)) return { kind: 'operator', name: 'cert-manager' };
  const chart = app.chartSecrets?.get(`${namespace}/${name}`);
  return chart === undefined ? undefined : { kind: 'chart', name: chart };
}

/** Its commands, and the ConfigMaps that it reads, which may hold scripts. */
function instructionsOf({ objects }: App, job: KubernetesObject): string {
  const containers = ['initContainers', 'containers'].flatMap((list) => listAt(podSpecOf(job), list));
  const read = validReferences(job).flatMap(({ kind, name }) => (kind === 'ConfigMap' ? name : []));
  return [
    ...containers.map(({ command, args }) => [command, args].flat().join(' ')),
    ...objects
      .filter(({ kind, metadata }) => kind === 'ConfigMap' && read.includes(metadata.name))
      .flatMap((one) => Object.entries(fieldsAt(one, 'data')).map((pair) => pair.join('='))),
  ].join('\n');
}

/** They have a `kubectl create` with its very name. */
function creates(instructions: string, { kind, name }: Wanted): boolean {
  const commands = instructions.matchAll(
    /\bcreate +(secret|configmap) +(?:(?:generic|tls|docker-registry) +)?["']?([\w.-]+)/g,
  );
  return [...commands].some(([, type, created]) => type === kind.toLowerCase() && created === name);
}

/** Source: cert-manager.io/docs/usage/ingress */
const asksForCertificate = (object: KubernetesObject): boolean =>
  /^(Ingress|Gateway)$/.test(object.kind) &&
  (['cert-manager.io/issuer', 'cert-manager.io/cluster-issuer'].some((key) => object.metadata.annotations?.[key]) ||
    valueAt(object, 'metadata', 'annotations', 'kubernetes.io/tls-acme') === 'true');
