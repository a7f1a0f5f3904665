import type { RunningComponent } from '../../../model/cluster.ts';
import type { SchedulerQueue, WaitingPod } from '../../../model/views/scheduler.ts';
import { durationText } from '../../../words/duration.ts';
import { Decision } from '../panel/Decision.tsx';
import { Note, ObjectLink, Section } from '../panel/parts.tsx';
import { TEXT } from '../panel/text.ts';
import styles from './component.module.css';

const QUEUES: readonly { readonly id: SchedulerQueue; readonly label: string }[] = [
  { id: 'active', label: TEXT.queueActive },
  { id: 'backoff', label: TEXT.queueBackoff },
  { id: 'unschedulable', label: TEXT.queueUnschedulable },
  { id: 'binding', label: TEXT.queueBinding },
];

export function Scheduler({ process }: { readonly process: RunningComponent<'scheduler'> }) {
  const fields = process.view;
  return (
    <>
      <Section title={TEXT.lastDecision}>
        {fields.lastDecision === undefined ? (
          <Note>{TEXT.noDecision}</Note>
        ) : (
          <Decision decision={fields.lastDecision} withPod />
        )}
      </Section>
      <Section title={TEXT.queues}>
        <dl className={styles.queues}>
          {QUEUES.map(({ id, label }) => (
            <div key={id} className={styles.queue} title={TEXT.queueMeans[id]}>
              <dt>{label}</dt>
              <dd>{fields.counts[id]}</dd>
              <dd className={styles.means}>{TEXT.queueMeans[id]}</dd>
              <dd className={styles.queued}>
                {fields[id].slice(0, 8).map((item) => (
                  <div key={item.pod}>
                    <ObjectLink of={`Pod/${item.pod}`} />{' '}
                    <small>{'node' in item ? `→ ${item.node}` : waitText(item)}</small>
                  </div>
                ))}
              </dd>
            </div>
          ))}
        </dl>
      </Section>
    </>
  );
}

function waitText({ attempts, refusedBy, gate, endsInMs }: WaitingPod): string {
  const parts = [
    attempts > 0 && TEXT.attempts(attempts),
    endsInMs !== undefined && durationText(endsInMs),
    gate,
    refusedBy?.join(', '),
  ];
  return parts.filter(Boolean).join(' · ');
}
