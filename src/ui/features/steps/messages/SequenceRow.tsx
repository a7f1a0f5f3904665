import type { CSSProperties, ReactNode } from 'react';
import { hostOf, isNodeAgent } from '../../../../model/machines/address.ts';
import { componentName } from '../../../../scene/kit/components.ts';
import { deedOf } from '../../../../scene/kit/steps/deeds.ts';
import { TEXT as STEPS } from '../../../../scene/kit/steps/text.ts';
import { settingText, waitText } from '../../../../scene/kit/wait-text.ts';
import { durationText } from '../../../../words/duration.ts';
import { actorTitle } from '../../../../words/first-words.ts';
import { Icon } from '../../../kit/icons.tsx';
import { clockText } from '../../../kit/time.ts';
import type { Line } from './lines.ts';
import { laneOf, type Row } from './rows.ts';
import styles from './Sequence.module.css';
import { TEXT } from './text.ts';

/** A message as an arrow between two lanes, or a step or a wait as a band across all of them. */
export function SequenceRow({ row, lanes }: { readonly row: Row; readonly lanes: readonly string[] }): ReactNode {
  if ('line' in row) return <Arrow line={row.line} lanes={lanes} />;
  if ('step' in row) {
    const { who, what } = deedOf(row.step.beat);
    return (
      <span className={styles.heading}>
        {who && <b>{who}</b>} {what}
      </span>
    );
  }
  const { ms, reason } = row.wait;
  return (
    <span className={`${styles.heading} ${styles.wait}`}>
      <span className="visually-hidden">{STEPS.wait} </span>
      <b>{durationText(ms)}</b> {reason && [waitText(reason), ...reason.settings.map(settingText)].join(' · ')}
    </span>
  );
}

function Arrow({ line, lanes }: { readonly line: Line; readonly lanes: readonly string[] }): ReactNode {
  const { kind, at, from, to, text, actor, failed } = line;
  const start = lanes.indexOf(laneOf(from));
  const end = lanes.indexOf(laneOf(to));
  const left = Math.min(start, end);
  const span = Math.abs(end - start);
  // The machines' agents share their lanes, as the controllers do.
  const agent = [from, to].find(isNodeAgent);
  const whose = actor ? actorTitle(actor) : agent && hostOf(agent);
  return (
    <>
      <time>{clockText(at).replace(/^T\+(00:0?)?/, '')}</time>
      <span
        className={styles.message}
        style={{ '--left': left, '--span': span } as CSSProperties}
        data-kind={span === 0 ? 'note' : kind}
        data-is-leftward={end < start}
        data-is-on-right={left + span / 2 > lanes.length / 2}
        data-has-failed={failed === true}
      >
        <span className="visually-hidden">
          {TEXT.fromTo({ from: componentName(laneOf(from)), to: componentName(laneOf(to)) })}:{' '}
        </span>
        <span className={styles.label}>
          {failed && <Icon name="cross" size={12} />}
          {text} {whose && <span className={styles.whose}>{whose}</span>}
        </span>
        {failed && <span className="visually-hidden"> ({TEXT.failed})</span>}
        <span className={styles.arrow} />
      </span>
    </>
  );
}
