import type { Status } from './api/generated/types.ts';
import type { KubernetesObject, ObjectRef } from './api/object.ts';
import type { RestRequest } from './api/rest.ts';
import type { ActiveFault, Fault } from './faults.ts';
import type { TerminalSize } from './terminal.ts';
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

/** A change of who is in etcd's group, as with etcdctl. Without a name, `add` takes a new machine. */
export interface EtcdCommand {
  readonly do: 'add' | 'promote' | 'remove' | 'lead';
  readonly member?: string;
  readonly learner?: boolean;
}

export interface ApplyResult {
  readonly object?: KubernetesObject;
  readonly verb: 'created' | 'configured' | 'unchanged' | 'failed';
  readonly status?: Status;
  readonly warnings?: readonly string[];
}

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
