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
  /** One click has caused it and the input before it. */
  readonly joins?: boolean | undefined;
}

/** Where a branch lies among the others of its run. */
export interface BranchPlace {
  readonly id: number;
  /** The branch that it left, which may have been deleted since, and when. */
  readonly parent?: number;
  readonly forkedAt: number;
}

/** A branch that was not shown when its run was saved. It has only what sets it apart. */
export interface SavedBranch extends BranchPlace {
  readonly name: string;
  /** It begins with so many inputs of the shown branch, or of one that is listed before it. */
  readonly shares?: { readonly branch: number; readonly inputs: number };
  readonly inputs: readonly RunInput[];
  readonly until: Run['until'];
  /** How its choices differ from those of the branch that is listed before it. A key that it lacks has no values. */
  readonly choices: SavedChoices;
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
  /** So many of the first inputs have only set the stage, and cannot be undone. */
  readonly setUp?: number;
  /** The place of this branch, and the other branches. Only the user's own copies have them, and never a link. */
  readonly branches?: { readonly shown: BranchPlace; readonly others: readonly SavedBranch[] };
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
  /** What became of their requests before those seconds. */
  readonly requests?: readonly RequestSpan[];
}

/** A time in which users asked, and in each second of which all were answered, or not all. */
export interface RequestSpan {
  readonly from: number;
  readonly to: number;
  readonly isBad: boolean;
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
