import type { Act } from './act.ts';
import type { Caption, Mark, MessageView } from './frame.ts';
import type { ClusterOptions } from './options.ts';
import type { SecondTally } from './views/users.ts';

/** An input and its place in the run: after so many messages, at that time. */
export interface RunInput {
  readonly at: number;
  readonly after: number;
  readonly input: Act;
  /** The cluster did not do it, or not all of it. */
  readonly refused?: boolean;
}

export interface Run {
  readonly format: 'orrery-run';
  readonly version: 2;
  readonly name: string;
  readonly options: ClusterOptions;
  readonly inputs: readonly RunInput[];
  readonly until: { readonly at: number; readonly after: number };
  /** Virtual time that was shown when it was saved, where that was not the end. */
  readonly shown?: number;
  /** Of the cluster at `until`; absent when the engine could not go there any more. */
  readonly digest?: string;
}

export type RunActs = Acts<RunInput>;

/** What a follower needs of a run. */
export type LedRun = Pick<Run, 'options' | 'inputs'>;

/** An act of a saved run that cannot be done any more. */
export interface Missed {
  readonly act: string;
  readonly why: string;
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
  readonly from: number;
  readonly inputs: readonly Input[];
}
