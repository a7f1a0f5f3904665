import type { KubernetesObject } from '../../model/api/object.ts';

/** What is read of a cluster. Every released engine has it, so the expected outcomes come from those engines. */
interface Listable {
  list(kind: string): KubernetesObject[];
}

type Fields = Record<string, unknown>;

/** For each kind, the fields that say what became of an object. */
const FIELDS: Readonly<Record<string, readonly string[]>> = {
  Node: ['spec.unschedulable'],
  Deployment: ['metadata.labels', 'spec.replicas', 'status.readyReplicas'],
  ReplicaSet: ['spec.replicas', 'status.readyReplicas'],
  DaemonSet: ['status.numberReady'],
  Pod: ['metadata.labels', 'spec.nodeName', 'status.phase'],
  Service: ['spec.type', 'status.loadBalancer.ingress.0.ip'],
  ConfigMap: ['data'],
};
const GENERATED_LABELS = /controller-uid|controller-revision-hash/;

const fieldOf = (object: unknown, path: string): unknown =>
  path.split('.').reduce((value, name) => (value as Fields | undefined)?.[name], object);

function lineOf(object: KubernetesObject, fields: readonly string[]): string {
  const { name, generateName, deletionTimestamp } = object.metadata;
  const conditions = (fieldOf(object, 'status.conditions') ?? []) as readonly Fields[];
  const containers = (fieldOf(object, 'status.containerStatuses') ?? []) as readonly Fields[];
  const restarts = containers.reduce((sum, { restartCount }) => sum + Number(restartCount), 0);
  const withoutGenerated = (key: string, value: unknown): unknown => (GENERATED_LABELS.test(key) ? undefined : value);
  return [
    object.kind,
    generateName ? `${generateName}*` : name,
    ...fields.flatMap((path) => JSON.stringify(fieldOf(object, path), withoutGenerated)?.replaceAll('"', '') ?? []),
    ...(conditions.some(({ type, status }) => type === 'Ready' && status === 'True') ? ['ready'] : []),
    ...(restarts > 0 ? [`restarts=${restarts}`] : []),
    ...(deletionTimestamp ? ['terminating'] : []),
  ].join(' ');
}

/** The nodes and the objects of the default namespace, one per line, without anything that is drawn at random. */
export function outcomeOf(cluster: Listable): string[] {
  return Object.entries(FIELDS).flatMap(([kind, fields]) =>
    cluster
      .list(kind)
      .filter(({ metadata }) => (metadata.namespace ?? 'default') === 'default' && metadata.name !== 'kube-root-ca.crt')
      .map((object) => lineOf({ ...object, kind }, fields))
      .sort(),
  );
}
