import { bootCluster, type ClusterOptions, type SimulatedCluster } from '../engine/cluster.ts';
import type { ContainerdState } from '../engine/components/runtime/state.ts';
import type { SavedChoices } from '../model/protocol/choices.ts';
import type { Progress } from '../model/protocol/playback.ts';
import { SHOP_SETUP } from '../model/runs/shop.ts';
import { isLarge, workersOf } from '../model/runs/sizes.ts';
import type { History } from '../runs/history/history.ts';
import type { LongTask } from './playback/long-tasks.ts';

/** The example apps, and the share of the pods that each has. */
const APPS = { web: 0.4, api: 0.3, search: 0.2, cache: 0.1 };
const SERVICE = `apiVersion: v1
kind: Service
metadata: { name: web }
spec: { type: NodePort, selector: { app: web }, ports: [{ port: 80 }] }
`;
/** When no further pod has started for so long, the cluster is shown as it is. */
const PATIENCE_MS = 120_000;
/** Counting visits every node, so the interval is a second for each so many pods that were ordered. */
const PODS_PER_SECOND_BETWEEN_COUNTS = 2_000;

export interface ClusterOrder {
  readonly options: ClusterOptions;
  readonly choices?: SavedChoices | undefined;
  /** How many pods of the example apps are ready when the cluster is shown. */
  readonly pods?: number | undefined;
  readonly hasShop?: boolean | undefined;
}

/** Plays the shop's set-up from that time on. After a missing part has stopped it, a further call continues. */
export function openShop(history: History, since: number): void {
  let until = since;
  for (const [act, thenMs] of SHOP_SETUP) {
    if (!history.script.inputs.some(({ input }) => input === act)) history.input(act, () => {});
    until += thenMs;
    if (until > history.cluster.now) history.advanceTo(until);
  }
  history.setUpInputs = history.script.inputs.length;
}

/** Makes a cluster a little at a time, so that the worker can report progress and hear that it is cancelled. */
export class Making implements LongTask {
  private readonly order: ClusterOrder;
  private readonly historyOf: (cluster: SimulatedCluster) => History;
  private readonly done: (history: History) => void;
  private boot: ReturnType<typeof bootCluster> | undefined;
  private history: History | undefined;
  private running = { pods: 0, since: 0 };
  private systemPods = 0;
  private podsReadyAt: number | undefined;
  private readonly countEveryMs: number;

  /** Throws an `OptionsError` for options that make no sense. */
  constructor(
    order: ClusterOrder,
    historyOf: (cluster: SimulatedCluster) => History,
    done: (history: History) => void,
  ) {
    this.done = done;
    this.order = order;
    this.historyOf = historyOf;
    this.countEveryMs = 1_000 * Math.ceil((order.pods ?? 0) / PODS_PER_SECOND_BETWEEN_COUNTS);
    this.boot = bootCluster(order.options, order.choices);
  }

  goOn(stop: () => boolean): Progress | (() => void) {
    const { options, pods = 0 } = this.order;
    if (this.history === undefined) {
      // A boot that a missing part has stopped begins again.
      const boot = this.boot ?? bootCluster(options, this.order.choices);
      this.boot = undefined;
      const booted = boot(stop);
      this.boot = boot;
      if (typeof booted === 'number')
        return { of: 'nodes', all: workersOf(options), done: booted, isLarge: isLarge(options) };
      this.history = this.historyOf(booted);
      this.systemPods = runningPods(booted);
      if (pods > 0) this.history.input({ act: 'apply', text: exampleApps(pods), title: 'apps.yaml' }, () => {});
    }
    const { history } = this;
    const { cluster } = history;
    while (pods > 0 && this.podsReadyAt === undefined && !this.isDone(cluster, pods))
      if (!history.advanceTo((Math.floor(cluster.now / this.countEveryMs) + 1) * this.countEveryMs, stop))
        return { of: 'pods', all: pods, done: Math.min(1, this.running.pods / pods), isLarge: history.isLarge };
    this.podsReadyAt ??= cluster.now;
    if (this.order.hasShop) openShop(history, this.podsReadyAt);
    return () => this.done(history);
  }

  /** It is decided only at fixed virtual times, so that the same order always gives the same run. */
  private isDone(cluster: SimulatedCluster, pods: number): boolean {
    const { now } = cluster;
    if (now % this.countEveryMs !== 0) return false;
    const running = runningPods(cluster) - this.systemPods;
    if (running > this.running.pods) this.running = { pods: running, since: now };
    return (running >= pods && cluster.settled) || now - this.running.since >= PATIENCE_MS;
  }
}

/** The runtimes are asked, because a ReplicaSet reports nothing for minutes while it creates thousands of pods. */
function runningPods({ kernel }: SimulatedCluster): number {
  let count = 0;
  for (const name of kernel.machines.keys())
    count += kernel.state<ContainerdState>(`containerd@${name}`)?.sandboxes.keysBy('ready', 'yes').size ?? 0;
  return count;
}

function exampleApps(pods: number): string {
  const counts = Object.values(APPS).map((share) => Math.floor(pods * share));
  const rest = pods - counts.reduce((sum, count) => sum + count);
  const documents = Object.keys(APPS).map(
    (name, i) => `apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name}, labels: { app: ${name} } }
spec:
  replicas: ${(counts[i] ?? 0) + (i === 0 ? rest : 0)}
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec:
      containers: [{ name: nginx, image: 'nginx:1.27' }]
`,
  );
  return [...documents, SERVICE].join('---\n');
}
