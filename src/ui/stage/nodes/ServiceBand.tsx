import { useSession } from '../../session/context.ts';
import { type Listed, listedBy } from '../../session/request-ends.ts';
import { useRevision } from '../../session/selectors.ts';
import { useDrawn } from '../context.ts';
import { useEnds } from '../requests/StrandLayer.tsx';
import { TEXT } from '../text.ts';
import card from './card.module.css';
import { fitting } from './fitting.ts';
import styles from './services.module.css';

interface ServiceBandProps {
  /** The key of the Service, its cluster address, and its ports on every node. */
  readonly of: string;
  readonly address: string;
  readonly ports: readonly number[];
}

/** The list of a Service that runs through all columns: each address stands below the node of its pod. */
export function ServiceBand({ of, address, ports: [port] }: ServiceBandProps) {
  const { mirror } = useSession();
  const { machines, measures } = useDrawn().layout;
  useRevision();
  const failing = useEnds().flatMap(({ endpoint, isBad }) => (isBad ? (endpoint?.split(':')[0] ?? []) : []));
  const listed = listedBy(mirror, of);
  const workers = machines.filter(({ role }) => role === 'worker');
  const isOnWorkers = listed.length > 0 && listed.every(({ node }) => workers.some(({ name }) => name === node));
  const leftOf = (x = measures.firstColumn): number => x - measures.margin + measures.text - 1;
  const ready = listed.filter(({ isReady }) => isReady).length;
  return (
    <>
      <span className={styles.own}>
        <span className={styles.address}>{address}</span>
        {port !== undefined && measures.type === 'large' && ` · ${TEXT.nodePort(port)}`}
      </span>
      {isOnWorkers ? (
        workers.map(({ name, rect }) => (
          <span key={name} className={styles.listed} style={{ left: leftOf(rect.x) }}>
            <OnNode
              listed={listed.filter(({ node }) => node === name)}
              failing={failing}
              width={rect.width - measures.text}
            />
          </span>
        ))
      ) : (
        <span className={styles.listed} style={{ left: leftOf(workers[0]?.rect.x) }}>
          {listed.length === 0 ? TEXT.nobodyBehind : TEXT.podsBehind(ready, listed.length)}
        </span>
      )}
    </>
  );
}

interface OnNodeProps {
  readonly listed: readonly Listed[];
  /** Addresses whose requests come to nothing. */
  readonly failing: readonly string[];
  readonly width: number;
}

function OnNode({ listed, failing, width }: OnNodeProps) {
  if (listed.length === 0) return null;
  const ready = listed.filter(({ isReady }) => isReady);
  const isWrong = ready.some(({ address }) => failing.includes(address));
  // Letters of an address are wider than those of a note.
  const addresses = fitting([listed.map(({ address }) => address).join(', ')], width * 0.75);
  return (
    <>
      <b className={styles.address} data-ready={ready.length > 0}>
        {addresses ?? TEXT.addresses(listed.length)}
      </b>
      <span className={isWrong ? card.bad : undefined}>
        {isWrong ? TEXT.stillListed : TEXT.listedReady(ready.length, listed.length)}
      </span>
    </>
  );
}
