/** The sentences about a run that an earlier release has saved, for every page that opens one. */
import english from '../../languages/en/old-runs.json';
import type { LoadReport } from '../../model/runs/run.ts';
import { catalogue } from '../../words/catalogue.ts';

const TEXT = catalogue('old-runs', english);

export const differencesIn = ({ differences = [] }: LoadReport): string[] =>
  differences.map(({ of, was = '0', is = '0' }) => TEXT.difference(of, was, is));

/** What has been removed since, and what to change. */
export const removalsIn = ({ removed = [] }: LoadReport): string[] => removed.map((one) => TEXT.removed[one]);
