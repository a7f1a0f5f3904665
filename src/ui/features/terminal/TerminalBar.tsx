import { type ReactNode, use, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { isAtLaptopPrompt } from '../../../model/laptop.ts';
import { Button } from '../../kit/Button.tsx';
import { HeaderSlot, ToolHeader } from '../../kit/ToolHeader.tsx';
import { TOUCH, useMedia } from '../../kit/use-media.ts';
import { useSession } from '../../session/context.ts';
import { useNow } from '../../session/selectors.ts';
import type { Session } from '../../session/session.ts';
import { lastCommandAt, lookAt } from './run.ts';
import styles from './Terminal.module.css';
import { showTerminal, terminalsStore } from './terminals.ts';
import { TEXT } from './text.ts';

const LOOK_EVERY_MS = 1_000;

/** Chooses among the terminals, and opens another one. */
export function TerminalBar(): ReactNode {
  const session = useSession();
  const ids = useStore(terminalsStore(session), (state) => state.ids);
  const isInHeader = use(HeaderSlot) !== undefined;
  const hasSeveral = ids.length > 1;
  // A touch screen has the plus among its keys.
  if (useMedia(TOUCH) && !hasSeveral) return null;
  const bar = (
    <nav className={isInHeader ? styles.inHeader : styles.bar} aria-label={TEXT.terminals} data-several={hasSeveral}>
      {hasSeveral && ids.toSorted((one, other) => Number(one) - Number(other)).map((id) => <Tab key={id} id={id} />)}
      <Button small look="plain" icon="plus" label={TEXT.another} onClick={() => showTerminal(session)} />
    </nav>
  );
  return isInHeader ? <ToolHeader>{bar}</ToolHeader> : bar;
}

/** A terminal that is not shown says what still runs in it. */
function Tab({ id }: { readonly id: string }): ReactNode {
  const session = useSession();
  const isShown = useStore(terminalsStore(session), ({ current }) => current === id);
  const now = useNow(LOOK_EVERY_MS);
  const [running, setRunning] = useState('');
  // biome-ignore lint/correctness/useExhaustiveDependencies: it asks again as time passes.
  useEffect(() => {
    if (isShown) setRunning('');
    else void runningAt(session, id).then(setRunning);
  }, [session, id, isShown, now]);
  return (
    <Button
      small
      look="plain"
      label={TEXT.terminal(id)}
      aria-description={running || undefined}
      aria-pressed={isShown}
      onClick={() => showTerminal(session, id)}
    >
      {id}
      {running !== '' && <code>{running.replace(/^kubectl /, '')}</code>}
    </Button>
  );
}

async function runningAt(session: Session, id: string): Promise<string> {
  if (!session.source.isConnected()) return '';
  return isAtLaptopPrompt(await lookAt(session, id)) ? '' : lastCommandAt(session, id);
}
