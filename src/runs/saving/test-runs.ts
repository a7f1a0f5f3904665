import { type Act, createCluster, type SimulatedCluster } from '../../engine/cluster.ts';
import { definitions } from '../../engine/components.ts';
import type { ComponentDefinition, Effect } from '../../engine/kernel/types.ts';
import { loadAllParts } from '../../engine/parts.ts';
import type { ClusterOptions } from '../../model/cluster.ts';
import type { LoadReport, Run } from '../../model/runs/run.ts';
import { readRun, writeRun } from '../file/run-file.ts';
import { History } from '../history/history.ts';
import { Loading } from './loading.ts';
import { wholeRunOf } from './run-of.ts';

loadAllParts();

/** A run that a test plays as a user would. */
export class Player {
  readonly history: History;

  constructor(from: ClusterOptions | History) {
    this.history = from instanceof History ? from : new History(createCluster(from), () => 0);
  }

  get cluster(): SimulatedCluster {
    return this.history.cluster;
  }

  act(act: Act, ms = 10_000): void {
    this.history.input(act, () => {});
    this.history.advanceTo(this.cluster.now + ms);
  }

  type(line: string, ms?: number): void {
    this.act({ act: 'type', terminal: '1', text: `${line}\n` }, ms);
  }

  /** The run as it is read back from its file. */
  save(sight?: object): Run {
    return readRun(writeRun(wholeRunOf(this.history, this.cluster.options, sight)));
  }
}

export function open(run: Run): { readonly player: Player; readonly report: LoadReport } {
  const loading = new Loading(run, new History(createCluster(run.options, run.choices), () => 0));
  while (loading.goOn(() => false) !== undefined);
  return { report: loading.report(), player: new Player(loading.history) };
}

type Change = (real: ComponentDefinition) => Partial<ComponentDefinition>;

const drawsAtStart =
  (count: number): Change =>
  ({ step }) => ({
    step(state, message, env) {
      if (message.body.type === 'start') for (let i = 0; i < count; i++) env.random();
      return step(state, message, env);
    },
  });

/** Beside each Event with one of these reasons, records one with a reason that no engine has had. */
const oneMoreEvent =
  (reasons: RegExp): Change =>
  ({ step }) => ({
    step: (state, message, env) =>
      step(state, message, env).flatMap((effect): Effect[] => {
        if (effect.effect !== 'send') return [effect];
        const event = (effect.body as { body?: { reason?: string; metadata?: { name: string } } }).body;
        if (event?.metadata === undefined || !reasons.test(event.reason ?? '')) return [effect];
        const body = { ...event, reason: 'Novel', metadata: { ...event.metadata, name: `${event.metadata.name}0` } };
        return [effect, { ...effect, body: { ...effect.body, requestId: -1, body } as typeof effect.body }];
      }),
  });

const installs =
  (more: readonly object[]): Change =>
  ({ create }) => ({
    create(config, disk, host) {
      const { objects } = config as { objects: readonly object[] };
      return create({ ...config, objects: [...more, ...objects] }, disk, host);
    },
  });

const inSystem = (name: string): object => ({ name, namespace: 'kube-system' });
const configMaps = (count: number): object[] =>
  Array.from({ length: count }, (_, i) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: inSystem(`more-${i}`) }));
const AGENT = {
  apiVersion: 'apps/v1',
  kind: 'DaemonSet',
  metadata: inSystem('agent'),
  spec: {
    selector: { matchLabels: { app: 'agent' } },
    template: { metadata: { labels: { app: 'agent' } }, spec: { containers: [{ name: 'c', image: 'nginx:1.27' }] } },
  },
};

/** Ways in which a later engine may differ from this one, by component. */
export const LATER_ENGINES = {
  'one more Event beside ScalingReplicaSet': { 'controller-manager': oneMoreEvent(/^ScalingReplicaSet$/) },
  'more Events and more objects at the start': {
    'controller-manager': oneMoreEvent(/^(ScalingReplicaSet|Successful)/),
    kubelet: oneMoreEvent(/^(Started|Killing)$/),
    kubeadm: installs(configMaps(7)),
  },
  'another DaemonSet, and every random stream shifted': {
    apiserver: drawsAtStart(14),
    scheduler: drawsAtStart(1),
    containerd: drawsAtStart(8),
    kubeadm: installs([AGENT]),
  },
} satisfies Record<string, Record<string, Change>>;

export type LaterEngine = keyof typeof LATER_ENGINES;

/** Runs something while the engine is changed. */
export function onEngine<T>(engine: LaterEngine | Record<string, Change>, run: () => T): T {
  const real = { ...definitions };
  const changes: Record<string, Change> = typeof engine === 'string' ? LATER_ENGINES[engine] : engine;
  for (const [name, change] of Object.entries(changes)) {
    const definition = real[name];
    if (definition === undefined) throw new Error(`There is no component ${name}.`);
    Object.assign(definitions, { [name]: { ...definition, ...change(definition) } });
  }
  try {
    return run();
  } finally {
    Object.assign(definitions, real);
  }
}
