import type { Job, JobCondition } from '../../model/api/generated/types.ts';

/** A Job's condition of some type, if it is true. */
export function trueCondition({ status }: Job, type: string): JobCondition | undefined {
  return status?.conditions?.find((condition) => condition.type === type && condition.status === 'True');
}

/** The condition with which a Job has ended; undefined while it has not. */
export function endOf(job: Job): JobCondition | undefined {
  return trueCondition(job, 'Complete') ?? trueCondition(job, 'Failed');
}

/** The word that `kubectl get jobs` has for it. Source: pkg/printers/internalversion/printers.go (printJob) */
export function jobStatusWord(job: Job): string {
  const end = endOf(job);
  if (end !== undefined) return end.type;
  if (job.metadata.deletionTimestamp !== undefined) return 'Terminating';
  return ['Suspended', 'FailureTarget', 'SuccessCriteriaMet'].find((type) => trueCondition(job, type)) ?? 'Running';
}

/** Completion indexes, as rising intervals that do not touch. */
export type Indexes = readonly (readonly [first: number, last: number])[];

/** Reads `0-2,5`, without what is not below `completions` or makes no sense. Source: pkg/controller/job/indexed_job_utils.go */
export function parseIndexes(text: string | undefined, completions: number): Indexes {
  return (text ?? '').split(',').flatMap((part): Indexes => {
    const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(part) ?? [];
    return Number(first) < completions ? [[Number(first), Math.min(Number(last), completions - 1)]] : [];
  });
}

/** As a status has them: two neighbours stand with a comma, three and more with a hyphen. */
export function indexesText(indexes: Indexes): string {
  return indexes
    .map(([first, last]) => (first === last ? first : `${first}${last === first + 1 ? ',' : '-'}${last}`))
    .join(',');
}

/** The intervals with some single indexes added. */
export function withIndexes(indexes: Indexes, more: readonly number[]): Indexes {
  const joined: [number, number][] = [];
  for (const [first, last] of [...indexes, ...more.map((one) => [one, one] as const)].sort((a, b) => a[0] - b[0])) {
    const before = joined.at(-1);
    if (before !== undefined && first <= before[1] + 1) before[1] = Math.max(before[1], last);
    else joined.push([first, last]);
  }
  return joined;
}

export const hasIndex = (indexes: Indexes, index: number): boolean =>
  indexes.some(([first, last]) => first <= index && index <= last);
export const countIndexes = (indexes: Indexes): number =>
  indexes.reduce((sum, [first, last]) => sum + last - first + 1, 0);
