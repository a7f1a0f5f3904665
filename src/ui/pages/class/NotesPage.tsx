import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { Button } from '../../kit/Button.tsx';
import form from '../../kit/Form.module.css';
import { createImmerStore } from '../../kit/immer-store.ts';
import { LanguageSwitch } from '../../kit/LanguageSwitch.tsx';
import { optionsOf } from '../../kit/options.tsx';
import {
  type FromNotes,
  MOVE_KEYS,
  type Move,
  type Notes,
  openNotesLine,
  type ToNotes,
  type WallCopy,
} from '../../lessons/teach/notes-line.ts';
import { Poll } from '../../lessons/teach/Poll.tsx';
import { NOTES } from '../../lessons/teach/text.ts';
import { useSession } from '../../session/context.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';
import styles from './pages.module.css';
import { WallPreview } from './WallPreview.tsx';

const notesStore = perSession(() => createImmerStore<{ readonly notes?: Notes; readonly wall?: WallCopy }>({}));
interface Channel {
  say?: (message: FromNotes) => void;
}

const channelOf = perSession((): Channel => ({}));
const move = (session: Session, to: Move): void => channelOf(session).say?.({ type: 'move', move: to });

/** Listens to the page that has opened this window, and passes the clicker's keys on to it. */
export function listenToStage(session: Session, stage: string): void {
  const channel = channelOf(session);
  document.title = NOTES.title;
  channel.say = openNotesLine<ToNotes, FromNotes>(stage, (message) => {
    if (message.type === 'notes') notesStore(session).setState({ notes: message.notes });
    else if (message.type === 'wall') notesStore(session).setState({ wall: message.wall });
    else {
      notesStore(session).setState({ notes: undefined });
      if (message.type === 'hello') channel.say?.({ type: 'hello' });
    }
  }).say;
  addEventListener('keydown', (event) => {
    const wanted = MOVE_KEYS[event.key];
    if (wanted === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    move(session, wanted);
  });
}

/** The teacher's second window: notes, what comes next, a clock, and what the class sees. */
export function NotesPage() {
  const session = useSession();
  const { notes, wall } = useStore(notesStore(session));
  return (
    <div className={styles.page}>
      <header className={styles.bar}>
        <div className={styles.heading}>
          <h1>{notes?.title ?? NOTES.title}</h1>
          {notes?.room !== undefined && <p role="status">{notes.room}</p>}
        </div>
        <Clock plan={notes?.plan} />
        <LanguageSwitch />
      </header>
      {notes === undefined ? (
        <main className={styles.empty}>{NOTES.gone}</main>
      ) : (
        <main className={styles.columns}>
          <section className={styles.stage} aria-label={NOTES.seen}>
            <h2 className={styles.seen}>{NOTES.seen}</h2>
            {wall && <WallPreview wall={wall} />}
            {notes.question !== undefined && <Poll question={notes.question} />}
          </section>
          <Script notes={notes} />
        </main>
      )}
    </div>
  );
}

function Script({ notes: { stops, index, text, coming, isBlank, isDetour } }: { readonly notes: Notes }) {
  const session = useSession();
  const names = stops.map((name, i) => `${i + 1}/${stops.length} · ${name}`);
  return (
    <section className={styles.script} aria-label={NOTES.notes}>
      {stops.length > 0 && (
        <select
          className={form.input}
          aria-label={NOTES.stop}
          value={names[index]}
          onChange={({ target }) => channelOf(session).say?.({ type: 'stop', index: target.selectedIndex })}
        >
          {optionsOf(names)}
        </select>
      )}
      {isDetour && <Button onClick={() => move(session, 'return')}>{NOTES.returnTo(index + 1)}</Button>}
      <h2>{NOTES.notes}</h2>
      <p className={styles.notes}>{text ?? (stops.length > 0 ? NOTES.none : NOTES.noLesson)}</p>
      <h2>{NOTES.coming}</h2>
      <p>{coming ?? NOTES.end}</p>
      <div className={styles.moves}>
        <Button icon="arrowLeft" onClick={() => move(session, 'previous')}>
          {NOTES.moves.previous}
        </Button>
        <Button aria-pressed={isBlank} onClick={() => move(session, 'blank')}>
          {NOTES.moves.blank}
        </Button>
        <Button look="primary" icon="arrowRight" onClick={() => move(session, 'next')}>
          {NOTES.moves.next}
        </Button>
      </div>
    </section>
  );
}

function Clock({ plan }: Pick<Notes, 'plan'>) {
  const [now, setNow] = useState(Date.now);
  const [since, setSince] = useState(now);
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 1000);
    return () => clearInterval(timer);
  }, []);
  const elapsed = new Date(now - since).toISOString().slice(11, 19).replace(/^00:/, '');
  const late = plan && Math.floor((now - since) / 60_000 - plan[1]);
  return (
    <>
      {plan && (
        <p>
          {NOTES.plan(...plan)} {late !== undefined && late > 0 && <b>{NOTES.late(late)}</b>}
        </p>
      )}
      <Button look="plain" icon="history" label={NOTES.restart(elapsed)} onClick={() => setSince(now)}>
        <span className={styles.clock}>{elapsed}</span>
      </Button>
      <time className={styles.clock}>{new Date(now).toLocaleTimeString([], { timeStyle: 'short' })}</time>
    </>
  );
}
