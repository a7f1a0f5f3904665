import { type ReactNode, useRef } from 'react';
import { Button } from '../../kit/Button.tsx';
import { TEXT } from '../../kit/free-play-text.ts';
import { Icon } from '../../kit/icons.tsx';
import { MenuButton, type MenuItem } from '../../kit/Menu.tsx';
import { useFadeIn } from '../../kit/use-fade-in.ts';
import { useHeld } from '../../kit/use-held.ts';
import { useSession } from '../../session/context.ts';
import { useIsReady } from '../../session/selectors.ts';
import type { Session } from '../../session/session.ts';
import { actionItems } from '../actions/actions.ts';
import styles from './Suggestion.module.css';

interface SuggestionProps {
  /** The best one first. */
  readonly items: readonly MenuItem[];
  readonly isPrimary?: boolean;
}

/** One thing to try, and a menu with all of them. */
export function Suggestion({ items, isPrimary = false }: SuggestionProps): ReactNode {
  const [held, handlers] = useHeld(items);
  const [first] = held;
  const element = useRef<HTMLDivElement>(null);
  useFadeIn(element, first?.id);
  if (first === undefined) return null;
  return (
    <div ref={element} className={styles.suggestion} {...handlers}>
      <Button
        look={isPrimary ? 'primary' : 'outlined'}
        title={first.label}
        data-suggestion=""
        disabled={first.disabled}
        onClick={first.run}
      >
        <span>{first.label}</span>
      </Button>
      <div data-hidden={held.length === 1}>
        <MenuButton label={TEXT.suggestions} className={styles.others} align="end" up items={() => held}>
          <Icon name="more" />
        </MenuButton>
      </div>
    </div>
  );
}

/** What an empty cluster offers. It is there before the engine is. */
export function Beginning(): ReactNode {
  const session = useSession();
  const disabled = !useIsReady();
  return <Suggestion isPrimary items={beginnings(session).map((item) => ({ ...item, disabled }))} />;
}

export const beginnings = (session: Session): MenuItem[] => [
  {
    id: 'deploy',
    label: TEXT.deploy,
    run: () => void import('./add.ts').then(({ deployWebApp }) => deployWebApp(session)),
  },
  ...actionItems(session, ['import', 'tour']),
];
