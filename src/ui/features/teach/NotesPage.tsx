import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { joined } from '../../../classroom/wire.ts';
import type { RunActs } from '../../../worker/protocol.ts';
import { Button } from '../../kit/Button.tsx';
import form from '../../kit/Form.module.css';
import { FollowedStage } from './FollowedStage.tsx';
import { follow, following } from './following.ts';
import { type FromNotes, MOVE_KEYS, type Move, type Notes, openNotesLine, type ToNotes } from './notes-line.ts';
import { Poll } from './Poll.tsx';
import styles from './pages.module.css';
import { NOTES } from './text.ts';

const heard = createStore<{ readonly notes?: Notes }>(() => ({}));
let say: (message: FromNotes) => void;
const move = (to: Move): void => say({ type: 'move', move: to });

/** Listens to the page that has opened this window, and passes the clicker's keys on to it. */
export function listenToStage(stage: string): void {
  let acts: RunActs | undefined;
  document.title = NOTES.title;
  say = openNotesLine<ToNotes, FromNotes>(stage, (message) => {
    if (message.type === 'notes') heard.setState({ notes: message.notes });
    else if (message.type === 'news') {
      acts = joined(acts, message.news.acts);
      if (acts !== undefined) follow({ ...message.news, acts });
    } else {
      acts = undefined;
      heard.setState({ notes: undefined });
      if (message.type === 'hello') say({ type: 'hello' });
    }
  }).say;
  addEventListener('keydown', (event) => {
    const wanted = MOVE_KEYS[event.key];
    if (wanted === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    move(wanted);
  });
}

/** The teacher's second window: notes, what comes next, a clock, and what the class sees. */
export function NotesPage() {
  const { scene } = useStore(following);
  const { notes } = useStore(heard);
  return (
    <div className={styles.page}>
      <header className={styles.bar}>
        <div className={styles.heading}>
          <h1>{scene?.title ?? NOTES.title}</h1>
          {notes?.room !== undefined && <p role="status">{notes.room}</p>}
        </div>
        <Clock />
      </header>
      {notes === undefined || scene === undefined ? (
        <main className={styles.empty}>{NOTES.gone}</main>
      ) : (
        <main className={styles.columns}>
          <section className={styles.stage} aria-label={NOTES.seen}>
            <h2 className={styles.seen}>{NOTES.seen}</h2>
            <div className={styles.stage} inert>
              <FollowedStage scene={scene} />
            </div>
            {notes.question !== undefined && <Poll question={notes.question} />}
          </section>
          <Script notes={notes} isBlank={scene.isBlank} />
        </main>
      )}
    </div>
  );
}

function Script({
  notes: { stops, index, text, coming },
  isBlank,
}: {
  readonly notes: Notes;
  readonly isBlank: boolean;
}) {
  const names = stops.map((name, i) => `${i + 1}/${stops.length} · ${name}`);
  return (
    <section className={styles.script} aria-label={NOTES.notes}>
      {stops.length > 0 && (
        <select
          className={form.input}
          aria-label={NOTES.stop}
          value={names[index]}
          onChange={({ target }) => say({ type: 'stop', index: target.selectedIndex })}
        >
          {names.map((name) => (
            <option key={name}>{name}</option>
          ))}
        </select>
      )}
      <h2>{NOTES.notes}</h2>
      <p className={styles.notes}>{text ?? (stops.length > 0 ? NOTES.none : NOTES.noLesson)}</p>
      <h2>{NOTES.coming}</h2>
      <p>{coming ?? NOTES.end}</p>
      <div className={styles.moves}>
        <Button icon="arrowLeft" onClick={() => move('previous')}>
          {NOTES.moves.previous}
        </Button>
        <Button aria-pressed={isBlank} onClick={() => move('blank')}>
          {NOTES.moves.blank}
        </Button>
        <Button look="primary" icon="arrowRight" onClick={() => move('next')}>
          {NOTES.moves.next}
        </Button>
      </div>
    </section>
  );
}

function Clock() {
  const [now, setNow] = useState(Date.now);
  const [since, setSince] = useState(now);
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 1000);
    return () => clearInterval(timer);
  }, []);
  const elapsed = new Date(now - since).toISOString().slice(11, 19).replace(/^00:/, '');
  return (
    <>
      <Button look="plain" icon="history" label={NOTES.restart(elapsed)} onClick={() => setSince(now)}>
        <span className={styles.clock}>{elapsed}</span>
      </Button>
      <time className={styles.clock}>{new Date(now).toLocaleTimeString([], { timeStyle: 'short' })}</time>
    </>
  );
}
