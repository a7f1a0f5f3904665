/** The members of etcd: whether they have a majority, and their logs with the same index in the same column. */
import type { ClusterState } from '../../../model/state/cluster-state.ts';
import { type ComponentView, viewOf } from '../../../model/views/components.ts';
import type { EtcdLogEntry, EtcdView } from '../../../model/views/etcd.ts';
import { BAD, BAD_SURFACE, BRAND, FAINT, GOOD, INK, OUTLINE, SOFT, SURFACE, WARN } from '../../kit/colours.ts';
import { DOWN, ground, INSET } from '../../kit/drawing/boxes.ts';
import { centred, icon, optional, row } from '../../kit/drawing/row.ts';
import { type Rect, rect } from '../../kit/geometry.ts';
import type { Box, Mark } from '../../kit/scene.ts';
import { foremost, replicasOf } from '../../kit/status.ts';
import { TEXT } from '../../kit/text.ts';
import type { Context } from './context.ts';
import { MEMBER_HEIGHT } from './layout.ts';
import { LINE, type Line, linesIn, mono, sentence, small, spoken } from './lines.ts';
import { WORDS } from './text.ts';

const PAD = 8;
const MOST_ENTRIES = 10;

export interface Group {
  readonly members: readonly ComponentView[];
  /** The leader of the newest term, or else a member that runs. */
  readonly speaker: EtcdView | undefined;
  readonly voters: number;
  readonly needed: number;
  /** How many voters count towards a majority now. */
  readonly present: number;
  readonly canWrite: boolean;
  readonly summary: string;
  readonly verdict: string;
}

export function groupOf(state: ClusterState): Group {
  const members = replicasOf(state, 'etcd');
  const speaker = viewOf(foremost(members), 'etcd');
  const { voters = members.length, needed = Math.floor(voters / 2) + 1, inTouch = 0 } = speaker?.quorum ?? {};
  const isVoter = ({ host }: ComponentView): boolean =>
    speaker?.members.some((one) => one.host === host && one.voter) === true;
  const running = members.filter((member) => member.running && isVoter(member)).length;
  const group = { members, speaker, voters, needed, canWrite: false };
  const lacking = (present: number, verdict: string) => ({
    ...group,
    present,
    verdict,
    summary: TEXT.etcd.noQuorum(present, voters),
  });
  if (running < needed) return lacking(running, WORDS.etcd.tooFew(needed, voters, running));
  if (speaker?.role !== 'leader') {
    const present = Math.max(0, ...members.map((member) => votesOf(viewOf(member, 'etcd'))));
    return { ...group, present, summary: TEXT.etcd.noLeader, verdict: WORDS.etcd.noLeader(needed, voters) };
  }
  const present = Math.min(inTouch, running);
  if (present < needed) return lacking(present, WORDS.etcd.cutOff(needed, voters, present));
  const verdict = WORDS.etcd.works(needed, voters, present);
  return { ...group, present, canWrite: true, summary: TEXT.etcd.quorum(present, voters), verdict };
}

const votesOf = (view: EtcdView | undefined): number =>
  Object.values(view?.election?.votes ?? {}).filter(Boolean).length;

export function groupBoxes(context: Context, group: Group, room: Rect): Box[] {
  const views = group.members.flatMap((member) => viewOf(member, 'etcd') ?? []);
  const last = Math.max(1, ...views.map(({ lastIndex = 0 }) => lastIndex));
  const cell = Math.max(30, mono(`${last}`).width + 8);
  const count = Math.min(MOST_ENTRIES, last, Math.floor((room.width - 2 * PAD) / cell));
  const indexes = Array.from({ length: count }, (_, i) => last - count + 1 + i);
  const followed = followedEntry(context, group, indexes);
  const verdict = verdictBox(group, room);
  const top = verdict.y + verdict.height + 4;
  const ruler: Box = {
    id: 'raft/indexes',
    layer: 'item',
    ...room,
    y: top,
    height: LINE,
    tooltip: WORDS.etcd.index,
    marks: indexes.flatMap((index, i) => {
      const style = index === followed?.index ? { colour: BRAND, isBold: true } : { colour: FAINT };
      return centred(PAD + i * cell - 2, PAD + (i + 1) * cell - 2, LINE / 2, [mono(`${index}`, style)]);
    }),
  };
  const members = group.members.map((member, i) => {
    const area = { ...room, y: top + LINE + i * MEMBER_HEIGHT, height: MEMBER_HEIGHT - 3 };
    return memberBox(member, group, area, indexes, cell);
  });
  const y = top + LINE + members.length * MEMBER_HEIGHT;
  const lines = [...entryLines(group, views, followed), ...sentence(WORDS.etcd.legend, room.width - 8)];
  const foot = { ...room, y, height: Math.min(lines.length * LINE, room.y + room.height - y) };
  const marks = linesIn(rect(4, 0, room.width - 8, foot.height), lines);
  return [
    verdict,
    ruler,
    ...members,
    ...(foot.height >= LINE ? [{ id: 'raft/entry', layer: 'item', ...foot, marks } as const] : []),
  ];
}

/** The entry of the request that the API server shows, while it is in sight, or else the newest. */
function followedEntry(
  { request }: Context,
  { speaker, canWrite }: Group,
  indexes: readonly number[],
): EtcdLogEntry | undefined {
  const shown = speaker?.log.filter(({ index }) => indexes.includes(index)) ?? [];
  if (!canWrite) return shown.at(-1);
  return shown.findLast(({ label }) => label.endsWith(` ${request?.record?.write?.key}`)) ?? shown.at(-1);
}

function entryLines({ voters, needed }: Group, views: readonly EtcdView[], entry: EtcdLogEntry | undefined): Line[] {
  if (entry === undefined) return [];
  const { index, term, label, acks } = entry;
  const holders = views.filter(
    ({ role, log }) => role !== 'learner' && log.some((one) => one.index === index && one.term === term),
  );
  const count = acks ?? holders.length;
  // Members that are down may have it too.
  const stored =
    isCommitted(entry) && count < needed ? WORDS.etcd.committed : WORDS.etcd.stored(count, voters, isCommitted(entry));
  return [
    { left: [small(WORDS.etcd.entry(index), { colour: BRAND, isBold: true }), small(stored, { colour: INK })] },
    { left: [mono(label.replace('/registry/', ''), { colour: SOFT, isName: true })] },
  ];
}

const isCommitted = ({ state }: EtcdLogEntry): boolean => state === 'committed' || state === 'applied';

/** One pip for each voter, a bracket under as many as a majority is, and the same in words. */
function verdictBox({ voters, needed, present, canWrite, verdict }: Group, room: Rect): Box {
  const width = room.width - 2 * PAD;
  const lines = sentence(verdict, width, { colour: canWrite ? SOFT : BAD, isBold: !canWrite });
  const area = { ...room, height: 36 + lines.length * 16 };
  const step = 20;
  const pips = Array.from({ length: voters }, (_, i): Mark => {
    const paint = i < present ? { fill: GOOD } : { fill: SURFACE, stroke: canWrite ? FAINT : BAD, isDashed: true };
    return { type: 'rect', ...rect(PAD + 4 + i * step, 10, 14, 14), radius: 7, ...paint };
  });
  const marks: Mark[] = [
    ground(area, 8, canWrite ? INSET : { fill: BAD_SURFACE, stroke: BAD }),
    { type: 'rect', ...rect(PAD, 6, needed * step + 1, 22), radius: 11, stroke: INK, strokeWidth: 1.5 },
    ...pips,
    ...row(PAD + voters * step + 8, area.width - PAD, 17, [
      small(`${WORDS.etcd.majority}: ${needed}`, { colour: INK, isBold: true }),
    ]),
    ...linesIn(rect(PAD, 32, width, lines.length * 16), lines, 16),
  ];
  return { id: 'raft/quorum', layer: 'item', ...area, marks, label: verdict };
}

function memberBox(member: ComponentView, group: Group, area: Rect, indexes: readonly number[], cell: number): Box {
  const { address, host } = member;
  const view = viewOf(member, 'etcd');
  const isRemoved = group.speaker?.members.every((one) => one.host !== host) === true && view === undefined;
  const role = view ? TEXT.replica[view.role] : isRemoved ? TEXT.replica.removed : TEXT.down;
  const leads = view?.role === 'leader';
  const colour = !view ? BAD : leads ? INK : view.election ? WARN : SOFT;
  const ballot = view?.election
    ? WORDS.etcd.votes(votesOf(view), group.needed)
    : view?.vote && !view.leader && WORDS.etcd.votedFor(view.vote);
  const term = view && TEXT.etcd.term(view.term);
  const state = [
    !view && icon('cross', BAD, 12),
    optional(view?.election ? 2 : 1, small(role, { colour, isBold: colour !== SOFT })),
    ballot && optional(view?.election ? 1 : 4, small(ballot, { colour })),
    term && optional(3, small(term)),
  ];
  const entries = view?.log.filter(({ index }) => indexes.includes(index)) ?? [];
  const cells = entries.flatMap((entry): Mark[] => {
    const x = PAD + indexes.indexOf(entry.index) * cell;
    const paint = isCommitted(entry) ? { fill: OUTLINE } : { fill: SURFACE, stroke: WARN, isDashed: true };
    const digit = mono(`${entry.term}`, { colour: isCommitted(entry) ? INK : WARN, isBold: true });
    return [
      { type: 'rect', ...rect(x, 21, cell - 4, 16), radius: 4, ...paint },
      ...centred(x, x + cell - 4, 29, [digit]),
    ];
  });
  const end = view ? WORDS.etcd.endsAt(view.lastIndex ?? 0) : WORDS.etcd.isDown;
  const marks = [
    ground(area, 8, !view ? DOWN : leads ? { fill: SURFACE, stroke: INK, strokeWidth: 1.5 } : INSET),
    ...row(PAD, area.width - PAD, 11, [small(host, { colour: INK, isBold: true, isName: true })], state),
    ...(entries.length > 0 ? cells : row(PAD, area.width - PAD, 29, [small(end)])),
  ];
  const said = spoken(TEXT.on(TEXT.etcd.member, host), [role, term, ballot, end]);
  return { id: address, layer: 'item', ...area, marks, ...said, selects: { type: 'component', address } };
}
