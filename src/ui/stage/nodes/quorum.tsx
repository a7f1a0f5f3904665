import type { NodeProps } from '@xyflow/react';
import { memo } from 'react';
import { hueOf } from '../../kit/hues.ts';
import { Icon } from '../../kit/icons.tsx';
import { useSession } from '../../session/context.ts';
import { hostOf } from '../../session/keys.ts';
import type { Mirror } from '../../session/mirror.ts';
import { fieldsOf, isLeading, number, useProcess } from '../../session/processes.ts';
import { useComponent, useMirror } from '../../session/selectors.ts';
import { useDrawn } from '../context.ts';
import { right } from '../geometry.ts';
import type { FlowNode } from '../graph.ts';
import type { Part as PartBox } from '../layout/types.ts';
import { Part } from '../Part.tsx';
import { TEXT } from '../text.ts';
import { fitting } from './fitting.ts';
import styles from './quorum.module.css';

/** What etcd's view says of its quorum. */
interface Quorum {
  readonly voters: number;
  readonly needed: number;
  readonly inTouch: number;
}

/** From this height on, figures and roles are large. */
const ROOMY = 72;
/** From this one on there is room for a word below them. */
const TWO_LINES = 44;

/** The band through all machines with a member of etcd: its head counts those that agree. */
export const QuorumNode = memo(function QuorumNode(_: NodeProps<FlowNode>) {
  const { mirror } = useSession();
  const { cards, members, measures } = useDrawn().layout;
  const leader = useProcess('etcd');
  const lastUp = useMirror('any-machine', () => lastRunning(mirror, members));
  const band = cards.quorum;
  // React Flow still shows this node for one render after the layout has lost it.
  if (band === undefined) return null;
  const { voters, needed, inTouch } = (fieldsOf(leader).quorum as Quorum | undefined) ?? {
    voters: members.length,
    needed: Math.floor(members.length / 2) + 1,
    inTouch: 0,
  };
  const agrees = isLeading(leader) && inTouch >= needed;
  const end = members.find(({ id }) => id === lastUp)?.rect ?? members.at(-1)?.rect;
  const headWidth = (members[0]?.rect.x ?? 0) - band.x - measures.gap;
  const count = TEXT.ofMembers(inTouch, voters);
  const verdicts = agrees ? TEXT.isQuorum : [TEXT.noQuorum(needed)];
  const hasHead = headWidth > 110;
  return (
    <div
      className={agrees ? styles.band : `${styles.band} ${styles.broken}`}
      style={{ '--hue': hueOf('etcd'), width: end === undefined ? '100%' : right(end) - band.x }}
    >
      {hasHead && (
        <span className={band.height >= ROOMY ? `${styles.head} ${styles.roomy}` : styles.head}>
          <b>{band.height < TWO_LINES ? fitting([ofEtcd(count), count], headWidth - 3 * measures.name) : count}</b>
          {band.height >= TWO_LINES && fitting([...verdicts.map(ofEtcd), ...verdicts], headWidth - 2 * measures.name)}
        </span>
      )}
    </div>
  );
});

const ofEtcd = (words: string): string => `${TEXT.etcd}: ${words}`;

function lastRunning(mirror: Mirror, members: readonly PartBox[]): string | undefined {
  return members.findLast(({ id }) => mirror.component(id)?.running === true)?.id;
}

/** One member of several: whether it has what was written last, and whether it leads. */
export const MemberNode = memo(function MemberNode({ id: address }: NodeProps<FlowNode>) {
  const { members } = useDrawn().layout;
  const process = useComponent(address);
  const leader = useProcess('etcd');
  const view = fieldsOf(process);
  const isDown = process?.running !== true;
  const leads = isLeading(process);
  const role = typeof view.role === 'string' ? view.role : '';
  const term = number(view.term);
  const down = useIsRemoved(hostOf(address)) ? TEXT.removed : TEXT.down;
  const hasAll = !isDown && (number(view.lastIndex) ?? 0) >= (number(fieldsOf(leader).commit) ?? 0);
  const { width = 0, height = 0 } = members.find(({ id }) => id === address)?.rect ?? {};
  const isRoomy = height >= ROOMY;
  const word = isDown ? (down === TEXT.removed ? TEXT.removed : TEXT.lost) : (TEXT.roles[role] ?? role);
  const says = isDown ? TEXT.memberLost : hasAll ? TEXT.memberHas : TEXT.memberBehind;
  const classes = [styles.member, isRoomy && styles.roomy, !leads && styles.follows, isDown && styles.lost];
  return (
    <Part
      id={address}
      label={`${TEXT.on(TEXT.etcdMember, hostOf(address))}, ${isDown ? down : role}${term === undefined ? '' : `, ${TEXT.term(term)}`}`}
      className={classes.filter(Boolean).join(' ')}
      style={{ '--hue': hueOf('etcd'), paddingLeft: isRoomy ? 6 : 10 }}
    >
      <i className={hasAll || isDown ? styles.has : `${styles.has} ${styles.behind}`}>
        {hasAll && <Icon name="check" size={isRoomy ? 16 : 12} />}
      </i>
      <span className={styles.words}>
        <b>{word}</b>
        {height >= TWO_LINES && <span>{fitting(says, width - 52)}</span>}
      </span>
    </Part>
  );
});

/** Whether those who lead the group do not count a host's member among themselves. */
function useIsRemoved(host: string): boolean {
  const leader = useProcess('etcd');
  const members = fieldsOf(leader).members as readonly { readonly host: string }[] | undefined;
  return isLeading(leader) && members !== undefined && !members.some((member) => member.host === host);
}
