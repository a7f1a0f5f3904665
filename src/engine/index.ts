/**
 * The package's entry, for programs in Node, tests and tools. It offers what cluster.ts does, and adds an English
 * sentence to each fact.
 */

import type { CustomResourceDefinition } from '../model/api/generated/types.ts';
import type { KubernetesObject } from '../model/api/object.ts';
import type { RestRequest, RestResponse } from '../model/api/rest.ts';
import type {
  ApplyResult,
  ClusterOptions,
  Fault,
  FollowedRequest,
  MessageView,
  ObjectRef,
  Status,
  TerminalView,
  UsersSpec,
  UsersView,
} from '../model/cluster.ts';
import { type Relations, relations } from '../model/objects/relations.ts';
import type { Act } from '../model/protocol/act.ts';
import { NO_BLAME, withBlame } from '../model/protocol/blame.ts';
import type { Prognosis } from '../model/protocol/diagnosis.ts';
import { readAct } from '../model/runs/read-act.ts';
import type { WatchEvent } from './api/client/messages.ts';
import { KINDS } from './api/kinds/index.ts';
import { noteRead, noteWatch } from './api/shortcuts/readers.ts';
import { type SchedulingDecision, FAULT_KINDS as WORDLESS_KINDS, SimulatedCluster as Wordless } from './cluster.ts';
import { newState, stateOfMoment, stateOfSnapshot } from './cluster-state.ts';
import { definitions } from './components.ts';
import type { Moment } from './kernel/moment.ts';
import { ENGINE_ID, type PackedSnapshot, unpack } from './kernel/pack.ts';
import { deferredEventsFor } from './observe/deferred-events.ts';
import { loadAllParts } from './parts.ts';
import { restartedState } from './released/restart.ts';
import { warnOfRemoved } from './released/warnings.ts';
import {
  type ActiveFault,
  type Answer,
  activeFault,
  answer,
  type Cause,
  type Consequences,
  consequences,
  type FaultKind,
  type Finding,
  type Frame,
  faultKind,
  finding,
  frame,
  type Trace,
  trace,
  withSentence,
} from './sentences.ts';
import { takeShortcuts } from './setup/bootstrap.ts';

export type * from '../model/cluster.ts';
export type { RelationType } from '../model/objects/references.ts';
export type { Relation, Relations } from '../model/objects/relations.ts';
export type { AnswerFact } from '../words/facts.ts';
// Whatever is named here is promised to programs. The worker uses more of that file.
export {
  type Act,
  bootCluster,
  type Choice,
  type Crash,
  choicesUpTo,
  FaultError,
  failedCommands,
  GroupError,
  hash32,
  isLastPiece,
  Lookahead,
  lineOfField,
  type Message,
  type Moment,
  mix,
  nearestTick,
  OptionsError,
  type Outcome,
  type OutcomePoll,
  outlineOf,
  type Piece,
  type Position,
  perform,
  ReadOnlyCall,
  type RestRequest,
  type RestResponse,
  randomFault,
  type SchedulingDecision,
  type Snapshot,
  type TestedRequest,
  unanswered,
  type WatchEvent,
} from './cluster.ts';
export { controllerLoop } from './observe/controller-loop.ts';
export { requestPath } from './observe/request-path.ts';
export type {
  ActiveFault,
  Answer,
  Caption,
  Cause,
  Clause,
  Consequence,
  Consequences,
  FaultKind,
  Finding,
  Frame,
  HealthLine,
  Mark,
  Span,
  Trace,
} from './sentences.ts';

export interface DiagnoseOptions {
  /** With `false`, no copy of the cluster is run, which is far quicker. The findings then have no `changes`, `outlook` or `repair`. */
  readonly forecast?: boolean;
  /** Objects that were refused up to this virtual time are dismissed, and no longer a finding. */
  readonly dismissedAt?: number;
}

export interface Cluster {
  readonly now: number;
  readonly options: ClusterOptions;
  apply(manifests: string | object | readonly object[], options?: { namespace?: string }): ApplyResult[];
  delete(ref: ObjectRef, options?: object): Status | object;
  request(request: RestRequest): RestResponse;
  submit(request: RestRequest, onAnswer: (response: RestResponse) => void): void;
  watch(request: RestRequest, onEvent: (event: WatchEvent) => void, onEnd?: () => void): () => void;
  get(kind: string, namespace: string | null, name: string): KubernetesObject | undefined;
  list(kind: string, namespace?: string): KubernetesObject[];
  advance(ms: number): void;
  step(): MessageView | undefined;
  runUntil(predicate: (cluster: this) => boolean, maxMs: number): boolean;
  settle(maxMs?: number): boolean;
  inject(fault: Fault): string;
  heal(id?: string): void;
  ask(users: UsersSpec): void;
  stopAsking(name?: string): void;
  users(since?: number): UsersView[];
  follow(id?: number): FollowedRequest | undefined;
  schedulingDecision(namespace: string, pod: string): SchedulingDecision | undefined;
  iptablesSave(node: string): string;
  diagnose(options?: DiagnoseOptions): Finding[];
  why(target: ObjectRef | number): Cause[];
  effects(target: ObjectRef | number): Consequences;
  trace(target: ObjectRef | number): Trace | undefined;
  snapshot(): PackedSnapshot;
  digest(): string;
  observe(listener: (frame: Frame) => void): () => void;
}

export class SimulatedCluster extends Wordless implements Cluster {
  override get faults(): readonly ActiveFault[] {
    return super.faults.map(activeFault);
  }

  override get planned(): readonly ActiveFault[] {
    return super.planned.map(activeFault);
  }

  override get(kind: string, namespace: string | null, name: string): KubernetesObject | undefined {
    noteRead(this.kernel, kind);
    return super.get(kind, namespace, name);
  }

  override list(kind: string, namespace?: string): KubernetesObject[] {
    noteRead(this.kernel, kind);
    return super.list(kind, namespace);
  }

  override startFault(fault: Fault): ActiveFault {
    return activeFault(super.startFault(fault));
  }

  /** What is wrong now, the most harmful first; nothing for a healthy cluster. Asking changes nothing. */
  diagnose({ forecast = true, dismissedAt }: DiagnoseOptions = {}): Finding[] {
    const { findings } = this.diagnosis({ dismissedAt });
    const work = forecast && findings.length > 0 ? this.forecast() : undefined;
    let step = work?.next();
    while (step && !step.done) step = work?.next();
    const { blame = NO_BLAME, prognoses = [] } = step?.value ?? {};
    const prognosisOf = (id: string): Prognosis | undefined => prognoses.find((one) => one.id === id);
    return withBlame(findings, blame).map((one) => finding(one, prognosisOf(one.id), this.now));
  }

  /**
   * What these steps would lead to, tried in a copy of the cluster. A step is a command line or an act. Throws for
   * anything else.
   */
  whatIf(...steps: readonly (string | Act)[]): Answer {
    if (steps.length === 0) throw new Error('whatIf needs at least one step: a command line or an act');
    const work = this.answerTo(steps.map((step, i) => readStep(step, `whatIf: step ${i + 1}`)));
    let step = work.next();
    while (!step.done) step = work.next();
    return answer(step.value);
  }

  override why(target: ObjectRef | number): Cause[] {
    return super.why(target).map(withSentence);
  }

  override effects(target: ObjectRef | number): Consequences {
    return consequences(super.effects(target));
  }

  override trace(target: ObjectRef | number): Trace | undefined {
    const found = super.trace(target);
    return found && trace(found);
  }

  override message(id: number) {
    const found = super.message(id);
    return found && withSentence(found);
  }

  /** What an object uses, and what uses it. The object need not exist: a missing Secret has its users too. */
  relations({ kind, namespace = 'default', name }: ObjectRef): Relations {
    const definitions = this.list('CustomResourceDefinition') as CustomResourceDefinition[];
    const kinds = [
      ...KINDS,
      ...definitions.map(({ spec }) => ({
        kind: `${spec.names.kind}.${spec.group}`,
        namespaced: spec.scope === 'Namespaced',
      })),
    ];
    const isNamespaced = kinds.find((one) => one.kind === kind || one.kind.startsWith(`${kind}.`))?.namespaced ?? true;
    const ref = { kind, namespace: isNamespaced ? namespace : '', name };
    return relations(
      this,
      kinds.map((one) => one.kind),
      ref,
    );
  }

  /** Runs a command in a terminal and waits for the next prompt. Returns the output and the exit status. */
  run(command: string, { terminal = '1', maxMs = 600_000 } = {}): { text: string; status: number } {
    const before = this.terminal(terminal, Number.MAX_SAFE_INTEGER).from;
    this.submitTyped(terminal, `${command}\n`);
    const isOver = ({ text, waitsFor, isClosed }: TerminalView): boolean =>
      text !== '' && (isClosed || waitsFor !== 'nothing');
    const wantsDownload = (): boolean => this.terminal(terminal, Number.MAX_SAFE_INTEGER).download !== undefined;
    const until = this.now + maxMs;
    // The engine itself fetches nothing.
    while (this.runUntil(() => wantsDownload() || isOver(this.terminal(terminal, before)), until - this.now)) {
      if (!wantsDownload() || this.now >= until) break;
      this.submitDownload(terminal, 0, NO_DOWNLOADS);
      this.advance(1000);
    }
    const { text, status } = this.terminal(terminal, before);
    return { text, status };
  }

  override fork(): SimulatedCluster {
    return continueFrom(this.moment());
  }

  override observe(listener: (frame: Frame) => void): () => void {
    noteWatch(this.kernel);
    const addEvents = deferredEventsFor(this.kernel, () => this.store());
    return super.observe((seen) => listener(frame(addEvents(seen))));
  }
}

function readStep(step: unknown, where: string): string | Act {
  if (typeof step === 'object' && step !== null && !Array.isArray(step)) return readAct(step, where);
  if (typeof step === 'string' && step.trim() !== '') return step;
  throw new Error(`${where} must be a command line or an act, not ${JSON.stringify(step)}`);
}

loadAllParts();

export const createCluster = (options: ClusterOptions = {}): SimulatedCluster => {
  const cluster = new SimulatedCluster(...newState(options));
  warnOfRemoved(options);
  if (options.shortcuts !== false) takeShortcuts(cluster.kernel);
  return cluster;
};

/**
 * Continues a snapshot of this engine exactly as the original would. One of another engine comes back with its objects and
 * disks, and its machines boot again. Throws an `EngineError` for a snapshot that it cannot read.
 */
export function restore(snapshot: PackedSnapshot): SimulatedCluster {
  const isForeign = snapshot.version === 2 && snapshot.engine !== ENGINE_ID;
  return new SimulatedCluster(
    ...(isForeign ? restartedState(definitions, unpack(snapshot)) : stateOfSnapshot(snapshot)),
  );
}

/** Continues from a moment exactly as the original cluster would. */
export const continueFrom = (moment: Moment): SimulatedCluster => new SimulatedCluster(...stateOfMoment(moment));

/** The kinds of fault, by name. */
export const FAULT_KINDS: Readonly<Record<string, FaultKind>> = Object.fromEntries(
  Object.entries(WORDLESS_KINDS).map(([name, kind]) => [name, faultKind(name, kind)]),
);
const NO_DOWNLOADS =
  'a cluster in a program fetches nothing from outside the model; fetch the file yourself and pass in its text';
