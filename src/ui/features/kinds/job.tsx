import type { Job } from '../../../model/api/generated/types.ts';
import { jobStatusWord } from '../../../model/api/workload-status.ts';
import { Badge } from '../../kit/Badge.tsx';
import { useOwnedBy } from '../../session/selectors.ts';
import { Conditions } from '../panel/Conditions.tsx';
import { Facts, Meter, Section } from '../panel/parts.tsx';
import type { KindPage, SectionProps } from './kind.ts';
import { Made } from './workloads/Made.tsx';
import { WORDS } from './workloads/text.ts';

export const job: KindPage = { about: WORDS.aboutJob, Body, Badge: JobBadge };

function JobBadge({ object }: SectionProps<Job>) {
  const word = object && jobStatusWord(object);
  return <Badge tone={word === 'Complete' ? 'good' : word?.startsWith('Fail') ? 'bad' : 'neutral'}>{word}</Badge>;
}

function Body({ object }: SectionProps<Job>) {
  const pods = useOwnedBy(object.metadata.uid ?? '');
  const {
    completions,
    parallelism = 1,
    backoffLimit = 0,
    backoffLimitPerIndex: perIndex,
    activeDeadlineSeconds: deadline,
    ttlSecondsAfterFinished: ttl,
  } = object.spec;
  const { succeeded = 0, active = 0, failed = 0, completedIndexes, failedIndexes, conditions } = object.status ?? {};
  return (
    <>
      <Section title={WORDS.progress}>
        <Meter isFullGood label={WORDS.succeeded} share={succeeded / Math.max(1, completions ?? parallelism)} />
        <Facts
          rows={[
            [WORDS.succeeded, <b key="done">{WORDS.outOf(succeeded, completions)}</b>],
            [WORDS.active, WORDS.atOnce(active, parallelism)],
            [WORDS.failed, WORDS.retries(failed, perIndex ?? backoffLimit, perIndex !== undefined)],
            !!completedIndexes && [WORDS.indexesDone, completedIndexes],
            !!failedIndexes && [WORDS.indexesFailed, failedIndexes],
            deadline !== undefined && [WORDS.deadline, WORDS.afterStart(deadline)],
            ttl !== undefined && [WORDS.deleted, WORDS.afterEnd(ttl)],
          ]}
        />
      </Section>
      <Conditions of={conditions} />
      <Made kind="pod" keys={pods} />
    </>
  );
}
