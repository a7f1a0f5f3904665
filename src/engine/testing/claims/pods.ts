/** What steps say of pods, from their creation to their end. */

import type { ContainerStatus, Deployment, Pod } from '../../../model/api/generated/types.ts';
import type { PodFacts } from '../../../words/beat-facts.ts';
import type { CniState } from '../../components/cni/state.ts';
import { placesOfImage } from '../../observe/image-places.ts';
import { type Checks, type Claim, claimsNothing, conditionIn, isReady, type Observer } from './observer.ts';

const statusesIn = (pods: readonly Pod[]): ContainerStatus[] =>
  pods.flatMap(({ status }) => [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]);

const areOn = (nodes: readonly string[], pods: readonly Pod[]): Claim => [
  '',
  nodes.filter((node) => !pods.some(({ spec }) => spec.nodeName === node)).join(),
];

const areGoing = (count: number, { ownPods }: Observer): Claim => [
  true,
  ownPods.filter(({ metadata }) => metadata.deletionTimestamp).length <= count,
];

const hasApp = (app: string, seen: Observer): Claim => [
  app,
  (seen.workload(app) ?? seen.named('Gateway', app))?.metadata.name,
];

export const PODS: Checks<PodFacts> = {
  'pods-made': ({ pods, placed }, { ownPods }) => [
    [pods, ownPods.length],
    [placed, ownPods.filter(({ spec }) => spec.nodeName).length],
  ],
  'pods-placed': ({ nodes }, { ownPods }) =>
    nodes.map(({ node, pods }) => [pods, ownPods.filter(({ spec }) => spec.nodeName === node).length]),
  'pods-unplaced': ({ pods }, { ownPods }) => [[pods, ownPods.filter(({ spec }) => !spec.nodeName).length]],
  'images-fetched': ({ nodes, images }, { pods }) => {
    const named = pods.flatMap(({ spec }) => [...spec.containers, ...(spec.initContainers ?? [])]);
    return [
      areOn(nodes, pods),
      ['', images.filter((image) => !named.some((one) => image.includes(one.image ?? ' '))).join()],
    ];
  },
  'image-moved': ({ image, to }, { cluster }) => {
    const places = placesOfImage(cluster.kernel, image);
    return [[true, to === 'nodes' ? Object.keys(places.nodes).length > 0 : places[to] !== undefined]];
  },
  'containers-started': ({ pods, nodes }, { ownPods }) => [[true, pods <= ownPods.length], areOn(nodes, ownPods)],
  'pods-ready': ({ app, ready, set, updated, services }, seen) => [
    [ready, seen.readyOf(app)],
    [updated, set && seen.ofSet(set).filter(isReady).length],
    ...services.map((name): Claim => [true, seen.endpointsOf(name) > 0]),
  ],
  'rules-written': ({ service, ready }, seen) => [[ready, seen.endpointsOf(service)]],
  'pods-leaving': ({ app, left, pods }, seen) => [[left, seen.readyOf(app)], areGoing(pods, seen)],
  'pods-unready': ({ node }, { ownPods }) => [
    [0, ownPods.filter(isReady).length],
    [0, ownPods.filter(({ spec }) => node !== undefined && spec.nodeName !== node).length],
  ],
  'pods-given-up': ({ pods, node }, seen) => [
    [pods, seen.ownPods.filter(({ metadata }) => metadata.deletionTimestamp).length],
    [false, node !== undefined && seen.node(node) === 'True'],
  ],
  'taint-evicts': ({ pods }, seen) => [
    areGoing(pods, seen),
    [
      true,
      seen.ownPods.every(({ spec }) => seen.taintsOf(spec.nodeName ?? '').some((one) => one.effect === 'NoExecute')),
    ],
  ],
  'evictions-begin': ({ node, pods }, seen) => [['Unknown', seen.node(node)], areGoing(pods, seen)],
  'pods-gone': (_, { ownPods }) => [[0, ownPods.length]],
  'pods-done': ({ pods, hasFailed }, { ownPods }) => [
    [pods, ownPods.filter(({ status }) => /Succeeded|Failed/.test(status?.phase ?? '')).length],
    [hasFailed, ownPods.some(({ status }) => status?.phase === 'Failed')],
  ],
  'image-missing': ({ image, pods }, seen) => {
    const waits = (pod: Pod): boolean =>
      !pod.metadata.deletionTimestamp &&
      statusesIn([pod]).some((one) => one.image === image && /Image/.test(one.state?.waiting?.reason ?? ''));
    return [
      [0, seen.ownPods.filter(isReady).length],
      [pods, (seen.cluster.list('Pod') as Pod[]).filter(waits).length],
    ];
  },
  'probe-failed': ({ app, probe }, seen) => [
    [true, JSON.stringify(seen.workload(app)?.spec ?? '').includes(`"${probe}Probe"`)],
  ],
  'container-crashed': ({ app, exitCode }, seen) => {
    // The kubelet's report of the exit may still be on its way.
    const codes = statusesIn(seen.ownPods).flatMap(
      ({ state, lastState }) => (state?.terminated ?? lastState?.terminated)?.exitCode ?? [],
    );
    return [hasApp(app, seen), [true, codes.length === 0 || codes.includes(exitCode)]];
  },
  'containers-restarted': ({ pods }, { ownPods }) => [[pods, ownPods.filter(({ spec }) => spec.nodeName).length]],
  'files-updated': ({ pods }, seen) => [[true, pods <= seen.pods.filter(({ spec }) => spec.volumes?.length).length]],
  'starts-delayed': ({ app, reason }, seen) => [
    hasApp(app, seen),
    [true, statusesIn(seen.ownPods).some(({ state }) => state?.waiting?.reason === reason)],
  ],
  'rollout-stuck': ({ app, ready }, seen) => [
    [ready, seen.readyOf(app)],
    ['ProgressDeadlineExceeded', conditionIn(seen.workload(app), 'Progressing')?.reason],
  ],
  refused: ({ quota }, seen) => (quota === undefined ? [] : [seen.exists('ResourceQuota', quota)]),
  'rules-renewed': ({ nodes }, seen) => nodes.map((node) => [true, seen.process(`kube-proxy@${node}`)?.running]),
  'set-made': ({ set, copies }, seen) => [[copies, seen.named<Deployment>('ReplicaSet', set)?.spec.replicas]],
  'sets-made': ({ sets }, seen) => [[sets, seen.about('ReplicaSet').length]],
  'set-scaled': ({ set, now }, seen) => [[now, seen.named<Deployment>('ReplicaSet', set)?.spec.replicas]],
  'copies-counted': ({ app, available, wanted }, seen) => {
    const { spec, status } = seen.workload(app) ?? {};
    return [
      [wanted, spec?.replicas],
      [available, status?.availableReplicas ?? 0],
    ];
  },
  // A pod's status gets its address later, so the CNI plugins are asked.
  'addresses-given': ({ addresses }, { cluster: { kernel } }) => {
    const plugins = [...kernel.processes.values()].filter(({ component }) => component === 'cni');
    const given = plugins.flatMap(({ state }) => [...(state as CniState).addresses.values()]);
    return [['', addresses.filter((address) => !given.includes(address)).join()]];
  },
  'endpoints-listed': ({ services, ready }, seen) => [
    [ready, services.reduce((sum, name) => sum + seen.endpointsOf(name), 0)],
  ],
  again: ({ pods }, { ownPods }) => [[true, pods <= ownPods.length]],
  'only-retries': claimsNothing,
};
