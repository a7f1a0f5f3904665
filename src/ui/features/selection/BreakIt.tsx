import { type ReactNode, useCallback } from 'react';
import type { Selection } from '../../../model/state/selection.ts';
import { brokenText } from '../../../words/index.ts';
import { Button } from '../../kit/Button.tsx';
import { Icon } from '../../kit/icons.tsx';
import { timeLeft } from '../../kit/time-left.ts';
import { attempt } from '../../session/cluster.ts';
import { useSession } from '../../session/context.ts';
import { useFaults, useNow } from '../../session/selectors.ts';
import type { Session } from '../../session/session.ts';
import { selectionId } from '../../session/view.ts';
import { Section } from '../panel/parts.tsx';
import { TEXT } from '../panel/text.ts';
import styles from './BreakIt.module.css';
import { concerns } from './faults.ts';
import { choicesFor } from './table.ts';
import { useChoices } from './use-choices.ts';

/** What can be broken about a thing, and what of it is broken now. */
export function BreakIt({ target }: { readonly target: Selection }): ReactNode {
  const session = useSession();
  // biome-ignore lint/correctness/useExhaustiveDependencies: equal selections have equal ids.
  const find = useCallback((own: Session) => choicesFor(own, target, ['repair', 'break']), [selectionId(target)]);
  // Each fault that it would repair has a button of its own here.
  const choices = useChoices(find, true).filter(({ id }) => id !== 'repair');
  const broken = useFaults().filter((fault) => concerns(fault, target));
  const now = useNow(1000);
  if (choices.length === 0 && broken.length === 0) return null;
  return (
    <Section title={TEXT.breakIt}>
      {broken.length > 0 && (
        <ul className={styles.broken} aria-label={TEXT.brokenNow}>
          {broken.map((fault) => (
            <li key={fault.id} className={styles.fault}>
              <Icon name="bolt" size={14} />
              <span className={styles.sentence}>
                {brokenText(fault)} <small>{timeLeft(fault, now)}</small>
              </span>
              <Button small onClick={() => void attempt(session, { act: 'heal', id: fault.id })}>
                {TEXT.heal}
              </Button>
            </li>
          ))}
        </ul>
      )}
      <div className={styles.buttons}>
        {choices.map(({ id, label, isDanger, run }) => (
          <Button key={id} look={isDanger ? 'danger' : 'outlined'} onClick={run}>
            {label}
          </Button>
        ))}
      </div>
    </Section>
  );
}
