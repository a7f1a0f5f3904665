/** What the architecture's page and figure play: each component at work, and the cluster without it. */

import english from '../../languages/en/architecture.json' with { type: 'json' };
import { type ArchitecturePart, CHOSEN_PART } from '../../model/architecture.ts';
import type { ClusterOptions, Fault } from '../../model/cluster.ts';
import type { Condition, Conditions } from '../../model/steps/conditions.ts';
import type { Step } from '../../model/steps/steps.ts';
import { catalogue } from '../../words/catalogue.ts';
import type { Lesson } from '../format/lesson.ts';

export const TEXT = catalogue('architecture', english);

/** Its sentence is said once `until` holds, so the condition has to cover what the sentence claims. */
export interface DemoStep {
  readonly do?: readonly Step[];
  readonly until: Conditions;
  readonly say: string;
}

export interface Demo {
  /** The components whose steps of the story are told on the way. Without it, all are. */
  readonly told?: readonly string[];
  readonly steps: readonly DemoStep[];
}

export const CLUSTER: ClusterOptions = {
  seed: 1,
  version: '1.36',
  profile: 'cloud',
  workers: 2,
  zones: ['a'],
  etcdMembers: 3,
};

export const SET_UP: readonly Step[] = [
  'kubectl create deployment web --image=nginx:1.27 --replicas=2',
  'kubectl expose deployment web --port=80',
  { wait: { rules: 'web', count: 2 } },
  'sleep 5',
];

const WORKER = 'kind-worker2';
const WEB = { apiVersion: 'apps/v1', kind: 'Deployment', namespace: 'default', name: 'web' };
const SCALE: Step = { act: { act: 'scale', ref: WEB, replicas: 3 } };
const PUBLISH = `kubectl patch service web -p '{"spec":{"type":"LoadBalancer"}}'`;
/** Long enough to show that nothing follows. */
const WAIT = 'sleep 15';

const pods = (count: number, are?: Condition['are']): Condition => ({ pods: 'app=web', are, count });
const containers = (count: number): Condition => ({ containers: 'app=web', count });
const rules = (count: number): Condition => ({ rules: 'web', count });
const wanted = (replicas: number): Condition => ({ objects: 'Deployment/web', where: { 'spec.replicas': replicas } });
const addresses = (count: number): Condition => ({
  objects: 'Service/web',
  where: { 'status.loadBalancer.ingress': '*' },
  count,
});
const STILL_SERVES: Condition = { reaches: 'Service/default/web', from: 'kind-worker' };
const IS_PUBLISHED: Condition = { objects: 'Service/web', where: { 'spec.type': 'LoadBalancer' } };
const IS_NOT_READY: Condition = {
  objects: `Node/${WORKER}`,
  where: { 'status.conditions.Ready.status': { not: 'True' } },
};

export const ASK: DemoStep = { do: [SCALE], until: wanted(3), say: TEXT.asked };

/** A component's share in starting a third pod. */
const share = (part: ArchitecturePart, until: Conditions): Demo => ({
  told: [part],
  steps: [ASK, { until, say: TEXT.worked[part] }],
});

export const ALL_AT_WORK: Demo = { steps: [{ do: [SCALE], until: rules(3), say: TEXT.worked.all }] };

export const AT_WORK: Readonly<Record<ArchitecturePart, Demo>> = {
  apiserver: { told: ['kubectl', 'apiserver'], steps: [{ ...ASK, say: TEXT.worked.apiserver }] },
  etcd: { told: ['kubectl', 'apiserver', 'etcd'], steps: [{ ...ASK, say: TEXT.worked.etcd }] },
  'controller-manager': share('controller-manager', pods(3)),
  scheduler: share('scheduler', pods(3, 'placed')),
  'cloud-controller-manager': {
    told: ['cloud'],
    steps: [
      { do: [PUBLISH], until: IS_PUBLISHED, say: TEXT.askedForAddress },
      { until: addresses(1), say: TEXT.worked['cloud-controller-manager'] },
    ],
  },
  kubelet: share('kubelet', pods(3, 'ready')),
  containerd: share('containerd', containers(3)),
  'kube-proxy': share('kube-proxy', rules(3)),
};

const crash = (target: string): Fault => ({ kind: 'component-crash', target, stay: true });

const stopping = (part: ArchitecturePart, fault: Fault): DemoStep => ({
  do: [{ break: fault }],
  until: [{ faults: fault.kind }, STILL_SERVES],
  say: TEXT.stopped[part],
});

const outage = (part: ArchitecturePart, fault: Fault, then: Omit<DemoStep, 'say'>): Demo => ({
  told: [],
  steps: [stopping(part, fault), { ...then, say: TEXT.without[part] }],
});

export const STOPPED: Readonly<Record<ArchitecturePart, Demo>> = {
  apiserver: outage('apiserver', crash('apiserver'), {
    do: ['kubectl scale deployment web --replicas=3 || true', WAIT],
    until: [{ output: 'refused' }, containers(2), STILL_SERVES],
  }),
  etcd: {
    told: [],
    steps: [
      stopping('etcd', crash('etcd@kind-etcd')),
      { do: [SCALE], until: rules(3), say: TEXT.survived },
      {
        do: [{ break: crash('etcd@kind-etcd2') }, WAIT],
        until: [{ running: 'etcd', count: 1 }, containers(3), STILL_SERVES],
        say: TEXT.without.etcd,
      },
    ],
  },
  'controller-manager': outage('controller-manager', crash('controller-manager'), {
    do: [SCALE, WAIT],
    until: [wanted(3), pods(2), containers(2)],
  }),
  scheduler: outage('scheduler', crash('scheduler'), {
    do: [SCALE, WAIT],
    until: [pods(1, 'unplaced'), containers(2)],
  }),
  'cloud-controller-manager': outage('cloud-controller-manager', crash('cloud-controller-manager'), {
    do: [PUBLISH, 'sleep 60'],
    until: [IS_PUBLISHED, addresses(0), containers(2)],
  }),
  kubelet: outage(
    'kubelet',
    { kind: 'kubelet-stop', target: WORKER },
    {
      until: [IS_NOT_READY, { endpoints: 'web', count: 1 }, rules(1), containers(2)],
    },
  ),
  containerd: outage(
    'containerd',
    { kind: 'runtime-stop', target: WORKER },
    {
      until: IS_NOT_READY,
    },
  ),
  'kube-proxy': outage(
    'kube-proxy',
    { kind: 'kube-proxy-stop', target: WORKER },
    {
      do: [SCALE, WAIT],
      until: [{ endpoints: 'web', count: 3 }, rules(2)],
    },
  ),
};

/** Its first stop is the cluster at rest. */
export function lessonOfDemo({ told, steps }: Demo, chosen?: ArchitecturePart): Lesson {
  const stop = { name: TEXT.title, choices: chosen && { [CHOSEN_PART]: chosen } };
  const first = { ...stop, view: 'architecture', prepare: SET_UP, show: told };
  const stops = [first, ...steps.map((step) => ({ ...stop, ...step }))];
  return { lesson: 2, title: TEXT.title, cluster: CLUSTER, stops };
}
