/** How the users behave as clients: how long they wait, whether they try again, and whether they keep connections. */

import type { UsersSpec } from '../../../model/cluster.ts';
import { durationText } from '../../../words/duration.ts';
import form from '../../kit/Form.module.css';
import { optionsOf } from '../../kit/options.tsx';
import { PANEL } from './panel-text.ts';
import styles from './requests.module.css';
import { TEXT } from './text.ts';

export type Client = Pick<
  UsersSpec,
  'patienceMs' | 'retries' | 'backoffMs' | 'jitter' | 'keepAlive' | 'connections' | 'maxConnectionAgeMs'
>;

const BACKOFF_MS = 500;
const PAUSES = ['none', 'backoff', 'jitter'] as const;

/** Only the fields that are set, and that have an effect with the others. */
export function clientOf(spec: Client = {}): Client {
  const { patienceMs, retries, backoffMs, jitter, keepAlive = false, connections, maxConnectionAgeMs } = spec;
  return {
    keepAlive,
    ...(patienceMs && { patienceMs }),
    ...(retries && { retries, ...(backoffMs && { backoffMs, ...(jitter && { jitter }) }) }),
    ...(keepAlive && { ...(connections && { connections }), ...(maxConnectionAgeMs && { maxConnectionAgeMs }) }),
  };
}

export function ClientFields({ client, onChange }: { readonly client: Client; onChange(client: Client): void }) {
  const {
    patienceMs = 5_000,
    retries = 0,
    backoffMs,
    jitter,
    keepAlive,
    connections = 1,
    maxConnectionAgeMs = 0,
  } = client;
  const change = (fields: Client): void => onChange(clientOf({ ...client, ...fields }));
  return (
    <>
      <div className={styles.asking}>
        <Choice
          label={PANEL.timeout}
          value={patienceMs}
          values={[500, 1_000, 2_000, 5_000, 30_000]}
          name={durationText}
          onChange={(patienceMs) => change({ patienceMs })}
        />
        <Choice
          label={PANEL.retries}
          value={retries}
          values={[0, 1, 2, 3]}
          onChange={(retries) => change({ retries })}
        />
      </div>
      {retries > 0 && (
        <div className={styles.asking}>
          <Choice
            label={PANEL.pause}
            value={jitter ? 2 : backoffMs ? 1 : 0}
            values={[...PAUSES.keys()]}
            name={(i) => PANEL.pauses[PAUSES[i] ?? 'none']}
            onChange={(i) => change({ backoffMs: i && (backoffMs ?? BACKOFF_MS), jitter: i === 2 })}
          />
        </div>
      )}
      <label className={`${styles.asking} ${styles.field}`}>
        <input type="checkbox" checked={keepAlive} onChange={({ target }) => change({ keepAlive: target.checked })} />
        {TEXT.keepAlive}
      </label>
      {keepAlive && (
        <div className={styles.asking}>
          <Choice
            label={PANEL.connections}
            value={connections}
            values={[1, 10, 100]}
            onChange={(connections) => change({ connections })}
          />
          <Choice
            label={PANEL.age}
            value={maxConnectionAgeMs}
            values={[0, 5_000, 60_000]}
            name={(ms) => (ms === 0 ? PANEL.never : PANEL.after(durationText(ms)))}
            onChange={(maxConnectionAgeMs) => change({ maxConnectionAgeMs })}
          />
        </div>
      )}
    </>
  );
}

interface ChoiceProps {
  readonly label: string;
  /** It is offered too if it is not among the values. */
  readonly value: number;
  readonly values: readonly number[];
  name?(value: number): string;
  onChange(value: number): void;
}

export function Choice({ label, value, values, name = String, onChange }: ChoiceProps) {
  const offered = [...new Set([...values, value])].sort((a, b) => a - b);
  return (
    <label className={styles.field}>
      {label}
      <select className={form.input} value={value} onChange={({ target }) => onChange(Number(target.value))}>
        {optionsOf(offered, name)}
      </select>
    </label>
  );
}
