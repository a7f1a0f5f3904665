import type { Call } from '../engine/api/client/messages.ts';
import type { Manifests } from '../engine/api/manifests.ts';
import type { YamlDocument } from '../engine/api/yaml.ts';
import type { RawOutcome } from '../engine/components/kubectl/state.ts';
import type { RestRequest } from '../engine/inputs/acts/rest.ts';
import type { KubernetesObject } from './api/object.ts';
import type { ActiveFault, ApplyResult, EtcdCommand, Fault, ObjectRef, TerminalSize } from './cluster.ts';
import type { UsersSpec } from './views/users.ts';

/**
 * What a user does to a cluster: buttons, the editor, embeds, links and saved runs all say it like this. It is written
 * into saved runs, so fields may be added, and none may change its meaning.
 */
export type Act =
  | { readonly act: 'apply'; readonly text: string; readonly namespace?: string; readonly title?: string }
  | { readonly act: 'delete'; readonly ref: ObjectRef; readonly gracePeriodSeconds?: number }
  | { readonly act: 'scale'; readonly ref: ObjectRef; readonly replicas: number }
  /** Changes part of an object; `line`: the command that does the same. */
  | {
      readonly act: 'patch';
      readonly ref: ObjectRef;
      readonly type: 'merge' | 'strategic' | 'json';
      readonly patch: object;
      readonly line: string;
    }
  /** Asks a pod to leave its node; who protects it may refuse. Part of a drain. */
  | { readonly act: 'evict'; readonly ref: ObjectRef }
  | { readonly act: 'cordon'; readonly node: string; readonly unschedulable: boolean }
  | { readonly act: 'etcd'; readonly command: EtcdCommand }
  /** At a terminal of the user's computer; Ctrl-C is `\x03`, and a line counts when its end is typed. */
  | { readonly act: 'type'; readonly terminal: string; readonly text: string; readonly size?: TerminalSize }
  /** What the address answered that a terminal waits for; status 0: it could not be fetched. */
  | { readonly act: 'download'; readonly terminal: string; readonly status: number; readonly text: string }
  /** Leaves the editor that is open at a terminal, with what is saved; without text nothing is. */
  | { readonly act: 'leaveEditor'; readonly terminal: string; readonly text?: string }
  /** A write of a real program, through the bridge. */
  | { readonly act: 'request'; readonly request: RestRequest }
  /** What it says in a session with a container: a line, without text the end of its input, or that it hangs up. */
  | { readonly act: 'stream'; readonly call: number; readonly text?: string; readonly isOver?: boolean }
  | { readonly act: 'inject'; readonly fault: Fault }
  | { readonly act: 'heal'; readonly id?: string }
  /** Users begin to ask; who has their name already does this instead. */
  | { readonly act: 'ask'; readonly users: UsersSpec }
  /** They stop; without a name, all. What is on its way comes to its end. */
  | { readonly act: 'stopAsking'; readonly name?: string };

/** What came of an act: results of an apply, the fault, or a sentence that says what was wrong. */
export interface Outcome {
  readonly results?: readonly ApplyResult[];
  /** For each result, the line of the text (from 1) that it is about. */
  readonly lines?: readonly number[];
  readonly fault?: ActiveFault;
  /** Where in the text it is wrong (from 1), when it is. */
  readonly error?: { readonly message: string; readonly line?: number; readonly column?: number };
}

/** An act made no sense: a plain sentence says why, and nothing has happened. */
export class Refusal extends Error {
  override name = 'Refusal';
}

/** What acts need of a cluster: to start what they do, and to ask, once, for what came of it. */
export interface Stage {
  readonly calls: {
    open(request: RestRequest): number;
    type(id: number, text?: string): void;
    close(id: number): void;
  };
  parse(text: string): Manifests;
  submitApply(objects: readonly KubernetesObject[], namespace: string): number;
  applied(id: number): ApplyResult[] | undefined;
  lineOf(result: ApplyResult, source: YamlDocument | undefined): number;
  pathOf(ref: ObjectRef): string | undefined;
  /** `act`: the command that a mark on the timeline names; without it there is none. */
  submitRequest(call: Call, act: string | undefined): number;
  answered(id: number): RawOutcome | undefined;
  submitGroupChange(command: EtcdCommand): number;
  groupChanged(id: number): string | undefined;
  submitTyped(terminal: string, text: string, size?: TerminalSize): void;
  submitDownload(terminal: string, status: number, text: string): void;
  submitEdited(terminal: string, text?: string): void;
  startFault(fault: Fault): ActiveFault;
  heal(id?: string): void;
  ask(users: UsersSpec): void;
  stopAsking(name?: string): void;
}

/** Asks a cluster in which the act is under way for its outcome, once; undefined as long as there is none. */
export type Take = (stage: Stage) => Outcome | undefined;
