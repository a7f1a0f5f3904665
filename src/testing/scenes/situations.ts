/** Random situations: any app in any profile, with two or three acts and faults that overlap. */
import fc from 'fast-check';
import { type ClusterOptions, createCluster } from '../../engine/index.ts';
import { perform } from '../../engine/inputs/acts/acts.ts';
import type { Deployment, Pod, Service } from '../../model/api/generated/types.ts';
import { isSystemKey, keyIn } from '../../model/objects/keys.ts';
import type { Act } from '../../model/protocol/act.ts';
import { zoneNames } from '../../model/runs/sizes.ts';
import { type ClusterState, objectsOf } from '../../model/state/cluster-state.ts';
import type { Fault } from '../../model/state/faults.ts';
import { ANY_NODE } from '../../model/views/users.ts';
import { patch, refOf, remove, scale } from '../../scene/kit/sheet/acts.ts';
import { type Watched, watch } from './clusters.ts';
import { anyTiers, appManifest, denyAll } from './random-apps.ts';

/** What an incident may be aimed at. An app need not have a Deployment or a pod. */
interface Targets {
  readonly state: ClusterState;
  readonly node: string;
  readonly deployment?: Deployment;
  readonly pod?: Pod;
}

const inject = (fault: Fault): Act => ({ act: 'inject', fault });
const onNode =
  (kind: string) =>
  ({ node }: Targets) =>
    inject({ kind, target: node });
const crash =
  (component: string, count = 1) =>
  ({ state }: Targets) =>
    state
      .addresses()
      .filter((address) => address.startsWith(`${component}@`))
      .slice(0, count)
      .map((target) => inject({ kind: 'component-crash', target, stay: true }));
const release =
  (change: object) =>
  ({ deployment }: Targets) => {
    const containers = [{ name: deployment?.spec.template.spec?.containers[0]?.name, ...change }];
    return deployment && patch(keyIn(deployment), { spec: { template: { spec: { containers } } } });
  };

const INCIDENTS = {
  powerOff: onNode('node-power-off'),
  stopKubelet: onNode('kubelet-stop'),
  stopProxy: onNode('kube-proxy-stop'),
  partition: onNode('partition'),
  slowNetwork: onNode('link-latency'),
  crashScheduler: crash('scheduler', 3),
  crashControllers: crash('controller-manager'),
  loseQuorum: crash('etcd', 2),
  loseRegistry: () => inject({ kind: 'image-pull-error' }),
  loseZone: ({ state, node }) => {
    const { zone } = state.machine(node) ?? {};
    return inject(zone ? { kind: 'zone-outage', target: zone } : { kind: 'node-power-off', target: node });
  },
  goodRelease: release({ image: 'nginx:1.28' }),
  brokenRelease: release({ image: 'nginx:1.72' }),
  crashingRelease: release({ command: ['sh', '-c', 'exit 1'] }),
  hugeRelease: release({ resources: { requests: { cpu: '64' }, limits: { cpu: '64' } } }),
  scaleUp: ({ deployment }) => deployment && scale(keyIn(deployment), (deployment.spec.replicas ?? 1) + 4),
  scaleToZero: ({ deployment }) => deployment && scale(keyIn(deployment), 0),
  deletePod: ({ pod }) => pod && remove(keyIn(pod)),
  isolate: ({ deployment }) =>
    deployment && {
      act: 'apply',
      namespace: deployment.metadata.namespace,
      text: JSON.stringify(denyAll(deployment.metadata.name, deployment.spec.selector.matchLabels ?? {})),
    },
  drain: ({ state, node }) => ({ act: 'drain', node, pods: ownKeys(state.podsOnNode(node)).map(refOf) }),
  addNode: () => ({ act: 'machine', command: { do: 'add' } }),
  secondApp: () => ({ act: 'apply', text: appManifest([{ name: 'blog', service: 'NodePort' }, { name: 'comments' }]) }),
} satisfies Record<string, (targets: Targets) => Act | Act[] | undefined>;

/** What people get wrong when they build by hand. */
export const MISTAKES = {
  unusedService: () => ({
    act: 'apply',
    text: '{ apiVersion: v1, kind: Service, metadata: { name: unused }, spec: { selector: { app: none }, ports: [{ port: 80 }] } }',
  }),
  invalidImage: release({ image: 'Nginx:1.28' }),
  wrongSelector: ({ state }) => {
    const service = state.users[0]?.service;
    return service === undefined ? undefined : patch(service, { spec: { selector: { app: 'typo' } } });
  },
} satisfies Record<string, (targets: Targets) => Act | undefined>;

export interface Incident {
  readonly name: keyof typeof INCIDENTS | keyof typeof MISTAKES;
  /** Chooses its target. */
  readonly pick: number;
  /** The time until the next incident, or until the end. */
  readonly thenMs: number;
}

export interface RandomSituation {
  readonly options: ClusterOptions;
  readonly manifest: string;
  readonly incidents: readonly Incident[];
}

const CLUSTERS: readonly ClusterOptions[] = [
  { workers: 3 },
  { workers: 3, proxyConfig: { mode: 'nftables' } },
  { workers: 2 },
  { workers: 0 },
  { workers: 5 },
  { workers: 12, zones: zoneNames(3) },
  { workers: 3, profile: 'ha' },
  { workers: 3, profile: 'cloud' },
  { workers: 3, profile: 'cloud', controlPlanes: 0 },
];

export const anyIncident: fc.Arbitrary<Incident> = fc.record({
  name: fc.constantFrom(...(Object.keys(INCIDENTS) as Incident['name'][])),
  pick: fc.nat(99),
  thenMs: fc.constantFrom(60, 700, 4_000, 20_000, 55_000),
});

export const anySituation: fc.Arbitrary<RandomSituation> = fc.noBias(
  fc.record({
    options: fc.constantFrom(...CLUSTERS),
    manifest: anyTiers.map(appManifest),
    incidents: fc.array(anyIncident, { minLength: 2, maxLength: 3 }),
  }),
);

const ownKeys = (keys: readonly string[]): string[] => keys.filter((key) => !isSystemKey(key));

/** Plays a situation, and stops while the app starts, once it has users, and some time after each incident. */
export function* momentsOf({ options, manifest, incidents }: RandomSituation): Generator<Watched> {
  const watched = watch(createCluster({ seed: 1, ...options }));
  const { cluster, state } = watched;
  perform(cluster, { act: 'apply', text: manifest });
  cluster.advance(2_500);
  yield watched;
  cluster.advance(60_000);
  const services = objectsOf<Service>(state, ownKeys(state.keysOfKind('Service'))).filter(({ spec }) =>
    /\d/.test(spec.clusterIP ?? ''),
  );
  const published = services.find(({ spec }) => spec.type !== 'ClusterIP');
  const asked = published ?? services[0];
  if (asked)
    cluster.ask({ to: keyIn(asked), from: published ? 'outside' : ANY_NODE, perSecond: 5, followsCalls: true });
  cluster.advance(4_000);
  yield watched;
  for (const incident of incidents) {
    bringAbout(incident, watched);
    cluster.advance(incident.thenMs);
    yield watched;
  }
}

/** Performs the acts of an incident. No time passes. */
export function bringAbout({ name, pick }: Incident, { cluster, state }: Watched): void {
  const oneOf = (all: readonly string[]): string => all[pick % all.length] ?? '';
  const own = (kind: string): string[] => ownKeys(state.keysOfKind(kind));
  const withRole = (role: string): string[] => state.machineNames().filter((one) => state.machine(one)?.role === role);
  const acts = { ...INCIDENTS, ...MISTAKES }[name]({
    state,
    node: oneOf(withRole('worker')) || oneOf(withRole('control-plane')),
    deployment: state.object<Deployment>(oneOf(own('Deployment'))),
    pod: state.object<Pod>(oneOf(own('Pod'))),
  });
  for (const act of [acts ?? []].flat()) perform(cluster, act);
}
