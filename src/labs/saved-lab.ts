/** What a browser keeps of a reader's lab. It is a stored format: fields may be added, and none may change its meaning. */

import type { Run } from '../model/runs/run.ts';
import { readJson } from '../model/text/read-json.ts';
import { readRun } from '../runs/file/run-file.ts';
import type { Step } from './offers.ts';

/** The steps of one press of a button. */
export interface Job {
  /** Names its block. */
  readonly id: string;
  readonly steps: readonly Step[];
  readonly mayFail?: boolean;
}

export interface Draft {
  /** The path and the text that the editor was opened with. */
  readonly of: string;
  readonly text: string;
}

export interface SavedLab {
  readonly format: 'orrery-lab';
  readonly version: 1;
  /** It has the cluster, the files and the terminals. */
  readonly run: Run;
  /** The page that was open last, and the terminal that was shown. */
  readonly page: string;
  readonly terminal: string;
  /** The blocks and the tasks that are done. */
  readonly done: readonly string[];
  /** What was asked for and is not typed yet. */
  readonly queue: readonly Job[];
  /** What stands unsaved in editors. */
  readonly drafts: Readonly<Record<string, Draft>>;
}

/** `newer`: a later version of Orrery has written it. */
export type ReadLab = { readonly lab: SavedLab } | { readonly problem: 'newer' | 'damaged' };

export function readSavedLab(text: string): ReadLab {
  const json = readJson(text);
  if ('mistake' in json) return { problem: 'damaged' };
  try {
    const saved = json.value as SavedLab;
    const { format, version, run, page = '', terminal = '1', done = [], queue = [], drafts = {} } = saved;
    if (format === 'orrery-lab' && version > 1) return { problem: 'newer' };
    const hasLists = Array.isArray(done) && queue.every((job) => job.steps.every((step) => 'text' in step));
    if (format !== 'orrery-lab' || version !== 1 || !hasLists) return { problem: 'damaged' };
    return { lab: { format, version, run: readRun(JSON.stringify(run)), page, terminal, done, queue, drafts } };
  } catch {
    return { problem: 'damaged' };
  }
}
