import type { ReactNode } from 'react';
import { type DrillRow, isDoubled, LEAD_SECONDS, LONGEST_SECONDS, losesQuorum } from '../../../model/drill/rows.ts';
import { isWhole, type Survey } from '../../../model/drill/survey.ts';
import { timeOf } from '../../../own-app/report/words.ts';
import styles from './Strip.module.css';
import { PAGE } from './text.ts';

const AFTER = 32;
const GROWTH = 1.135;
const PITCH = 8;
const BAR = 6;
const HEIGHT = 24;
/** One lost request among hundreds can still be seen. */
const LEAST_RED = 5;
const HURT = 9;

/** The seconds of a run at which the bars begin and end. They get longer, so that one scale shows seconds and minutes. */
const EDGES = Array.from({ length: LEAD_SECONDS + AFTER + 1 }, (_, bar) => {
  const share = (GROWTH ** (bar - LEAD_SECONDS) - 1) / (GROWTH ** AFTER - 1);
  return bar < LEAD_SECONDS ? bar : Math.max(bar, LEAD_SECONDS + Math.round(LONGEST_SECONDS * share));
});
const WIDTH = (EDGES.length - 1) * PITCH;

interface StripProps {
  readonly row: DrillRow;
  readonly survey: Survey;
}

/** Up to which second a run has done harm that neither its requests nor its downtimes show. */
function hurtUntil(row: DrillRow): number {
  if (row.unfinished !== undefined || row.dataLost.length > 0) return Infinity;
  return losesQuorum(row) || isDoubled(row) ? row.seconds.length : 0;
}

/** A run over time: when a workload was down, and the requests at all entrances. */
export function Strip({ row, survey }: StripProps): ReactNode {
  const all = row.entrances.length > 0 ? row.seconds : [];
  const label = PAGE.strip({ lost: row.lost, down: row.down.length });
  // Green says that the app has answered, which one that has not started as a whole has not.
  const isCounted = all.length > 0 && isWhole(survey);
  return (
    <svg
      className={styles.strip}
      viewBox={`0 0 ${WIDTH} ${HEIGHT}`}
      preserveAspectRatio="none"
      role="img"
      aria-label={label}
    >
      {EDGES.slice(1).map((end, bar) => {
        const start = EDGES[bar] as number;
        const seconds = all.slice(start, end);
        const [sent, lost] = seconds.reduce((sum, one) => [sum[0] + one[0], sum[1] + one[1]], [0, 0]);
        const isDown = row.down.some(
          (one) => LEAD_SECONDS + one.after < end && LEAD_SECONDS + one.after + one.seconds > start,
        );
        const calm = !isCounted ? styles.uncounted : seconds.length > 0 ? styles.answered : styles.unplayed;
        const shape = { x: bar * PITCH, width: BAR, rx: 2 };
        return (
          <g key={end}>
            <rect {...shape} height={HEIGHT} className={isDown ? styles.down : calm} />
            {bar >= LEAD_SECONDS && start < hurtUntil(row) && (
              <rect {...shape} y={HEIGHT - HURT} height={HURT} className={styles.hurt} />
            )}
            {lost > 0 && (
              <rect {...shape} height={Math.max(LEAST_RED, (HEIGHT * lost) / sent)} className={styles.lost} />
            )}
          </g>
        );
      })}
    </svg>
  );
}

/** The time since the failure, above the strips. */
export function Axis(): ReactNode {
  return (
    <span className={styles.axis} aria-hidden="true">
      {[0, 10, 60, LONGEST_SECONDS].map((seconds) => {
        const edge = EDGES.findIndex((one) => one >= LEAD_SECONDS + seconds);
        return (
          <span key={seconds} style={{ left: `${(100 * edge) / (EDGES.length - 1)}%` }}>
            {timeOf(seconds)}
          </span>
        );
      })}
    </span>
  );
}

/** What the colours of a strip mean. */
export function StripKey({ rows }: { readonly rows: readonly DrillRow[] }): ReactNode {
  const meanings = ['answered', 'lost', 'down', 'hurt'] as const;
  return (
    <p className={styles.key}>
      {meanings.slice(0, rows.some(hurtUntil) ? undefined : -1).map((meaning) => (
        <span key={meaning}>
          <svg width={BAR} height={HEIGHT / 2} aria-hidden="true">
            <rect width={BAR} height={HEIGHT / 2} rx={2} className={styles[meaning]} />
          </svg>{' '}
          {PAGE.key[meaning]}
        </span>
      ))}
    </p>
  );
}
