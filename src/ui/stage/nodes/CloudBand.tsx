import type { ReactNode } from 'react';
import type { BalancerView } from '../../../model/cluster.ts';
import { Button } from '../../kit/Button.tsx';
import { TEXT } from '../../kit/cloud-text.ts';
import { hueOf } from '../../kit/hues.ts';
import { CLOUD, isBalanced, useCloud } from '../../session/cloud.ts';
import { useSession } from '../../session/context.ts';
import { useMirror, useRevision } from '../../session/selectors.ts';
import { mainUsers } from '../../session/users.ts';
import { useDrawn } from '../context.ts';
import { balancerAt } from '../layout/cloud.ts';
import { Part } from '../Part.tsx';
import { useIsTelling } from '../telling.ts';
import card from './card.module.css';
import styles from './cloud.module.css';
import { fitting } from './fitting.ts';

/** What a load balancer needs to say all, and what the key that asks for one does. */
const BALANCER_WIDTH = 250;
const KEY_WIDTH = 180;
/** Words keep so far from the strands. */
const CLEAR = 24;

/** The cloud: its API, what it has, and where requests cross it its load balancers. */
export function CloudBand(): ReactNode {
  const session = useSession();
  const { actions, layout, structure, hasHands } = useDrawn();
  const cloud = useCloud();
  const asked = useMirror('users', () => mainUsers(session.mirror.users)?.service);
  const isTelling = useIsTelling();
  // A Service may get another type.
  useRevision();
  const band = layout.cards[CLOUD];
  if (cloud === undefined || band === undefined) return null;
  const { api, counts } = cloud;
  const { name: pad, firstColumn, gap } = layout.measures;
  const trunk = balancerAt(layout) - band.x;
  const [has, room] = [firstColumn + gap + pad, band.width - trunk - CLEAR - pad];
  const isAsked = ({ service }: BalancerView): number => Number(`Service/${service}` === asked);
  const balancers = cloud.balancers.toSorted((a, b) => isAsked(b) - isAsked(a));
  const shown = balancers.slice(0, Math.max(1, Math.floor(room / BALANCER_WIDTH)));
  const offers =
    balancers.length === 0 &&
    hasHands &&
    !structure.services.some((key) => isBalanced(session.mirror, key)) &&
    (!isTelling || room > 2 * KEY_WIDTH);
  const others = fitting(TEXT.routesAndDisks(counts), trunk - CLEAR - has);
  return (
    <>
      <Part
        id={CLOUD}
        label={TEXT.spoken(cloud)}
        title={TEXT.hint}
        className={`${card.card} ${styles.band}`}
        style={{ '--hue': hueOf('cloud') }}
      >
        <span className={styles.cell} style={{ left: pad - 1 }}>
          <span className={styles.head}>
            <i className={card.mark} />
            <b className={card.name}>{TEXT.name}</b>
          </span>
          <span className={api === 'works' ? undefined : card.bad}>{TEXT.api[api]}</span>
        </span>
        {others !== undefined && (
          <span className={styles.cell} style={{ left: has }}>
            <b className={card.name}>{TEXT.machines(counts)}</b>
            <span>{others}</span>
          </span>
        )}
        {shown.map((balancer, i) => (
          <span key={balancer.name} className={styles.cell} style={{ left: trunk + CLEAR + (i * room) / shown.length }}>
            <Balancer
              of={balancer}
              width={room / shown.length}
              more={i === shown.length - 1 ? balancers.length - shown.length : 0}
            />
          </span>
        ))}
        {balancers.length === 0 && (
          <span className={styles.cell} style={{ left: trunk + CLEAR }}>
            {fitting([TEXT.noBalancer], room - (offers ? KEY_WIDTH : 0))}
          </span>
        )}
      </Part>
      {offers && (
        <Button
          small
          className={`nopan ${styles.offer}`}
          onClick={() => actions.requestLoadBalancer(structure.services)}
        >
          {TEXT.askForAddress}
        </Button>
      )}
    </>
  );
}

function Balancer({
  of,
  width,
  more,
}: {
  readonly of: BalancerView;
  readonly width: number;
  readonly more: number;
}): ReactNode {
  const { phase, address, healthy, backends } = of;
  const isBad =
    phase === 'stopped' ||
    (phase === 'active' && healthy === 0 && backends.every(({ health }) => health !== 'unknown'));
  const isBuilt = phase !== 'creating';
  return (
    <>
      <span className={styles.head}>
        {(width >= BALANCER_WIDTH || !isBuilt) && <b className={card.name}>{TEXT.balancer}</b>}
        {isBuilt && <code className={card.name}>{address}</code>}
        {more > 0 && `+${more}`}
      </span>
      <span className={isBad ? card.bad : undefined}>{fitting(TEXT.balancerIs(of), width)}</span>
    </>
  );
}
