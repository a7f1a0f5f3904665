import { type FormEvent, useState } from 'react';
import { useStore } from 'zustand';
import { Button } from '../../kit/Button.tsx';
import { Copyable } from '../../kit/Copyable.tsx';
import { Dialog } from '../../kit/Dialog.tsx';
import form from '../../kit/Form.module.css';
import { StorageWarning } from '../../kit/failures/StorageWarning.tsx';
import { offerOf } from '../../kit/offer.ts';
import { optionsOf } from '../../kit/options.tsx';
import { useSession } from '../../session/context.ts';
import type { Session } from '../../session/session.ts';
import { mayShare } from '../../session/sharing.ts';
import styles from './ClassDialog.module.css';
import { brokerProblem, classLink, isLoopback, pageAddresses } from './class-link.ts';
import { Poll } from './Poll.tsx';
import { QrCode } from './QrCode.tsx';
import { loadTeaching, roomStore } from './room.ts';
import { countsOf, questionNow } from './scene.ts';
import { ROOM } from './text.ts';
import { wallStore } from './wall.ts';

/** Starts a class, and shows its link and who has come. */
export default function ClassDialog() {
  const session = useSession();
  const name = useStore(roomStore(session), (state) => state.name);
  return (
    <Dialog title={ROOM.title} closeLabel={ROOM.close} onClose={() => session.view.setState({ dialog: null })}>
      {name === undefined ? <Start /> : <Running name={name} />}
    </Dialog>
  );
}

async function start(session: Session, broker: string): Promise<void> {
  const run = session.source.isConnected() && (await session.source.query({ ask: 'run', isQuick: true }));
  if (!run || mayShare(run)) (await loadTeaching()).startClass(session, broker);
}

function Start() {
  const session = useSession();
  const [broker, setBroker] = useState(roomStore(session).getState().broker);
  const [problem, setProblem] = useState<string>();
  const hasOwn = offerOf('classroom') !== undefined;
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const wrong = hasOwn && broker === '' ? undefined : brokerProblem(broker);
    setProblem(wrong);
    if (wrong === undefined) start(session, broker).catch(() => setProblem(ROOM.notLoaded));
  };
  return (
    <form className={form.form} onSubmit={submit}>
      <p>{ROOM.intro}</p>
      <label className={form.field}>
        {ROOM.broker}
        <input
          className={form.input}
          value={broker}
          inputMode="url"
          placeholder="wss://"
          aria-invalid={problem !== undefined}
          onChange={({ target }) => setBroker(target.value.trim())}
        />
      </label>
      {problem !== undefined && (
        <p role="alert" className={form.error}>
          {problem}
        </p>
      )}
      <p className={form.note}>{hasOwn ? ROOM.ownBroker : ROOM.noBroker}</p>
      {!hasOwn && <Copyable text="npm run classroom" label={ROOM.copyCommand} />}
      <p className={form.note}>{ROOM.shared}</p>
      <div className={form.buttons}>
        <Button look="primary" type="submit">
          {ROOM.start}
        </Button>
      </div>
    </form>
  );
}

function Running({ name }: { readonly name: string }) {
  const session = useSession();
  const { broker, state, students, hasSeenForgery } = useStore(roomStore(session));
  const pages = pageAddresses();
  const [page, setPage] = useState(pages[0] as string);
  const link = classLink(page, name, broker);
  return (
    <div className={form.form}>
      <div className={styles.invitation}>
        <QrCode text={link} label={ROOM.code} />
        <div className={form.form}>
          <p role="status" className={styles.count}>
            {state === 'live' ? ROOM.following(students) : ROOM.states[state]}
          </p>
          <p>{isLoopback(page) ? ROOM.onlyHere : ROOM.scan}</p>
          {broker === '' && isLoopback(location.href) && (
            <p className={styles.count}>
              {new URL(page).host}
              <wbr />
              /classroom
            </p>
          )}
          <Copyable text={link} label={ROOM.copyLink} />
          {pages.length > 1 && (
            <select
              className={form.input}
              aria-label={ROOM.network}
              value={page}
              onChange={({ target }) => setPage(target.value)}
            >
              {optionsOf(pages)}
            </select>
          )}
          <StorageWarning work="class" />
          {hasSeenForgery && <p className={form.note}>{ROOM.forgery}</p>}
        </div>
      </div>
      {!session.view.getState().presenting && <Shares />}
      <div className={form.buttons}>
        {state === 'replaced' && (
          <Button look="primary" onClick={() => start(session, broker)}>
            {ROOM.takeBack}
          </Button>
        )}
        <Button onClick={() => loadTeaching().then(({ endClass }) => endClass(session))}>{ROOM.end}</Button>
      </div>
    </div>
  );
}

function Shares() {
  const session = useSession();
  useStore(wallStore(session));
  const question = questionNow(session);
  return question && <Poll question={{ ...question, counts: countsOf(session, question) }} />;
}
