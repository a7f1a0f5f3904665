import type { ReactNode } from 'react';
import { browserAddresses, openPorts } from '../../../model/network/browser-addresses.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import { storeOf } from '../../../model/objects/object-store.ts';
import { useSession } from '../../session/context.ts';
import { useNow } from '../../session/selectors.ts';
import { useAnswer } from '../../session/use-answer.ts';
import styles from './Browser.module.css';
import { browse } from './browse.ts';
import { TEXT } from './text.ts';

const LOOK_EVERY_MS = 500;

/** The addresses at which something can be reached just now, except the one that has failed. */
export function Addresses({ failed }: { readonly failed?: string }): ReactNode {
  const session = useSession();
  const { ports = [], forwards } = useAnswer({ ask: 'laptop' }, useNow(LOOK_EVERY_MS)) ?? {};
  const store = storeOf(session.mirror);
  const all = new Map([
    ...openPorts(store, { ports, ...(forwards && { forwards }) }).map(
      (port) => [`localhost:${port}`, TEXT.forwarded(forwards?.[port]?.pod.replace(/.*\//, ''))] as const,
    ),
    ...browserAddresses(store).map(
      ({ address, way, through: [key = ''] }) => [address, `${way} ${splitKey(key).name}`] as const,
    ),
  ]);
  const others = [...all].filter(([address]) => !failed?.replace(/\/$/, '').endsWith(address));
  if (others.length === 0) return failed === undefined && <p>{TEXT.empty}</p>;
  return (
    <ul className={styles.addresses} aria-label={TEXT.addresses}>
      {others.map(([address, what]) => (
        <li key={address}>
          <button type="button" onClick={() => void browse(session, address)}>
            <code>{address}</code>
            <span>{what}</span>
          </button>
        </li>
      ))}
    </ul>
  );
}
