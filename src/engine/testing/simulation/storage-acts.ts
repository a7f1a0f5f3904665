import type { PersistentVolumeClaim, Pod } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { deleting } from '../../api/client/writes.ts';
import { claimKeysOf } from '../../api/volume-matching.ts';
import type { SimulatedCluster } from '../../index.ts';
import { claim, on, user, volume } from '../storage.ts';
import type { RandomAction } from './acts.ts';
import { Dice } from './dice.ts';

/** In so many runs people also use volumes, priorities and custom resources. */
const SHARE = 0.15;
const HOME = '/api/v1/namespaces/default';
const RIVAL = 'rival';
const NOTES = 'notes.example.com';

const submit = (...objects: object[]): RandomAction => ({ do: 'submit', objects: objects as KubernetesObject[] });
const remove = (path: string): RandomAction => ({ do: 'request', call: { method: 'DELETE', path } });

/** The acts of a plan with those of storage, preemption and custom resources between them, by dice of their own. */
export function withStorage(
  acts: readonly RandomAction[],
  seed: number,
  workers: readonly string[],
): readonly RandomAction[] {
  const dice = new Dice(seed, 'storage');
  if (!dice.chance(SHARE)) return acts;
  return acts.flatMap((act, i) => (act.do === 'wait' ? [dice.pick(USES)(dice, i, workers), act] : act));
}

type Use = (dice: Dice, serial: number, workers: readonly string[]) => RandomAction;

const keeper: Use = (dice, serial) => {
  const name = `data-${dice.int(0, 1)}`;
  return submit(claim(name), user(`keeper-${serial}`, name));
};

/** They all want one node, and none of the others on it, so only the highest can stay. */
const rival: Use = (dice, serial, [node = 'kind-control-plane']) => {
  const value = dice.int(1, 4);
  const name = `rank-${value}`;
  const containers = [{ name: 'main', image: 'nginx:1.27' }];
  const labels = { role: RIVAL };
  const apart = { labelSelector: { matchLabels: labels }, topologyKey: 'kubernetes.io/hostname' };
  const affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [apart] } };
  return submit(
    { apiVersion: 'scheduling.k8s.io/v1', kind: 'PriorityClass', metadata: { name }, value },
    {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: `${RIVAL}-${serial}`, labels },
      spec: { ...on(node), priorityClassName: name, affinity, containers },
    },
  );
};

const note: Use = (_dice, serial) => {
  const versions = [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }];
  const spec = { group: 'example.com', scope: 'Namespaced', names: { kind: 'Note', plural: 'notes' }, versions };
  return submit(
    { apiVersion: 'apiextensions.k8s.io/v1', kind: 'CustomResourceDefinition', metadata: { name: NOTES }, spec },
    { apiVersion: 'example.com/v1', kind: 'Note', metadata: { name: `note-${serial}` } },
  );
};

const USES: readonly Use[] = [
  keeper,
  keeper,
  rival,
  rival,
  rival,
  note,
  (_dice, serial) =>
    submit(
      ...['a', 'b'].map((name) => claim(`${name}-${serial}`, { storageClassName: '' })),
      volume(`shelf-${serial}`, '1Gi'),
    ),
  (dice) => remove(`${HOME}/persistentvolumeclaims${dice.chance(0.3) ? '' : `/data-${dice.int(0, 1)}`}`),
  () => remove(`/apis/apiextensions.k8s.io/v1/customresourcedefinitions/${NOTES}`),
];

/** Deletes the pods that rightly wait for ever, or keep a deleted claim: a person has to. */
export function giveUpHopeless(cluster: SimulatedCluster): RandomAction[] {
  const pods = (cluster.list('Pod', 'default') as Pod[]).filter(({ metadata }) => !metadata.deletionTimestamp);
  const rivals = pods.filter(({ metadata }) => metadata.name.startsWith(RIVAL));
  const isOutranked = ({ spec }: Pod): boolean =>
    !spec.nodeName && rivals.some((other) => other.spec.nodeName && (other.spec.priority ?? 0) >= (spec.priority ?? 0));
  const lacksClaim = (pod: Pod): boolean =>
    pod.metadata.name.startsWith('keeper') &&
    claimKeysOf(pod).some((key) => {
      const found = cluster.get('PersistentVolumeClaim', 'default', key.slice('default/'.length)) as
        | PersistentVolumeClaim
        | undefined;
      return !found || found.metadata.deletionTimestamp !== undefined;
    });
  return [...rivals.filter(isOutranked), ...pods.filter(lacksClaim)].map((pod) => ({
    do: 'request',
    call: deleting(pod),
  }));
}
