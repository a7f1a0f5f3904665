import type { ReactNode } from 'react';
import type { Answer } from '../../../export/drill/words.ts';
import type { Survey } from '../../../model/drill-survey.ts';
import { PAGE } from './text.ts';
import styles from './Verdict.module.css';

const UNITS = { cpuMillis: 1000, memoryBytes: 2 ** 30 };

type Share = readonly [of: keyof typeof PAGE.shares, part: number, all: number];

interface SharesProps {
  readonly tone: Answer['tone'];
  readonly gist?: string;
  readonly survey: Survey;
}

export function sharesOf({ tone, gist, survey: { fit, workloads } }: SharesProps): Share[] {
  if ([fit.requested, fit.operated].every((one) => one.cpuMillis + one.memoryBytes === 0))
    return [['requests', 0, workloads.length]];
  return (['cpuMillis', 'memoryBytes'] as const).flatMap((of): Share[] => {
    const wanted = fit.requested[of] + fit.operated[of];
    const shown = (amount: number): number => +(amount / UNITS[of]).toPrecision(3);
    if (wanted === 0) return [];
    // The answer is then about the drilled nodes, or about the loss of one, so the bars must be too.
    if (gist === undefined && tone === 'warn' && fit.nodes > 1)
      return [[`${of}Left`, shown(wanted), shown(fit.available[of] * (1 - 1 / fit.nodes))]];
    if (gist === undefined || (tone === 'good' && fit.onSmallNodes === 'no'))
      return [[`${of}Here`, shown(wanted), shown(fit.available[of])]];
    return [[of, shown(wanted), shown(wanted + fit.small.left[of])]];
  });
}

/** How much of the nodes the app requests. */
export function Shares(props: SharesProps): ReactNode {
  return sharesOf(props)
    .filter(([, , all]) => all > 0)
    .map(([of, part, all]) => (
      <p key={of}>
        <span className={styles.bar}>
          <span style={{ width: `${Math.min(100, (100 * part) / all)}%` }} />
        </span>
        {PAGE.shares[of](part, all)}
      </p>
    ));
}
