import type { ReactNode } from 'react';
import type { PortView, RuleCounts, WayIn } from '../../../model/cluster.ts';
import panel from '../../kit/Panel.module.css';
import { useSession } from '../../session/context.ts';
import { selectObject } from '../../session/view.ts';
import { found, Lines } from './Lines.tsx';
import styles from './Rules.module.css';
import { TEXT } from './text.ts';

const MOST_SHOWN = 60;

interface ByServiceProps {
  readonly ports: readonly PortView[];
  readonly counts: RuleCounts;
  readonly find: string;
}

const isSystem = ({ name }: PortView): number => Number(/^(kube-system\/|default\/kubernetes:)/.test(name));

/** A card for each port of each Service, the user's own first. */
export function ByService({ ports, counts, find }: ByServiceProps): ReactNode {
  const shown = ports
    .filter(({ name, lines }) => found([name, ...lines], find).length > 0)
    .sort((a, b) => isSystem(a) - isSystem(b));
  return (
    <>
      {shown.length === 0 && <p className={panel.none}>{TEXT.noMatch}</p>}
      <ul className={styles.services}>
        {shown.slice(0, MOST_SHOWN).map((port) => (
          <Port key={`${port.name} ${port.protocol}`} port={port} counts={counts} />
        ))}
      </ul>
      {shown.length > MOST_SHOWN && <p className={panel.none}>{TEXT.andMore(shown.length - MOST_SHOWN)}</p>}
      <p className={panel.none}>
        {TEXT.intro} {TEXT.userspace}
      </p>
    </>
  );
}

interface PortProps {
  readonly port: PortView;
  readonly counts: RuleCounts;
}

function Port({ port, counts }: PortProps): ReactNode {
  const session = useSession();
  const { name, ways, lines } = port;
  return (
    <li className={styles.service}>
      <h3 className={styles.name}>
        <button type="button" onClick={() => selectObject(session, `Service/${name.replace(/:.*$/, '')}`)}>
          {name}
        </button>
      </h3>
      {ways.map((way) => (
        <Way key={way.addresses.join()} way={way} port={port} counts={counts} />
      ))}
      <details className={styles.lines}>
        <summary>{TEXT.showLines(lines.length)}</summary>
        <Lines lines={lines} counts={counts} />
      </details>
    </li>
  );
}

function Way({
  way: { addresses, nodePort, endpoints },
  port,
  counts,
}: PortProps & { readonly way: WayIn }): ReactNode {
  const most = Math.max(1, ...endpoints.map(({ line }) => counts[line] ?? 0));
  const stopped = port.hasEndpoints ? TEXT.dropped : TEXT.refused;
  return (
    <>
      <p className={styles.entry}>
        {TEXT.connectionsTo(port.protocol, addresses, nodePort)}{' '}
        {endpoints.length === 0 ? stopped : TEXT.goTo(endpoints.length, port.isSticky)}
      </p>
      <ul className={styles.backends}>
        {endpoints.map(({ address, line }) => (
          <li key={address}>
            <code>{address}</code>
            <span className={styles.bar} style={{ width: `${(100 * (counts[line] ?? 0)) / most}%` }} />
            <span className={styles.count}>{TEXT.soFar(counts[line] ?? 0)}</span>
          </li>
        ))}
      </ul>
    </>
  );
}
