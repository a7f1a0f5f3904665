import type { Job } from '../../../../model/api/generated/types.ts';
import { hasFeature } from '../../../../model/versions/features.ts';
import { endOf, hasIndex, parseIndexes, trueCondition } from '../../jobs.ts';
import { NO_VALUE } from '../../status.ts';
import { atLeastZero, duplicate, type Errors, IMMUTABLE, invalid, required } from '../../validation/field.ts';
import { internalForm } from '../internal-form.ts';
import { indexesFault } from './policies.ts';

const refuse = (errors: Errors, detail: string): void => invalid(errors, 'status.conditions', NO_VALUE, detail);

/** What a Job's controller may write. Source: pkg/apis/batch/validation/validation.go (ValidateJobStatusUpdate) */
export function validateJobStatus(errors: Errors, job: Job, old: Job): void {
  const { active = 0, ready = 0, terminating = 0 } = job.status ?? {};
  validateCounts(errors, job);
  validateNoFailureBeside(errors, job, 'Complete');
  validateEnd(errors, job);
  validateIndexes(errors, job);
  if (terminating > 0 && endOf(job))
    invalid(errors, 'status.terminating', terminating, 'terminating>0 is invalid for finished job');
  if (ready > active) invalid(errors, 'status.ready', ready, 'cannot set more ready pods than active');
  validateNoFailureBeside(errors, job, 'SuccessCriteriaMet');
  validateChange(errors, job, old);
}

function validateCounts(errors: Errors, { status = {} }: Job): void {
  for (const key of ['active', 'succeeded', 'failed', 'ready', 'terminating'] as const)
    atLeastZero(errors, `status.${key}`, status[key]);
  const seen = new Set<string>();
  for (const end of ['succeeded', 'failed'] as const)
    for (const [i, uid] of status.uncountedTerminatedPods?.[end]?.entries() ?? []) {
      const at = `status.uncountedTerminatedPods.${end}[${i}]`;
      if (uid === '') invalid(errors, at, uid, 'must not be empty');
      else if (seen.has(uid)) duplicate(errors, at, uid);
      seen.add(uid);
    }
}

function validateNoFailureBeside(errors: Errors, job: Job, good: string): void {
  for (const bad of ['Failed', 'FailureTarget'])
    if (trueCondition(job, good) && trueCondition(job, bad))
      refuse(errors, `cannot set ${good}=True and ${bad}=true conditions`);
}

function validateEnd(errors: Errors, job: Job): void {
  const { active = 0, startTime, completionTime, uncountedTerminatedPods: uncounted } = job.status ?? {};
  if (completionTime && !trueCondition(job, 'Complete'))
    invalid(
      errors,
      'status.completionTime',
      completionTime,
      'cannot set completionTime when there is no Complete=True condition',
    );
  if (!endOf(job)) return;
  if (!completionTime && trueCondition(job, 'Complete'))
    required(errors, 'status.completionTime', 'completionTime is required for Complete jobs');
  for (const [end, first] of Object.entries({ Failed: 'FailureTarget', Complete: 'SuccessCriteriaMet' }))
    if (trueCondition(job, end) && !trueCondition(job, first))
      refuse(errors, `cannot set ${end}=True condition without the ${first}=true condition`);
  if (active > 0) invalid(errors, 'status.active', active, 'active>0 is invalid for finished job');
  if (!startTime && !(job.spec.suspend && job.spec.completions === 0))
    required(errors, 'status.startTime', 'startTime is required for finished job');
  if (uncounted?.failed?.length || uncounted?.succeeded?.length)
    invalid(
      errors,
      'status.uncountedTerminatedPods',
      internalForm('UncountedTerminatedPods', uncounted),
      'must be empty for finished job',
    );
}

function validateIndexes(errors: Errors, { spec, status = {} }: Job): void {
  const { completions = Infinity } = spec;
  const { completedIndexes, failedIndexes } = status;
  for (const [key, text] of Object.entries({ completedIndexes, failedIndexes })) {
    const fault = text && indexesFault(text, completions);
    if (fault) invalid(errors, `status.${key}`, text, `error parsing ${key}: ${fault}`);
  }
  if (completedIndexes && spec.completionMode !== 'Indexed')
    invalid(
      errors,
      'status.completedIndexes',
      completedIndexes,
      'cannot set non-empty completedIndexes when non-indexed completion mode',
    );
  if (failedIndexes === undefined) return;
  if (spec.backoffLimitPerIndex === undefined)
    invalid(
      errors,
      'status.failedIndexes',
      failedIndexes,
      'cannot set non-null failedIndexes when backoffLimitPerIndex is null',
    );
  const both = [completedIndexes, failedIndexes].map((text) => parseIndexes(text, completions));
  const common = both
    .flat()
    .map(([first]) => first)
    .filter((index) => both.every((list) => hasIndex(list, index)));
  if (common.length > 0)
    invalid(
      errors,
      'status.failedIndexes',
      failedIndexes,
      `failedIndexes and completedIndexes overlap at index: ${Math.min(...common)}`,
    );
}

/** Counts only grow, and what has ended stays so. */
function validateChange(errors: Errors, job: Job, old: Job): void {
  const { spec, status = {} } = job;
  const before = old.status ?? {};
  const isTakenBack = (type: string): boolean => trueCondition(old, type) !== undefined && !trueCondition(job, type);
  for (const type of ['Failed', 'Complete', 'FailureTarget'].filter(isTakenBack))
    refuse(errors, `cannot disable the terminal ${type}=True condition`);
  const isElastic = spec.completionMode === 'Indexed' && spec.completions === spec.parallelism;
  for (const key of isElastic ? (['failed'] as const) : (['failed', 'succeeded'] as const))
    if ((status[key] ?? 0) < (before[key] ?? 0))
      invalid(errors, `status.${key}`, status[key] ?? 0, `cannot decrease the ${key} counter`);
  if (before.completionTime && status.completionTime && status.completionTime !== before.completionTime)
    invalid(errors, 'status.completionTime', status.completionTime, IMMUTABLE);
  if (before.startTime && status.startTime !== before.startTime && !spec.suspend && !isTakenBack('Suspended')) {
    if (hasFeature(errors.version, 'RewordedValidation'))
      invalid(errors, 'status.startTime', status.startTime ?? null, 'field is immutable for unsuspended job once set');
    else required(errors, 'status.startTime', 'startTime cannot be removed for unsuspended job');
  }
  if (isTakenBack('SuccessCriteriaMet')) refuse(errors, 'cannot disable the SuccessCriteriaMet=True condition');
}
