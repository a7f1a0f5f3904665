import type { ActiveFault } from '../../../model/cluster.ts';
import { brokenText } from '../../../words/index.ts';
import { Button } from '../../kit/Button.tsx';
import parts from '../../kit/Form.module.css';
import { TEXT } from '../../kit/fault-text.ts';
import { timeLeft, wholeSeconds } from '../../kit/time-left.ts';
import { attempt } from '../../session/cluster.ts';
import { useSession } from '../../session/context.ts';
import { useFaults, useNow, usePlannedFaults } from '../../session/selectors.ts';
import { ActionButton } from '../actions/ActionButton.tsx';
import styles from './faults.module.css';

/** What is broken now and what will be, with the time that is left; each can be healed or called off. */
export function Broken() {
  const faults = useFaults();
  const planned = usePlannedFaults();
  const now = useNow(1000);
  if (faults.length + planned.length === 0) return null;
  return (
    <section className={parts.section}>
      <h3 className={parts.heading}>{TEXT.brokenNow}</h3>
      <ul className={parts.list}>
        {faults.map((fault) => (
          <Row key={fault.id} fault={fault} note={timeLeft(fault, now)} button={TEXT.heal} />
        ))}
        {planned.map((fault) => (
          <Row key={fault.id} fault={fault} note={TEXT.inTime(wholeSeconds(fault.since - now))} button={TEXT.callOff} />
        ))}
      </ul>
      {faults.length > 1 && <ActionButton id="heal-all" />}
    </section>
  );
}

function Row({ fault, note, button }: { readonly fault: ActiveFault; readonly note: string; readonly button: string }) {
  const session = useSession();
  const sentence = brokenText(fault);
  return (
    <li className={parts.row}>
      <span className={styles.grow}>
        {sentence} <small className={parts.note}>{note}</small>
      </span>
      <Button
        small
        aria-label={`${button}: ${sentence}`}
        onClick={() => void attempt(session, { act: 'heal', id: fault.id })}
      >
        {button}
      </Button>
    </li>
  );
}
