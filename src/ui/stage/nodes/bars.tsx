import type { NodeProps } from '@xyflow/react';
import { memo } from 'react';
import type { Pod } from '../../../model/api/generated/types.ts';
import { isSystemPodKey } from '../../../model/pod-names.ts';
import { hueOf } from '../../kit/hues.ts';
import { useSession } from '../../session/context.ts';
import { useFollowed } from '../../session/followed-request.ts';
import { hostOf } from '../../session/keys.ts';
import { perSession } from '../../session/per-session.ts';
import { fieldsOf } from '../../session/processes.ts';
import { useComponent, useMachine, useMirror } from '../../session/selectors.ts';
import type { Session } from '../../session/session.ts';
import { useDrawn } from '../context.ts';
import type { FlowNode } from '../graph.ts';
import { labelledIn, labelOf } from '../messages/label.ts';
import { hueOfMessage } from '../messages/ways.ts';
import { Part } from '../Part.tsx';
import { useTold } from '../telling.ts';
import { TEXT } from '../text.ts';
import { WITH_COUNTS } from '../waiting.ts';
import styles from './bars.module.css';
import card from './card.module.css';
import { fitting } from './fitting.ts';

/** An API server: alone it is the bar through which everything goes, several stand in their machines. */
export const ApiServerNode = memo(function ApiServerNode({ id: address }: NodeProps<FlowNode>) {
  const { apiservers, measures } = useDrawn().layout;
  const isAlone = apiservers.length === 1;
  const isDown = useComponent(address)?.running !== true;
  const { width = 0, height = 0 } = apiservers.find(({ id }) => id === address)?.rect ?? {};
  const name = isAlone ? TEXT.apiserver : TEXT.on(TEXT.apiserver, hostOf(address));
  const classes = [card.card, styles.bar, isDown ? card.down : styles.server, !isAlone && styles.inside];
  const does = useFollowed() === null ? TEXT.apiserverIs : TEXT.notAsked;
  const says = isDown ? TEXT.isDown : fitting(does, width - 2 * measures.name - (isAlone ? 340 : 0));
  return (
    <Part
      id={address}
      label={`${name}, ${isDown ? TEXT.down : TEXT.running}`}
      className={classes.filter(Boolean).join(' ')}
      style={{ '--hue': hueOf('apiserver') }}
    >
      <i className={isDown ? `${card.mark} ${card.hollow}` : card.mark} />
      <b className={card.name}>{TEXT.apiserver}</b>
      {(isAlone || height >= 44) && (
        <span className={isDown ? `${styles.says} ${card.bad}` : styles.says}>
          {isAlone && !isDown && does === TEXT.apiserverIs ? (
            <Passing room={width < WITH_COUNTS ? 0 : width / 2 - 160} otherwise={says} />
          ) : (
            says
          )}
        </span>
      )}
      {isAlone && !isDown && <Counts isNarrow={width < WITH_COUNTS} />}
    </Part>
  );
});

/** The label of the message that is told stands where that passes, and so covers nothing. */
function Passing({ room, otherwise }: { readonly room: number; readonly otherwise: string | undefined }) {
  const told = useTold();
  const message = told && labelledIn(told.beat);
  const label = message && fitting([labelOf(message)], room);
  if (message === undefined || label === undefined) return otherwise;
  return (
    <span className={styles.passing} style={{ '--hue': hueOfMessage(message) }}>
      {label}
    </span>
  );
}

/** What it has written down of what the user asked for, in one line. */
function Counts({ isNarrow }: { readonly isNarrow: boolean }) {
  const session = useSession();
  const text = useMirror('now', () => countsText(session));
  if (isNarrow && session.mirror.unboundPods().length > 0) return null;
  return <span className={styles.last}>{text}</span>;
}

interface Cache {
  counted?: { readonly pods: readonly string[]; readonly waiting: readonly string[]; readonly text: string };
}

const cacheOf = perSession((): Cache => ({}));

function countsText(session: Session): string {
  const cache = cacheOf(session);
  const pods = session.mirror.keysOfKind('Pod');
  const waiting = session.mirror.unboundPods();
  if (cache.counted?.pods !== pods || cache.counted.waiting !== waiting) {
    const own = pods.filter((key) => !isSystemPodKey(key)).length;
    const without = waiting.filter((key) => session.mirror.object<Pod>(key) !== undefined).length;
    cache.counted = { pods, waiting, text: TEXT.podsWithNode(own, without) };
  }
  return cache.counted.text;
}

interface Backend {
  readonly address: string;
  readonly up: boolean;
}

/** What stands in front of several API servers, and how many of them it takes for well. */
export const LoadBalancerNode = memo(function LoadBalancerNode({ id: address }: NodeProps<FlowNode>) {
  const process = useComponent(address);
  const machine = useMachine(hostOf(address));
  const { width } = useDrawn().layout;
  const isDown = process?.running !== true || machine?.powered === false;
  const backends = (fieldsOf(process).backends ?? []) as readonly Backend[];
  const up = backends.filter((backend) => backend.up).length;
  return (
    <Part
      id={address}
      label={`${TEXT.loadBalancer}, ${isDown ? TEXT.down : `${TEXT.running}, ${TEXT.backends(up, backends.length)}`}`}
      className={`${card.card} ${styles.bar} ${isDown ? card.down : ''}`}
      style={{ '--hue': hueOf('load-balancer') }}
    >
      <i className={card.mark} />
      <b className={card.name}>{TEXT.loadBalancer}</b>
      <span className={isDown ? card.bad : undefined}>
        {isDown ? TEXT.isDown : fitting(TEXT.loadBalancerIs, width - 340)}
      </span>
      {!isDown && <span className={styles.last}>{TEXT.answer(up, backends.length)}</span>}
    </Part>
  );
});
