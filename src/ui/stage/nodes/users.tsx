import type { NodeProps } from '@xyflow/react';
import { memo } from 'react';
import type { UsersView } from '../../../model/cluster.ts';
import { percentNow, unansweredOf } from '../../../model/tallies.ts';
import { Button } from '../../kit/Button.tsx';
import { hueOf } from '../../kit/hues.ts';
import { useSession } from '../../session/context.ts';
import { followOne } from '../../session/followed-request.ts';
import { splitKey } from '../../session/keys.ts';
import { useMirror } from '../../session/selectors.ts';
import { letUsersIn, mainUsers } from '../../session/users.ts';
import { useDrawn } from '../context.ts';
import type { FlowNode } from '../graph.ts';
import { Part } from '../Part.tsx';
import { TEXT } from '../text.ts';
import card from './card.module.css';
import { fitting } from './fitting.ts';
import styles from './users.module.css';

/** The users of the lower edge; renders once a second, and when one of their requests fails. */
function useMainUsers(): UsersView | undefined {
  const { mirror } = useSession();
  useMirror('users', () => {
    const users = mainUsers(mirror.users);
    if (users === undefined) return '';
    const { since, isAsking, total } = users;
    return [
      mirror.epoch,
      since,
      isAsking,
      total.answered > 0,
      unansweredOf(total),
      Math.floor(mirror.now / 1_000),
    ].join();
  });
  return mainUsers(mirror.users);
}

function saysOf(users: UsersView | undefined, first: string | undefined): readonly string[] {
  if (users === undefined) return first === undefined ? TEXT.usersHaveNobody : TEXT.usersCall(splitKey(first).name);
  const { service, spec, total, isAsking } = users;
  const whom = service === undefined ? spec.to.replace('http://', '') : `${TEXT.service} ${splitKey(service).name}`;
  return !isAsking ? TEXT.usersAsked(whom) : total.sent === 0 ? TEXT.usersWait(whom) : TEXT.usersAsk(whom, spec.from);
}

/** The lower edge of the stage: requests come from here, and what became of them is told here. */
export const UsersNode = memo(function UsersNode(_: NodeProps<FlowNode>) {
  const session = useSession();
  const { structure, layout, hasHands } = useDrawn();
  const { width, measures } = layout;
  const users = useMainUsers();
  const [first] = structure.services;
  const says = saysOf(users, first);
  const hasFigures = users !== undefined && users.total.sent > 0;
  const isLow = measures.type === 'small';
  const named = Math.max(84, 38 + 7 * TEXT.users.length);
  const left = isLow && width < 720 ? named : measures.firstColumn + measures.gap + measures.name;
  const room = hasFigures
    ? left - (isLow ? named : 32)
    : width - (users === undefined && first !== undefined ? 230 : 140);
  return (
    <>
      <Part
        id="users"
        label={`${TEXT.users}: ${says[0]}`}
        className={`${card.card} ${styles.users}`}
        style={{ '--hue': hueOf('user') }}
      >
        <span className={styles.head}>
          <i className={card.mark} />
          <b className={card.name}>{TEXT.users}</b>
        </span>
        <span>{fitting(says, room)}</span>
      </Part>
      {users === undefined && first !== undefined && hasHands && (
        <Button small className={`nopan ${styles.begin}`} onClick={() => letUsersIn(session, first)}>
          {TEXT.letUsersIn}
        </Button>
      )}
      {hasFigures && (
        <div className={styles.figures} style={{ left }}>
          <Figures users={users} />
        </div>
      )}
    </>
  );
});

function Figures({ users }: { readonly users: UsersView }) {
  const session = useSession();
  const { spec, total, seconds, isAsking } = users;
  const { hasHands } = useDrawn();
  const percent = percentNow(seconds);
  const isBad = percent !== undefined && percent < 100;
  return (
    <>
      <p className={`${styles.figure} ${styles.rate}`}>
        <b>{isAsking ? (users.isScript ? rateOf(users) : (spec.perSecond ?? 1)) : 0}</b> {TEXT.aSecond}
      </p>
      <p className={styles.figure} data-bad={isBad ? '' : undefined}>
        <b>{percent === undefined ? '–' : `${percent} %`}</b> {TEXT.answered}
      </p>
      <p className={`${styles.figure} ${styles.total}`}>
        <b>{unansweredOf(total)}</b> {TEXT.failedSoFar}
      </p>
      <Minute users={users} />
      {hasHands && (
        <Button
          small
          className="nopan"
          onClick={() => void followOne(session, { isBad, users: users.name })}
          disabled={percent === undefined}
        >
          {TEXT.followOne}
        </Button>
      )}
    </>
  );
}

/** A script keeps to no rate: this is what it has sent lately. */
function rateOf({ seconds }: UsersView): number {
  const lately = seconds.slice(-11);
  const sent = lately.slice(0, -1).reduce((sum, second) => sum + second.sent, 0);
  return sent === 0
    ? (lately[0]?.sent ?? 0)
    : Number(((sent * 1_000) / (lately.at(-1)!.at - lately[0]!.at)).toPrecision(2));
}

const SECONDS = 60;

/** The last minute, second by second: what was answered below, the rest above it. */
function Minute({ users: { seconds } }: { readonly users: UsersView }) {
  const { mirror } = useSession();
  const last = Math.floor(mirror.now / 1_000);
  const most = Math.max(1, ...seconds.map(({ sent }) => sent));
  let [good, bad] = ['', ''];
  for (const second of seconds) {
    const x = SECONDS - 0.5 - (last - second.at / 1_000);
    good += `M${x} 1v${-second.answered / most}`;
    bad += `M${x} ${1 - second.answered / most}v${-unansweredOf(second) / most}`;
  }
  return (
    <div className={styles.minute}>
      <svg viewBox={`0 0 ${SECONDS} 1`} preserveAspectRatio="none" role="img" aria-label={TEXT.lastMinute}>
        <path d={`M0.15 0.5H${SECONDS}`} className={styles.none} />
        <path d={good} className={styles.good} />
        <path d={bad} className={styles.bad} />
      </svg>
      <span>{TEXT.minuteAgo}</span>
      <span>{TEXT.now}</span>
    </div>
  );
}
