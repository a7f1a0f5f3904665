import { newClient } from '../../api/client/client.ts';
import { newRecorder, type Recorder } from '../../api/client/events.ts';
import { type ElectionState, newElection } from '../../api/client/leader-election.ts';
import { type Limiter, newLimiter } from '../../api/client/limiter.ts';
import type { Answer } from '../../api/client/messages.ts';
import type { ClientState } from '../../api/client/state.ts';
import { newWorkqueue, type Queued, type Workqueue } from '../../api/client/workqueue.ts';
import { defineSnapshotClass } from '../../kernel/snapshot-class.ts';
import { defineTable, type Table } from '../../kernel/table.ts';
import type { Controller, ControllerManagerConfig, Progress } from './controller.ts';
import { awake } from './on-demand.ts';
import type { ControllerRegistry } from './registry.ts';

/** A sync whose calls are under way. */
export interface Round {
  readonly waiting: number;
  readonly answers: readonly (Answer | null)[];
  readonly methods: readonly string[];
  readonly progress?: Progress;
}

/** What a controller has written for one key, and has not seen in its caches yet. */
export interface UnseenWrites {
  /** The resourceVersion that each informer has to reach. */
  readonly versions: Readonly<Record<string, number>>;
  /** The cause of the sync that is waiting for them. */
  readonly waiting?: Queued;
}

export interface ControllerState {
  readonly queue: Workqueue;
  readonly rounds: Table<Round>;
  unseen?: Table<UnseenWrites>;
  readonly limiter: Limiter;
  readonly recorder: Recorder;
  /** The controller's own state. */
  readonly own: object;
  /** For the inspector. */
  lastSync: { key: string; at: number; asked: number } | null;
  syncs: number;
}

/**
 * All that the process knows; it is changed in place. A class, so that a snapshot has one name for it.
 */
export class ControllerManager {
  readonly config: ControllerManagerConfig;
  readonly client: ClientState;
  readonly election: ElectionState;
  readonly controllers: Record<string, ControllerState>;
  running: boolean;
  /** Whether any controller has `unseen` writes. It saves asking each of them after every message. */
  hasUnseenWrites: boolean;

  constructor(known: ManagerDump) {
    this.config = known.config;
    this.client = known.client;
    this.election = known.election;
    this.controllers = known.controllers;
    this.running = known.running;
    this.hasUnseenWrites = Object.values(known.controllers).some(({ unseen }) => unseen?.size);
  }
}

type ManagerDump = Pick<ControllerManager, 'config' | 'client' | 'election' | 'controllers' | 'running'>;

defineSnapshotClass<ControllerManager, ManagerDump>(
  'controllers/manager',
  ControllerManager,
  ({ config, client, election, controllers, running }) => ({
    config,
    client,
    election,
    controllers,
    running,
  }),
  (dump) => new ControllerManager(dump),
);

export interface ControllerManagerState {
  readonly manager: ControllerManager;
}

const newRoundTable = defineTable<Round>('controllers/rounds');

/** Client limits of the process: 20 queries/s, burst 30, per controller's own client (pkg/controller/apis/config/v1alpha1). */
const QPS = 20;
const BURST = 30;

export function createControllerManager(
  name: string,
  registry: ControllerRegistry,
  config: ControllerManagerConfig,
): ControllerManagerState {
  const states: Record<string, ControllerState> = {};
  for (const controller of registry.controllers) {
    if (controller.wakesOn || config.disabled?.includes(controller.name)) continue;
    states[controller.name] = newControllerState(awake(controller));
  }
  const manager = new ControllerManager({
    config,
    client: newClient(config.server, config.account ?? `system:${name}`, name, registry.informers, config.credentials),
    election: newElection(name, config.identity),
    controllers: states,
    running: false,
  });
  return { manager };
}

/** A controller before its first key. */
export function newControllerState(controller: Controller): ControllerState {
  return {
    queue: newWorkqueue(controller.name),
    rounds: newRoundTable(),
    limiter: newLimiter(controller.limits?.qps ?? QPS, controller.limits?.burst ?? BURST),
    recorder: newRecorder(controller.eventSource ?? controller.name),
    own: controller.create(),
    lastSync: null,
    syncs: 0,
  };
}
