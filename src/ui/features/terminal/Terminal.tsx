import { lazy, type ReactNode, use, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { translatedOutput } from '../../../words/output.ts';
import { Button } from '../../kit/Button.tsx';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { MayTakeFocus } from '../../kit/late-focus.ts';
import { TOUCH, useMedia } from '../../kit/use-media.ts';
import { useSession } from '../../session/context.ts';
import { CommandLine } from './command-line.ts';
import { DownloadBar } from './DownloadBar.tsx';
import { PausedBar } from './PausedBar.tsx';
import { plain } from './paint.ts';
import { Screen } from './screen.ts';
import styles from './Terminal.module.css';
import { TerminalBar } from './TerminalBar.tsx';
import { act, followEngine, terminalsStore, type } from './terminals.ts';
import { TEXT } from './text.ts';
import { takeTypedAhead } from './type-ahead.ts';
import { UnsavedBar } from './UnsavedBar.tsx';

const FileEditor = lazy(() => import('./FileEditor.tsx'));

const NextWords = lazy(() => import('./NextWords.tsx').then(({ NextWords }) => ({ default: NextWords })));

/** xterm.js measures its letters once; without the font it takes the system's. */
const font = document.fonts.load('1em "JetBrains Mono"').catch(() => []);

interface TerminalProps {
  /** A regular expression: lines that match it are highlighted. */
  readonly marked?: string;
  /** False where the keyboard may be at work elsewhere when the terminal appears. */
  readonly takesFocus?: boolean;
  /** It takes the keyboard whenever this changes to another number. */
  readonly turn?: number;
  /** By terminal, how many characters are old. The reader has to scroll up to see those. */
  readonly old?: Readonly<Record<string, number>>;
  readonly below?: ReactNode;
}

/** A shell on the user's computer. It fills its parent. */
export function Terminal({ marked, takesFocus = true, turn, old, below }: TerminalProps) {
  const session = useSession();
  use(font);
  const current = useStore(terminalsStore(session), (state) => state.current);
  const editor = useStore(terminalsStore(session), ({ shown }) => (shown?.id === current ? shown.editor : undefined));
  /** It takes the keyboard back from its own editor, and for another terminal. */
  const wasUsed = useRef(false);
  useEffect(() => followEngine(session), [session]);
  return (
    <div className={styles.panel} data-editing={editor && ''} onFocusCapture={() => (wasUsed.current = true)}>
      <div className={styles.main}>
        <Boundary>
          {editor ? (
            <FileEditor
              id={current}
              marked={marked}
              {...editor}
              onLeave={(text) =>
                act(session, { act: 'leaveEditor', terminal: current, ...(text !== undefined && { text }) })
              }
            />
          ) : (
            <Session
              key={current}
              id={current}
              marked={marked}
              turn={turn}
              old={old}
              takesFocus={takesFocus || wasUsed.current}
            />
          )}
        </Boundary>
        <DownloadBar />
        <PausedBar />
        <UnsavedBar />
        {below}
      </div>
      <TerminalBar />
    </div>
  );
}

function Session({ id, marked, takesFocus, turn, old }: TerminalProps & { readonly id: string }) {
  const session = useSession();
  const host = useRef<HTMLDivElement>(null);
  const input = useRef<HTMLInputElement>(null);
  const focuses = useRef(takesFocus);
  const mayTakeFocus = use(MayTakeFocus);
  const since = old?.[id] ?? 0;
  const [note, setNote] = useState('');
  const isTouch = useMedia(TOUCH);
  const commandLine = useRef<CommandLine>(null);
  const [typed, setTyped] = useState('');
  const isBusy = useStore(
    terminalsStore(session),
    ({ shown }) => shown?.isClosed === false && (isTouch ? shown.waitsFor !== 'command' : shown.waitsFor === 'nothing'),
  );
  // The input has to work from the moment at which it appears. In a busy browser, an ordinary effect runs seconds later.
  useLayoutEffect(() => {
    if (host.current === null || input.current === null) return;
    const keepsFocus = focuses.current && mayTakeFocus();
    const screen = new Screen(session, host.current, marked ? new RegExp(marked) : undefined, since);
    const line = new CommandLine(session, input.current, screen, setNote, isTouch ? setTyped : undefined);
    commandLine.current = line;
    if (keepsFocus) input.current.focus();
    line.typeText(takeTypedAhead(session));
    return () => {
      line.close();
      screen.close();
    };
  }, [session, marked, since, isTouch, mayTakeFocus]);
  const offered = useStore(terminalsStore(session), (state) => state.offered);
  useEffect(() => {
    if (offered === undefined) return;
    commandLine.current?.offer(offered);
    terminalsStore(session).setState({ offered: undefined });
  }, [session, offered]);
  const isNew = useRef(true);
  useEffect(() => {
    // The terminal may arrive late, when the reader has already gone to a button.
    const isLate = isNew.current && document.activeElement?.matches('main :is(button, a)');
    isNew.current = false;
    if (turn !== undefined && !isLate) input.current?.focus({ preventScroll: true });
  }, [turn]);
  return (
    <>
      <div className={styles.session}>
        <div ref={host} className={styles.screen} aria-hidden="true" />
        <Button
          small
          className={styles.sideways}
          tabIndex={-1}
          aria-hidden="true"
          onClick={() => turnPage(host.current)}
        >
          ↔ {TEXT.sideways}
        </Button>
        <Transcript />
        <input
          ref={input}
          className={styles.line}
          data-prompt=""
          aria-label={`${TEXT.terminal(id)}: ${TEXT.input}`}
          title={TEXT.help}
          spellCheck={false}
          autoComplete="off"
          autoCorrect="off"
          autoCapitalize="off"
          enterKeyHint="send"
        />
        <p className="visually-hidden" aria-live="polite">
          {note}
        </p>
        {isBusy && (
          <Button small className={styles.stop} title={TEXT.stopHint} onClick={() => type(session, '\x03')}>
            {TEXT.stop}
          </Button>
        )}
      </div>
      {isTouch && (
        <Boundary isFloating>
          <NextWords
            terminal={id}
            line={typed}
            onWord={(word) => commandLine.current?.choose(word)}
            onLine={(line) => commandLine.current?.typeText(line)}
            onEarlier={() => commandLine.current?.recallEarlier()}
            onErase={() => commandLine.current?.eraseWord()}
            onEnter={() => commandLine.current?.enter()}
          />
        </Boundary>
      )}
    </>
  );
}

/** To the next columns of a wide table, and from its last ones back to the first. */
function turnPage(screen: HTMLElement | null): void {
  if (screen === null) return;
  const { scrollLeft, clientWidth, scrollWidth } = screen;
  const isAtEnd = scrollLeft + clientWidth >= scrollWidth - 2;
  screen.scrollTo({ left: isAtEnd ? 0 : scrollLeft + 0.8 * clientWidth, behavior: 'smooth' });
}

const LINES_READ = 300;

/** The last lines for a screen reader; each keeps its element, so that only new ones are read aloud. */
function Transcript() {
  const session = useSession();
  const shown = useStore(terminalsStore(session), (state) => state.shown);
  const edition = useStore(terminalsStore(session), (state) => state.edition);
  const { from = 0, text = '' } = shown ?? {};
  const skipped = Math.max(0, text.length - LINES_READ * 120);
  const lines = [...text.slice(skipped).matchAll(/.+\n?/g)].slice(-LINES_READ);
  return (
    <div key={edition} role="log" aria-label={TEXT.output} className="visually-hidden">
      {lines.map((line) => (
        <div key={from + skipped + line.index}>{translatedOutput(plain(line[0]))}</div>
      ))}
    </div>
  );
}
