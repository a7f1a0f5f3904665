import { useStore } from 'zustand';
import { Button } from '../../kit/Button.tsx';
import { Copyable } from '../../kit/Copyable.tsx';
import { Dialog } from '../../kit/Dialog.tsx';
import form from '../../kit/Form.module.css';
import { offerOf } from '../../kit/offer.ts';
import { view } from '../../session/view.ts';
import styles from './bridge.module.css';
import { allow, bridge } from './link.ts';
import { TEXT } from './text.ts';

/** How real programs reach this cluster, whether they may, and who has. */
export function BridgeDialog() {
  return (
    <Dialog title={TEXT.title} closeLabel={TEXT.close} onClose={() => view.setState({ dialog: null })}>
      <div className={form.form}>
        <p>{TEXT.intro}</p>
        {offerOf('bridge') === undefined ? (
          <>
            <p>{TEXT.absent}</p>
            <Copyable text="npm start" label={TEXT.copy} />
          </>
        ) : (
          <Access />
        )}
      </div>
    </Dialog>
  );
}

function Access() {
  const { state, exportLine } = useStore(bridge);
  return (
    <>
      <label className={form.check}>
        <input type="checkbox" checked={state !== 'off'} onChange={({ target }) => allow(target.checked)} />
        {TEXT.allow}
      </label>
      <p role="status">{TEXT.states[state]}</p>
      {state === 'lost' && <Button onClick={() => allow(true)}>{TEXT.again}</Button>}
      {state === 'ours' && (
        <>
          <Copyable text={exportLine} label={TEXT.copy} />
          <Clients />
          <p className={form.note}>{TEXT.time}</p>
        </>
      )}
    </>
  );
}

function Clients() {
  const { clients, present } = useStore(bridge);
  return (
    <section>
      <h3 className={form.heading}>{TEXT.who}</h3>
      {clients.length === 0 && <p>{TEXT.nobody}</p>}
      <ul className={form.list}>
        {clients.map(({ name, requests, open, last }) => (
          <li key={name} className={form.row}>
            <span className={styles.lamp} data-on={present.includes(name)} />
            <strong>{name}</strong>
            {TEXT.requests(requests, open)}
            <code className={styles.last}>{last}</code>
          </li>
        ))}
      </ul>
    </section>
  );
}
