import type { Status } from '../api/generated/types.ts';
import type { KubernetesObject, ObjectRef } from '../api/object.ts';
import type { RestRequest } from '../api/rest.ts';
import type { ActiveFault, Fault } from '../state/faults.ts';
import type { UsersSpec } from '../views/users.ts';
import type { WebhookAnswer } from './bridge.ts';
import type { TerminalSize } from './terminal.ts';

/**
 * Something that a user does to a cluster, as data. Buttons, the editor, embeds, links and saved runs all use this
 * form. It is stored in saved runs, so fields may be added, but none may change its meaning.
 */
export type Act =
  | {
      readonly act: 'apply';
      readonly text: string;
      readonly namespace?: string;
      readonly title?: string;
      readonly isServerSide?: boolean;
      /** A shorter command that creates the same objects, such as `kubectl create configmap`. */
      readonly line?: string;
      /** The text is first saved as this file of the laptop. */
      readonly path?: string;
    }
  /** Saves a file of the laptop, whose path begins in the home directory or is absolute. `from` is its former path. */
  | { readonly act: 'saveFile'; readonly path: string; readonly text: string; readonly from?: string }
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
  /** Evicts a pod, as a drain does. A PodDisruptionBudget may refuse. */
  | { readonly act: 'evict'; readonly ref: ObjectRef }
  | { readonly act: 'cordon'; readonly node: string; readonly unschedulable: boolean }
  /** Cordons a node, and then evicts each of these pods once. */
  | { readonly act: 'drain'; readonly node: string; readonly pods: readonly ObjectRef[] }
  | { readonly act: 'etcd'; readonly command: EtcdCommand }
  | { readonly act: 'machine'; readonly command: MachineCommand }
  /** Keys typed into a terminal. Ctrl-C is `\x03`, and a line runs when its newline is typed. */
  | {
      readonly act: 'type';
      readonly terminal: string;
      readonly text: string;
      readonly size?: TerminalSize;
      /** The shell first takes over the directory, the variables and the functions of this terminal's shell. */
      readonly inherits?: string;
    }
  /** The response to the download that a terminal waits for. Status 0 means that it could not be fetched. Early runs lack `url`. */
  | {
      readonly act: 'download';
      readonly terminal: string;
      readonly status: number;
      readonly text: string;
      readonly url?: string;
    }
  /** Copies files into the laptop's home directory, and says so in a terminal. A folder of the same name is replaced. */
  | { readonly act: 'copyFiles'; readonly terminal: string; readonly files: Readonly<Record<string, string>> }
  /** Closes the editor that is open in a terminal and saves `text`; without it, nothing is saved. */
  | { readonly act: 'leaveEditor'; readonly terminal: string; readonly text?: string }
  /** A write of a real program, through the bridge. */
  | { readonly act: 'request'; readonly request: RestRequest }
  /** A real program's input to an exec or attach session: a line, the end of input (no `text`), or a disconnect. */
  | { readonly act: 'stream'; readonly call: number; readonly text?: string; readonly isOver?: boolean }
  /** From now on a webhook at a loopback address is on the user's computer, from where the bridge brings its answers. */
  | { readonly act: 'allowWebhooks' }
  | { readonly act: 'answerWebhook'; readonly answer: WebhookAnswer }
  | { readonly act: 'inject'; readonly fault: Fault }
  | { readonly act: 'heal'; readonly id?: string }
  /** Starts users that send requests. They replace any users of the same name. */
  | { readonly act: 'ask'; readonly users: UsersSpec }
  /** Stops the users of that name, or all. Requests that were already sent still complete. */
  | { readonly act: 'stopAsking'; readonly name?: string };

/** A change of etcd's membership, as with etcdctl. Without a member, `add` creates a new machine. */
export interface EtcdCommand {
  readonly do: 'add' | 'promote' | 'remove' | 'lead';
  readonly member?: string;
  readonly learner?: boolean;
}

/**
 * `add` switches on a new machine that joins as a worker, and `addBare` one that waits for `kubeadm join`. `remove`
 * switches a machine off for good, and deletes its Node.
 */
export interface MachineCommand {
  readonly do: 'add' | 'addBare' | 'remove';
  /** A new machine gets the next free name unless it is given one. */
  readonly name?: string;
}

export interface ApplyResult {
  readonly object?: KubernetesObject;
  readonly verb: 'created' | 'configured' | 'unchanged' | 'failed';
  readonly status?: Status;
  readonly warnings?: readonly string[];
}

/** The result of an act: what was applied, the fault that was started, or an error. */
export interface Outcome {
  readonly results?: readonly ApplyResult[];
  /** For each result, the line of the text (from 1) that it is about. */
  readonly lines?: readonly number[];
  readonly fault?: ActiveFault;
  /** `line` and `column` count from 1, and are present for an error in a manifest. */
  readonly error?: { readonly message: string; readonly line?: number; readonly column?: number };
}

/** An act was invalid, and nothing has happened. The message says why. */
export class Refusal extends Error {
  override name = 'Refusal';
}
