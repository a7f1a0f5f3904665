import type { CronJob } from '../../../model/api/generated/types.ts';
import { ageText, virtualTime } from '../../../scene/kit/api-time.ts';
import { useOwnedBy } from '../../session/selectors.ts';
import { useSecond } from '../../session/use-slow.ts';
import { Facts, Section } from '../panel/parts.tsx';
import type { KindPage, SectionProps } from './kind.ts';
import { Made } from './workloads/Made.tsx';
import { WORDS } from './workloads/text.ts';
import { useWorkedOut } from './workloads/use-worked-out.ts';

export const cronJob: KindPage = { about: WORDS.aboutCronJob, Body };

function Body({ of, object: cron }: SectionProps<CronJob>) {
  const jobs = useOwnedBy(cron.metadata.uid ?? '');
  const next = useWorkedOut('nextRuns', of);
  const now = useSecond();
  const { spec, status } = cron;
  const last = virtualTime(status?.lastScheduleTime);
  return (
    <>
      <Section title={WORDS.schedule}>
        <Facts
          rows={[
            [WORDS.times, <code key="times">{spec.schedule}</code>],
            [WORDS.zone, spec.timeZone ?? 'UTC'],
            [
              WORDS.nextRun,
              <b key="next">
                {spec.suspend
                  ? WORDS.suspended
                  : next === undefined
                    ? WORDS.unplanned
                    : WORDS.inTime(ageText(next, now))}
              </b>,
            ],
            [WORDS.lastRun, last === undefined ? WORDS.never : WORDS.ago(ageText(now, last))],
            [WORDS.overlap, WORDS.overlaps[spec.concurrencyPolicy ?? 'Allow']],
            [WORDS.history, WORDS.kept(spec.successfulJobsHistoryLimit ?? 0, spec.failedJobsHistoryLimit ?? 0)],
          ]}
        />
      </Section>
      <Made kind="job" keys={jobs.toSorted().reverse()} />
    </>
  );
}
