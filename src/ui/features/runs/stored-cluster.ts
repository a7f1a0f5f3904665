/** What a browser keeps of a cluster. It is a stored format: fields may be added, and none may change its meaning. */
import type { RunInput } from '../../../model/runs/run.ts';
import { readJson } from '../../../model/text/read-json.ts';
import type { WorkFormat } from '../../kit/storage/work-storage.ts';
import type { Unsent } from '../../session/typed.ts';
import type { Moment } from './read.ts';

export interface StoredCluster {
  readonly format: 'orrery-cluster';
  readonly version: 1;
  readonly summary: Summary;
  /** As a saved file has it. */
  readonly moment: Moment;
  /** It stands beside the moment, so that no file gets it. */
  readonly unsent?: Unsent | undefined;
}

/** What the list of clusters shows, and what a file must not be able to claim. */
export interface Summary extends Contents {
  /** Wall time. */
  readonly savedAt: number;
  /** No link, file or lesson of somebody else had a part in the run. */
  readonly isOwn: boolean;
  readonly actions: number;
  readonly branches: number;
  /** How many texts the editor has that the reader has written. */
  readonly drafts: number;
  /** Virtual time at its end. */
  readonly ageMs: number;
}

/** What only the page knows of a run. */
export interface Contents {
  /** The first of the reader's own workloads, and how many there are. */
  readonly workloads?: { readonly names: readonly string[]; readonly count: number };
  readonly nodes?: number;
  readonly lesson?: { readonly title?: string | undefined; readonly isUnsolved: boolean } | undefined;
  /** The page of Learn that goes on with it. Any other cluster opens in the full page. */
  readonly page?: string | undefined;
}

export function storedCluster(moment: Moment, isOwn: boolean, contents: Contents, unsent?: Unsent): StoredCluster {
  const { inputs, until, branches, drafts, setUp } = moment;
  const summary: Summary = {
    ...contents,
    savedAt: Date.now(),
    isOwn,
    actions: inputs.slice(setUp).filter(({ joins }) => !joins).length,
    branches: 1 + (branches?.others.length ?? 0),
    drafts: drafts?.tabs.filter(({ isUntouched }) => !isUntouched).length ?? 0,
    ageMs: until.at,
  };
  return { format: 'orrery-cluster', version: 1, summary, moment, unsent };
}

/** A cluster without the first inputs of its run, which are stored already. */
export interface LatestCluster {
  /** How many inputs it leaves out, and the last of them. */
  readonly from: number;
  readonly joint?: Pick<RunInput, 'at' | 'after'> | undefined;
  readonly cluster: StoredCluster;
}

export const CLUSTER_FORMAT: WorkFormat<StoredCluster> = {
  store: 'clusters',
  part: 'cluster',
  read,
  summaryOf: ({ summary }) => summary,
  latestOf(cluster, stored): LatestCluster {
    const { inputs } = cluster.moment;
    const differs = inputs.findIndex((one, i) => JSON.stringify(one) !== JSON.stringify(stored?.moment.inputs[i]));
    const from = differs < 0 ? inputs.length : differs;
    const last = inputs[from - 1];
    return {
      from,
      joint: last && { at: last.at, after: last.after },
      cluster: withInputs(cluster, inputs.slice(from)),
    };
  },
  withLatest(stored, { from = 0, joint, cluster }: Partial<LatestCluster>) {
    const before = read(stored ?? '');
    if (!isCluster(cluster) || (stored !== undefined && before === undefined)) return stored;
    if (before !== undefined && before.summary.savedAt > cluster.summary.savedAt) return stored;
    const known = before?.moment.inputs.slice(0, from) ?? [];
    const last = known.at(-1);
    const fits = known.length === from && last?.at === joint?.at && last?.after === joint?.after;
    return fits ? JSON.stringify(withInputs(cluster, [...known, ...cluster.moment.inputs])) : stored;
  },
};

const withInputs = (cluster: StoredCluster, inputs: readonly RunInput[]): StoredCluster => ({
  ...cluster,
  moment: { ...cluster.moment, inputs },
});

/** Its run is checked when it is opened. */
function read(text: string): StoredCluster | undefined {
  const json = readJson(text);
  const cluster = 'value' in json ? (json.value as StoredCluster | undefined) : undefined;
  return isCluster(cluster) ? cluster : undefined;
}

const isCluster = (cluster: StoredCluster | undefined): cluster is StoredCluster =>
  cluster?.format === 'orrery-cluster' &&
  cluster.version === 1 &&
  typeof cluster.summary?.savedAt === 'number' &&
  Array.isArray(cluster.moment?.inputs);
