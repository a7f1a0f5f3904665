import type { Fact } from '../../words/facts.ts';
import type { KubernetesObject, ObjectRef } from '../api/object.ts';
import type { LaptopFile } from '../laptop.ts';
import type { NodeRules, RuleCounts } from '../network/node-rules.ts';
import type { PictureQuery } from '../pictures/queries.ts';
import type { ApplyResult, Outcome } from '../protocol/act.ts';
import type { Cause, Consequences, Trace } from '../protocol/causes.ts';
import type { ControllerLoop } from '../protocol/controller-loop.ts';
import type { Diagnosis, DiagnosisOptions } from '../protocol/diagnosis.ts';
import type { FindingLine, LinesAsked } from '../protocol/finding-lines.ts';
import type { NodeDetails, PodDetails, PortTree } from '../protocol/node-details.ts';
import type { LineSummary } from '../protocol/ran-line.ts';
import type { LaptopView, TerminalSize, TerminalView } from '../protocol/terminal.ts';
import type { Run, RunActs, RunRecord } from '../runs/run.ts';
import type { FaultKind } from '../state/faults.ts';
import type { MessageView } from '../state/frame.ts';
import type { RequestPath } from '../views/request-path.ts';
import type { SchedulingDecision } from '../views/scheduler.ts';
import type { BrowserRequest, FollowedRequest, RequestLike } from '../views/users.ts';
import type { CallMessage, CallReply } from './calls.ts';

/** A question to the engine; it costs no virtual time. */
export interface TerminalAnswer extends TerminalView {
  /** Of the last command line. */
  readonly summary?: LineSummary | undefined;
  /** Where the output of that line begins, if its result is a change in the cluster. */
  readonly changeAt?: number | undefined;
}

export type Query =
  | { readonly ask: 'why'; readonly target: ObjectRef | number }
  | { readonly ask: 'effects'; readonly target: ObjectRef | number }
  | { readonly ask: 'trace'; readonly target: ObjectRef | number }
  | { readonly ask: 'message'; readonly id: number }
  | ({ readonly ask: 'diagnosis' } & DiagnosisOptions)
  | { readonly ask: 'schedulingDecision'; readonly namespace: string; readonly pod: string }
  | { readonly ask: 'rules'; readonly node: string }
  | { readonly ask: 'nodeDetails'; readonly node: string }
  /** The Service and the pod are `namespace/name`. A pod that is gone has no node. */
  | { readonly ask: 'serviceRules'; readonly node: string; readonly service: string }
  | { readonly ask: 'podDetails'; readonly pod: string; readonly node?: string }
  | { readonly ask: 'ruleCounts'; readonly node: string }
  /** The request behind the first of these messages that has one, or else the user's latest. */
  | { readonly ask: 'request'; readonly messages: readonly number[] }
  /** One controller of the manager at this address. `about` has the keys of the objects that are of interest. */
  | { readonly ask: 'controller'; readonly address: string; readonly name: string; readonly about: readonly string[] }
  | { readonly ask: 'events'; readonly ref: ObjectRef }
  | { readonly ask: 'assumptions'; readonly namespace: string; readonly pod: string; readonly container: string }
  | { readonly ask: 'logs'; readonly namespace: string; readonly pod: string; readonly container?: string }
  /** A request of users with its whole way; without an id the newest that is over. */
  | { readonly ask: 'follow'; readonly id?: number; readonly like?: RequestLike }
  /** What a terminal has shown since so many characters. */
  | { readonly ask: 'terminal'; readonly id: string; readonly since: number }
  /** The last command lines of a terminal, oldest first. */
  | { readonly ask: 'commandHistory'; readonly id: string }
  /** The words of the last commands that have succeeded at these terminals, oldest first. */
  | { readonly ask: 'succeededCommands'; readonly terminals: readonly string[] }
  | { readonly ask: 'browserRequest' }
  | { readonly ask: 'laptop' }
  /** The path is absolute, or begins in the home directory. */
  | { readonly ask: 'laptopFile'; readonly path: string }
  /** The files that the editor has open. */
  | { readonly ask: 'editedFiles'; readonly paths: readonly string[] }
  | ({ readonly ask: 'findingLines' } & LinesAsked)
  /** What typing a line there would show, if it only reads. It is tried in a copy of the cluster. */
  | { readonly ask: 'outputOfRead'; readonly id: string; readonly text: string; readonly size?: TerminalSize }
  /** Only these may act, and move time. */
  | ({ readonly ask: 'call' } & CallMessage)
  /** What the last word of a line may become there. */
  | { readonly ask: 'completions'; readonly id: string; readonly line: string }
  /** The objects in a text, which is not applied. */
  | { readonly ask: 'outline'; readonly text: string }
  /** What applying a text would give now. It is tried in a copy of the cluster. */
  | { readonly ask: 'preview'; readonly text: string }
  /** The same as an apply's outcome, with the lines that it is about. */
  | { readonly ask: 'tryApply'; readonly text: string }
  /** The schemas of all kinds that the cluster serves, from its `/openapi/v2`. */
  | { readonly ask: 'openapi' }
  /** What the picture of an idea needs to know: see pictures/queries.ts. */
  | ({ readonly ask: 'picture' } & PictureQuery)
  | { readonly ask: 'faultKinds' }
  /** Inputs from that place on, if that is still the branch; otherwise all. */
  | { readonly ask: 'acts'; readonly branch: string; readonly from: number }
  /** `isQuick`: without the digest of its end. `sight` is saved with the run, and may name objects too. */
  | { readonly ask: 'run'; readonly isQuick?: boolean; readonly sight?: object }
  /** The same with all its branches, for the user's own copy. */
  | { readonly ask: 'ownRun'; readonly isQuick?: boolean; readonly sight?: object }
  /**
   * What lets this same build load the run without replaying it up to here. With `record`, the run keeps its past, and
   * there is a point only if a replay would be slow.
   */
  | { readonly ask: 'resumePoint'; readonly record?: RunRecord }
  /** The run up to the shown moment. */
  | { readonly ask: 'runUpToHere'; readonly sight?: object }
  | { readonly ask: 'digest' };

export interface MessageDetail {
  readonly message: MessageView;
  readonly body: unknown;
  readonly fact: Fact;
}

/** The objects of a text as they are written: nothing has defaulted or validated them. */
export interface ManifestOutline {
  readonly objects: readonly KubernetesObject[];
  /** The line, from 1, at which each begins. */
  readonly lines: readonly number[];
  /** False when a mistake ended the reading early. */
  readonly isWhole: boolean;
}

/** Answers by question; `null` when what was asked for does not exist (any more). */
export interface QueryAnswers {
  readonly why: readonly Cause[];
  readonly effects: Consequences;
  readonly trace: Trace | null;
  readonly message: MessageDetail | null;
  /** `typedWriteAt` is when a typed command last changed more than its own shell, or may have. */
  readonly diagnosis: (Diagnosis & { readonly typedWriteAt?: number | undefined }) | null;
  readonly schedulingDecision: SchedulingDecision | null;
  readonly rules: NodeRules | null;
  readonly nodeDetails: NodeDetails | null;
  readonly serviceRules: readonly PortTree[];
  readonly podDetails: PodDetails | null;
  readonly ruleCounts: RuleCounts;
  readonly request: RequestPath | null;
  readonly controller: ControllerLoop | null;
  readonly events: readonly KubernetesObject[];
  /** What the model has taken for granted about a container, a sentence each. */
  readonly assumptions: readonly string[];
  readonly logs: string;
  readonly call: CallReply | null;
  readonly follow: FollowedRequest | null;
  readonly terminal: TerminalAnswer;
  readonly commandHistory: readonly string[];
  readonly succeededCommands: readonly string[];
  readonly browserRequest: BrowserRequest | null;
  readonly laptop: LaptopView;
  readonly laptopFile: string | null;
  readonly editedFiles: readonly LaptopFile[];
  readonly findingLines: readonly FindingLine[];
  readonly outputOfRead: string | null;
  readonly completions: readonly string[];
  readonly outline: ManifestOutline;
  readonly preview: readonly ApplyResult[];
  readonly tryApply: Outcome;
  /** By their long names. Null while no API server answers. */
  readonly openapi: Readonly<Record<string, object>> | null;
  readonly picture: unknown;
  /** What can be broken, and how, by name. */
  readonly faultKinds: Readonly<Record<string, FaultKind>>;
  /** Options, seed and inputs with their times: enough to replay the run. */
  readonly run: Run;
  /** `number` is the one that its frames have. */
  readonly ownRun: { readonly run: Run; readonly number: number; readonly hasOnlySetUp: boolean } | null;
  readonly runUpToHere: Run;
  readonly acts: RunActs;
  /** Null while an act waits for its outcome. */
  readonly resumePoint: string | null;
  readonly digest: string;
}
