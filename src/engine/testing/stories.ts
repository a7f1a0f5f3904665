import autoscaler from '../../examples/autoscaler.yaml?raw';
import cronjob from '../../examples/cronjob.yaml?raw';
import customDefinition from '../../examples/custom-definition.yaml?raw';
import customObject from '../../examples/custom-object.yaml?raw';
import gateway from '../../examples/gateway.yaml?raw';
import job from '../../examples/job.yaml?raw';
import balanced from '../../examples/load-balancer.yaml?raw';
import operatorObject from '../../examples/operator-object.yaml?raw';
import preemptionFull from '../../examples/preemption-full.yaml?raw';
import preemptionUrgent from '../../examples/preemption-urgent.yaml?raw';
import rolloutBad from '../../examples/rollout-bad.yaml?raw';
import rolloutGood from '../../examples/rollout-good.yaml?raw';
import statefulset from '../../examples/statefulset.yaml?raw';
import tooBig from '../../examples/too-big.yaml?raw';
import volume from '../../examples/volume.yaml?raw';
import web from '../../examples/web.yaml?raw';
import type { Pod } from '../../model/api/generated/types.ts';
import { gatewayApi } from '../../model/install-files/gateway-api.ts';
import metricsServer from '../../model/install-files/metrics-server.yaml?raw';
import operator from '../../model/operator.yaml?raw';
import type { Act } from '../../model/protocol/act.ts';
import type { Beat, Telling } from '../../model/protocol/story.ts';
import { beatText } from '../../words/index.ts';
import { type ClusterOptions, createCluster, type SimulatedCluster } from '../index.ts';
import { perform } from '../inputs/acts/acts.ts';
import { Lookahead } from '../observe/story/lookahead.ts';

/** Something that is done to a cluster, and what was there before. */
export interface StoryToTell {
  readonly title: string;
  readonly options?: ClusterOptions;
  readonly before?: readonly Act[];
  act(cluster: SimulatedCluster): void;
}

const apply = (text: string): Act => ({ act: 'apply', text });
const does =
  (...acts: readonly Act[]) =>
  (cluster: SimulatedCluster): void => {
    for (const act of acts) perform(cluster, act);
  };

const USERS: Act = { act: 'ask', users: { to: 'Service/default/web', perSecond: 10, waits: true } };

export const GATEWAY_API = apply(JSON.stringify({ apiVersion: 'v1', kind: 'List', items: gatewayApi() }));

const BUDGET = `apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: keep-web }
spec: { minAvailable: 3, selector: { matchLabels: { app: web } } }
`;

/** Twelve Deployments with their Services, which become ready one after the other. */
const SHOP = Array.from({ length: 12 }, (_, i) =>
  web
    .replaceAll('web', `part-${i}`)
    .replace('replicas: 3', 'replicas: 1')
    .replace('nodePort: 30080', `nodePort: ${31000 + i}`)
    .replace(/^( *)image: .*/m, `$&\n$1readinessProbe: { httpGet: { port: 80 }, initialDelaySeconds: ${3 * i} }`),
).join('---\n');

const afterAWhile =
  (act: Act) =>
  (cluster: SimulatedCluster): void => {
    cluster.advance(3_000);
    perform(cluster, act);
  };

const scaled = (replicas: number): Act => ({
  act: 'scale',
  ref: { apiVersion: 'apps/v1', kind: 'Deployment', namespace: 'default', name: 'web' },
  replicas,
});

/** The node of the first pod that somebody asked for. */
const busyNode = (cluster: SimulatedCluster): string => (cluster.list('Pod', 'default')[0] as Pod).spec?.nodeName ?? '';

/** As the Drain button does. */
export function drain(cluster: SimulatedCluster, node = busyNode(cluster)): void {
  const pods = (cluster.list('Pod', 'default') as Pod[])
    .filter(({ spec }) => spec.nodeName === node)
    .map(({ metadata: { name, namespace } }) => ({ apiVersion: 'v1', kind: 'Pod', namespace, name }));
  perform(cluster, { act: 'drain', node, pods });
}

export const STORIES: Readonly<Record<string, StoryToTell>> = {
  apply: { title: 'A Deployment and its Service are applied', act: does(apply(web)) },
  'scale-up': { title: 'From three copies to six', before: [apply(web)], act: does(scaled(6)) },
  'scale-down': { title: 'From three copies to one', before: [apply(web)], act: does(scaled(1)) },
  'rolling-update': {
    title: 'A new version that works',
    before: [apply(web)],
    act: does(apply(web.replace('nginx:1.27', 'nginx:1.28'))),
  },
  'rolling-update-stuck': {
    title: 'A new version whose image does not exist',
    before: [apply(rolloutGood)],
    act: does(apply(rolloutBad)),
  },
  'node-death': {
    title: 'A node loses its power, and gets it back ten minutes later',
    before: [apply(web)],
    act: (cluster) =>
      does({ act: 'inject', fault: { kind: 'node-power-off', target: busyNode(cluster), forMs: 600_000 } })(cluster),
  },
  'apply-for-users': { title: 'Users wait for the app that is applied', act: does(apply(web), USERS) },
  'node-death-with-users': {
    title: 'A node loses its power while users ask',
    before: [apply(web), USERS],
    act: afterAWhile({ act: 'inject', fault: { kind: 'node-power-off', target: 'kind-worker' } }),
  },
  'rolling-update-with-users': {
    title: 'A new version while users ask',
    before: [apply(web), USERS],
    act: afterAWhile(apply(web.replace('nginx:1.27', 'nginx:1.28'))),
  },
  statefulset: { title: 'A StatefulSet starts in order', act: does(apply(statefulset)) },
  job: { title: 'A Job runs to its end', act: does(apply(job)) },
  cronjob: { title: 'A CronJob has its first run', act: does(apply(cronjob)) },
  autoscaler: {
    title: 'Users come to an app with an autoscaler',
    before: [apply(metricsServer), apply(autoscaler)],
    act: does({ act: 'ask', users: { to: 'Service/default/shop', perSecond: 10 } }),
  },
  volume: { title: 'A claim gets a folder', act: does(apply(volume)) },
  'volume-in-cloud': { title: 'A claim gets a disk', options: { profile: 'cloud' }, act: does(apply(volume)) },
  preemption: {
    title: 'An urgent pod comes to full nodes',
    before: [apply(preemptionFull)],
    act: does(apply(preemptionUrgent)),
  },
  'custom-resource': {
    title: 'A kind is defined and used',
    act: does(apply(`${customDefinition}---\n${customObject}`)),
  },
  operator: {
    title: 'An operator gives an object its children',
    before: [apply(operator)],
    act: does(apply(operatorObject)),
  },
  'public-address': {
    title: 'I ask for a public address',
    options: { profile: 'cloud' },
    act: does(apply(balanced), USERS),
  },
  gateway: {
    title: 'A Gateway splits requests between two versions',
    before: [GATEWAY_API],
    act: does(apply(gateway)),
  },
  'route-refused': {
    title: 'A route names a listener that the Gateway does not have',
    before: [GATEWAY_API, apply(gateway)],
    act: does(apply(gateway.replace('- name: web\n', '- { name: web, sectionName: https }\n'))),
  },
  'machine-gone': {
    title: 'A machine disappears from the cloud, and three minutes later there is a new one',
    options: { profile: 'cloud' },
    before: [apply(balanced)],
    act: does({ act: 'inject', fault: { kind: 'cloud-vm-gone', target: 'kind-worker', forMs: 180_000 } }),
  },
  drain: { title: 'A node is drained', before: [apply(web)], act: drain },
  'drain-blocked': {
    title: 'A PodDisruptionBudget allows no eviction',
    before: [apply(web), apply(BUDGET)],
    act: does({ act: 'type', terminal: 'main', text: 'kubectl drain kind-worker --ignore-daemonsets\n' }),
  },
  'missing-secret': {
    title: 'A Deployment needs a Secret that does not exist',
    act: does(apply(web.replace(/^( *)image: .*/m, '$&\n$1envFrom: [{ secretRef: { name: password } }]'))),
  },
  'whole-app': { title: 'An app of twelve workloads is applied', act: does(apply(SHOP)) },
  'node-death-with-whole-app': {
    title: 'A node with several workloads loses its power while users ask, and gets it back',
    before: [apply(SHOP), apply(web), USERS],
    act: afterAWhile({ act: 'inject', fault: { kind: 'node-power-off', target: 'kind-worker', forMs: 600_000 } }),
  },
  'many-replicas': {
    title: 'Users wait for 70 replicas on 20 workers',
    options: { workers: 20 },
    act: does(apply(web.replace('replicas: 3', 'replicas: 70')), USERS),
  },
  'apiserver-crash': {
    title: 'The API server crashes',
    before: [apply(web)],
    act: does({ act: 'inject', fault: { kind: 'component-crash', target: 'kube-apiserver' } }),
  },
  'etcd-member-lost': {
    title: 'One of three etcd members is lost with its machine',
    options: { profile: 'ha' },
    act: does({ act: 'inject', fault: { kind: 'node-power-off', target: 'kind-control-plane' } }),
  },
  'too-big': { title: 'A pod that fits nowhere', act: does(apply(tooBig)) },
  'image-typo': {
    title: 'A Deployment with a typo in its image',
    act: does(apply(web.replace('nginx:1.27', 'nginx:1.72'))),
  },
};

/** The cluster just after what was done to it. */
export function begin({ options, before = [], act }: StoryToTell, seed = 1): SimulatedCluster {
  const cluster = createCluster({ seed, shortcuts: false, ...options });
  for (const done of before) {
    perform(cluster, done);
    cluster.settle();
  }
  act(cluster);
  return cluster;
}

const MOST_BEATS = 400;

export function lookAhead(cluster: SimulatedCluster, telling: Telling): Lookahead {
  const look = new Lookahead(cluster.fork(), telling);
  look.goOn(() => look.beats.length > MOST_BEATS);
  return look;
}

export const wordsOf = ({ fact }: Beat): string => {
  const { lead, rest } = beatText(fact);
  return `${lead} ${rest}`.trim();
};

/** A story as text: when, what is said, and its line in the list. */
export function textOf({ beats, end }: Lookahead, since: number): string {
  const lines = beats.flatMap((beat) => {
    const { title } = beatText(beat.fact);
    const at = ((beat.to - since) / 1000).toFixed(2).padStart(8);
    const counts = beat.meanwhile ? `, ${beat.meanwhile.unanswered} of ${beat.meanwhile.requests} requests failed` : '';
    const later = beat.laterMs === undefined ? [] : [`          ${Math.round(beat.laterMs / 1000)} s later${counts}`];
    return [...later, `${at}  ${wordsOf(beat)}`, `          [${title}] ${beat.parts[0] ?? ''}`];
  });
  return [...lines, `          ${end}`].join('\n');
}
