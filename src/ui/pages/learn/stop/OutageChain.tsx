import type { Outage } from '../../../../lessons/format/lesson.ts';
import { Prose } from '../../../kit/Prose.tsx';
import { useSession } from '../../../session/context.ts';
import styles from './outage.module.css';
import type { KeptRun } from './outage-runs.ts';
import { TEXT } from './outage-text.ts';

interface ChainProps {
  readonly outage: Outage;
  readonly run: KeptRun;
  /** The reader has seen all links before, so those that do not hold are listed too. */
  readonly isKnown: boolean;
}

/** The causes that the cluster has shown. Once a run is over, each leads to its moment. */
export function OutageChain({ outage, run, isKnown }: ChainProps) {
  const { source } = useSession();
  const isOver = run.result !== undefined;
  return (
    <ol className={styles.chain} aria-label={TEXT.chain} aria-live="polite">
      {outage.chain.map(({ text }, i) => {
        const at = run.links[i] ?? undefined;
        if (at === undefined && !isKnown) return null;
        return (
          <li key={text} data-link={at !== undefined ? 'holds' : isOver ? 'broken' : 'open'}>
            <button
              type="button"
              disabled={!isOver || at === undefined}
              onClick={() => source.seek(at ?? run.since, run.branch)}
            >
              <i>{i + 1}</i>
              <span>
                <Prose text={text} />
              </span>
              <small>{at !== undefined ? TEXT.after(Math.round((at - run.since) / 1000)) : isOver && TEXT.never}</small>
            </button>
          </li>
        );
      })}
    </ol>
  );
}
