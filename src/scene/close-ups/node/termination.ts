/** The end of a pod as a timeline: what has happened, in its order, and what is still to come. */
import type { ContainerTermination, Termination } from '../../../model/protocol/node-details.ts';
import { endpointsOf } from '../../../model/traffic/requests.ts';
import { viewOf } from '../../../model/views/components.ts';
import { FAINT, INK, LINE, OUTLINE, SOFT, SURFACE, WARN } from '../../kit/colours.ts';
import { row, title } from '../../kit/drawing/row.ts';
import { rect } from '../../kit/geometry.ts';
import { secondsText, TEXT, timeLeftText } from '../../kit/node-text.ts';
import type { NodeContext } from './context.ts';
import { bar, type Card, CardWriter, LINE_HEIGHT, note, type Slot } from './sheet.ts';

const WORDS = TEXT.termination;
const SAME_MOMENT_MS = 25;
const KILLED = 137;
const TIME_WIDTH = 40;
const DOT = 9;
const LEFT_WIDTH = 70;

interface Moment {
  /** Absent when it is not known. */
  readonly at?: number;
  readonly says: string;
  readonly isPast: boolean;
}

/** `service`: the `namespace/name` of the Service that is open in the packet filter. */
export function terminationCard(
  context: NodeContext,
  termination: Termination,
  service: string | undefined,
  slot: Slot,
): Card {
  const { beganAt, deadline, containers } = termination;
  const { now } = context.state;
  const sheet = new CardWriter(slot, 10);
  const ends = containers.flatMap(({ exit }) => exit?.at ?? []);
  const isOver = ends.length === containers.length;
  const elapsed = (isOver ? Math.max(...ends) : now) - beganAt;
  const left = !isOver && WORDS.left(timeLeftText(Math.max(0, deadline - now)));
  const heading = title(WORDS.title, 13);
  const length = sheet.width - heading.width - LEFT_WIDTH - 16;
  sheet.line([heading, bar(length, elapsed / (deadline - beganAt), isOver ? SOFT : WARN)], [left && note(left, INK)]);
  const all = [
    { at: beganAt, says: WORDS.begins(secondsText(deadline - beganAt)), isPast: true },
    ...endpointMoments(context, service, termination.ip),
    ...containerMoments(termination, isOver),
  ];
  const timeOf = ({ at = beganAt }: Moment): number => at;
  const past = all.filter(({ isPast }) => isPast).sort((one, other) => timeOf(one) - timeOf(other));
  const moments = [...past, ...all.filter(({ isPast }) => !isPast)];
  const x = sheet.left + TIME_WIDTH + 8;
  const d = `M${x + DOT / 2} ${sheet.y + LINE_HEIGHT / 2}v${(moments.length - 1) * LINE_HEIGHT}`;
  sheet.marks.push({ type: 'path', d, stroke: OUTLINE });
  for (const { at, says, isPast } of moments) {
    const y = sheet.take();
    const time = at !== undefined && note(secondsText(Math.max(0, at - beganAt)), SOFT);
    sheet.marks.push(
      ...row(sheet.left, sheet.left + TIME_WIDTH, y, [], [time]),
      { type: 'rect', ...rect(x, y - DOT / 2, DOT, DOT), radius: DOT / 2, fill: isPast ? SOFT : SURFACE, stroke: SOFT },
      ...row(x + DOT + 8, sheet.right, y, [note(says, isPast ? INK : FAINT)]),
    );
  }
  const label = [WORDS.title, ...past.map(({ says }) => says), left].filter(Boolean).join('. ');
  return sheet.finish({ id: 'termination', layer: 'item', label }, { fill: SURFACE, stroke: LINE });
}

/** The endpoint leaves this node's rules by way of the API server, at the same time as the kubelet does its part. */
function endpointMoments({ state, node, open }: NodeContext, service: string | undefined, ip: string): Moment[] {
  const nameOf = (key: string): string => key.slice(key.indexOf('/') + 1);
  const removal = open?.details?.leftRules;
  if (removal !== undefined) return [{ at: removal.at, says: WORDS.removed(nameOf(removal.service)), isPast: true }];
  if (service === undefined || !endpointsOf(state, `Service/${service}`).some(({ pod }) => pod === open?.key))
    return [];
  const stays = viewOf(state.component(`machine@${node}`), 'machine')?.endpoints?.[service]?.includes(ip) === true;
  return [{ says: (stays ? WORDS.stays : WORDS.removed)(nameOf(service)), isPast: !stays }];
}

function containerMoments({ beganAt, deadline, containers }: Termination, isOver: boolean): Moment[] {
  const wasKilled = ({ exit, signal }: ContainerTermination): boolean =>
    exit?.code === KILLED && signal !== undefined && exit.at >= signal.killAt;
  const killAt = Math.max(deadline, ...containers.flatMap(({ signal }) => signal?.killAt ?? []));
  const lastly = isOver
    ? { says: WORDS.noKill, isPast: false }
    : { at: killAt, says: WORDS.killIfNeeded, isPast: false };
  return [
    ...together(containers, ({ hasPreStop }) => hasPreStop && { at: beganAt, words: WORDS.preStop }),
    ...together(containers, ({ signal, exit }) => (signal || !exit) && { at: signal?.at, words: WORDS.term }),
    ...together(containers, (one) => {
      const { exit } = one;
      return exit && { at: exit.at, words: wasKilled(one) ? WORDS.kill : (names) => WORDS.exited(names, exit.code) };
    }),
    ...(isOver && containers.some(wasKilled) ? [] : [lastly]),
  ];
}

interface Event {
  /** Absent while it is still to come. */
  readonly at: number | undefined;
  words(containers: string): string;
}

/** One moment for all the containers to which the same happens at about the same time. */
function together(
  containers: readonly ContainerTermination[],
  eventOf: (container: ContainerTermination) => Event | false | undefined,
): Moment[] {
  const groups = new Map<string, { readonly event: Event; readonly names: string[] }>();
  for (const container of containers) {
    const event = eventOf(container);
    if (!event) continue;
    const key = `${event.at && Math.round(event.at / SAME_MOMENT_MS)} ${event.words('')}`;
    groups.set(key, { event, names: [...(groups.get(key)?.names ?? []), container.name] });
  }
  return [...groups.values()].map(({ event: { at, words }, names }) => ({
    at,
    says: words(names.length > 2 ? WORDS.containers(names.length) : names.join(', ')),
    isPast: at !== undefined,
  }));
}
