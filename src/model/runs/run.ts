import type { Act } from '../protocol/act.ts';
import type { SavedChoices } from '../protocol/choices.ts';
import type { Removed } from '../released/removed-options.ts';
import type { Caption, Mark, MessageView } from '../state/frame.ts';
import type { ClusterOptions } from '../state/options.ts';
import type { SecondTally } from '../views/users.ts';

/** An input and its place in the run: after so many messages, at that time. */
export interface RunInput {
  readonly at: number;
  readonly after: number;
  readonly input: Act;
  /** The cluster did not do it, or not all of it. */
  readonly refused?: boolean;
  /** The command that was typed ended with an error. */
  readonly failed?: boolean;
}

export interface Run {
  readonly format: 'orrery-run';
  readonly version: 2;
  /** The major version of the Orrery that has saved it, or has converted it. Runs from before 2.0.0 lack it. */
  readonly release?: number;
  /** What was removed from it as it was opened: the options that it had, and the defaults of its release. */
  readonly removed?: { readonly named: readonly Removed[]; readonly implied: readonly Removed[] };
  readonly name: string;
  readonly options: ClusterOptions;
  readonly inputs: readonly RunInput[];
  readonly until: { readonly at: number; readonly after: number };
  /** Virtual time that was shown when it was saved, where that was not the end. */
  readonly shown?: number;
  /** Of the cluster at `until`; absent when the engine could not go there any more. */
  readonly digest?: string;
  /** What had become of the nodes and the user's objects at `until`. Runs of the first three releases lack it. */
  readonly ending?: Readonly<Record<string, string>>;
  /** Generated names and addresses. A run without this field does not say which of its commands failed either. */
  readonly choices?: SavedChoices;
  /** How the page showed the run. The worker only looks for generated names in it. */
  readonly sight?: object;
}

/** What the key of a generated name is about. `name` is the prefix; only the pod of a DaemonSet has a `node`. */
export function objectOfChoice(key: string): { kind: string; namespace: string; name: string; node?: string } {
  const [, object = '', node] = key.split(' ');
  const [kind = '', namespace = '', name = ''] = object.split('/');
  return { kind, namespace, name, ...(node && { node }) };
}

export type RunActs = Acts<RunInput>;

/** What a follower needs of a run. */
export type LedRun = Pick<Run, 'options' | 'inputs' | 'choices'>;

/** An act of a saved run that cannot be done any more. */
export interface Missed {
  readonly act: string;
  readonly why: string;
}

/** How a loaded run compares with the one that was saved. */
export interface LoadReport {
  /** The reader gave it up, and what was shown before stays. */
  readonly isCancelled?: boolean;
  /** From then on the run had other messages than the one that was saved. It may well end the same. */
  readonly differsAt?: number;
  /** What has ended otherwise. A side is absent when the thing did not exist there. */
  readonly differences?: readonly { readonly of: string; readonly was?: string; readonly is?: string }[];
  /** What fails now and did not fail then. */
  readonly missed?: readonly Missed[];
  /** Commands that fail now, in a run that does not say whether they failed then. */
  readonly failing?: readonly Missed[];
  /** The removed options that it had, and the former defaults that may explain another ending. */
  readonly removed?: readonly Removed[];
  /** The run's `sight` with today's names, if the run was saved without its choices. */
  readonly sight?: object;
}

/** What has happened so far in a run that was loaded. */
export interface RunRecord {
  readonly messages: readonly MessageView[];
  readonly captions: readonly Caption[];
  readonly marks: readonly Mark[];
  /** Of all users. */
  readonly seconds?: readonly SecondTally[];
}

/** The inputs of a branch from some place on. */
export interface Acts<Input> {
  /** Another one for another run or branch. */
  readonly branch: string;
  readonly options: ClusterOptions;
  /** Comes with the first inputs, if the run was loaded with choices. */
  readonly choices?: SavedChoices;
  readonly from: number;
  readonly inputs: readonly Input[];
}

/** Whether a file is meant as a saved run, although it may be damaged. In a manifest, no line of that kind comes first. */
export const isRunText = (text: string): boolean =>
  /"format"\s*:\s*"orrery-run"/.test(text) && /^(?:(?!\s*[\w-]+:\s).*\n){0,5}?\s*\{/.test(text.slice(0, 2_000));
