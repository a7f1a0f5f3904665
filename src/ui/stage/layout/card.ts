import { bottom, type Rect, rect } from '../geometry.ts';
import type { Measures } from './measures.ts';
import { AGENTS, type Agent, type CardLook, type MachineBox, type Part } from './types.ts';

/** Insides of a card: padding, height of the name's line, of a line of marks, and room between a mark and the next. */
interface Inside {
  readonly pad: number;
  readonly top: number;
  readonly name: number;
  readonly mark: number;
  readonly between: number;
}

const INSIDES: Readonly<Record<Measures['type'], Readonly<Record<CardLook, Inside>>>> = {
  large: {
    full: { pad: 16, top: 14, name: 24, mark: 18, between: 14 },
    small: { pad: 12, top: 10, name: 20, mark: 18, between: 10 },
    line: { pad: 12, top: 0, name: 36, mark: 18, between: 10 },
    tile: { pad: 0, top: 0, name: 0, mark: 0, between: 0 },
  },
  small: {
    full: { pad: 12, top: 10, name: 20, mark: 16, between: 10 },
    small: { pad: 12, top: 10, name: 18, mark: 16, between: 10 },
    line: { pad: 12, top: 0, name: 32, mark: 16, between: 10 },
    tile: { pad: 0, top: 0, name: 0, mark: 0, between: 0 },
  },
};

export const insideOf = (look: CardLook, { type }: Measures): Inside => INSIDES[type][look];

/** Widths of the marks with their words, at 12 px; a mark is 8 px and stands 6 px from its word. */
const AGENT_WIDTHS: Readonly<Record<Agent, number>> = { kubelet: 57, containerd: 76, cni: 36, 'kube-proxy': 81 };
const PROCESS_WIDTHS = { scheduler: 108, 'controller-manager': 160 } as const;

/** Below the marks this much is left for pods, or there are no marks. */
const LEAST_PODS = 30;
/** Two lines. */
const WORDS_HEIGHT = 36;
const WORDS_WIDTH = 150;
const FIGURES_HEIGHT = 34;
/** With this much room below the marks there are figures too. */
const ROOM_FOR_FIGURES = 150;

/** A node's card: name and state, then the marks of its agents, then pods, then figures; what has no room is left out. */
export function nodeCard(
  name: string,
  role: MachineBox['role'],
  card: Rect,
  look: CardLook,
  measures: Measures,
  agents = AGENTS,
): MachineBox {
  const { pad, top, name: line, mark, between } = insideOf(look, measures);
  const inner = card.width - 2 * pad;
  const head = rect(card.x, card.y, card.width, top + line);
  const under = bottom(head) + 6;
  const marks = marksIn(rect(card.x + pad, under, inner, 0), agents, widthsFor(AGENT_WIDTHS, measures), mark, between);
  const afterMarks = marks.end + 8;
  const hasMarks = look === 'full' && agents.length > 0 && bottom(card) - afterMarks >= LEAST_PODS;
  const hasWords =
    role === 'control-plane' &&
    look === 'full' &&
    inner >= WORDS_WIDTH &&
    bottom(card) - (hasMarks ? afterMarks : under) >= 80;
  const words = hasWords ? rect(card.x + pad, (hasMarks ? afterMarks : under) + 4, inner, WORDS_HEIGHT) : undefined;
  const from = words === undefined ? (hasMarks ? afterMarks : under) : bottom(words) + 8;
  const room = bottom(card) - from - (look === 'full' ? 12 : 8);
  const figures = look === 'full' && role === 'worker' && room >= ROOM_FOR_FIGURES ? FIGURES_HEIGHT : 0;
  return {
    name,
    role,
    look,
    rect: card,
    head,
    agents: hasMarks ? marks.rects : {},
    processes: [],
    words,
    pods: rect(card.x + pad, from, inner, Math.max(0, room - figures)),
    figures: figures === 0 ? undefined : rect(card.x + pad, bottom(card) - pad - FIGURES_HEIGHT, inner, FIGURES_HEIGHT),
  };
}

/** A machine of several with etcd: name and state; on a control plane also who of scheduler and controller manager leads. */
export function planeCard(name: string, card: Rect, measures: Measures, role: 'control-plane' | 'etcd'): MachineBox {
  const { pad, top, name: line, mark, between } = insideOf('full', measures);
  const head = rect(card.x, card.y, card.width, top + line);
  const room = rect(card.x + pad, bottom(head) + 4, card.width - 2 * pad, 0);
  const kinds = ['scheduler', 'controller-manager'] as const;
  const { rects } = marksIn(room, kinds, widthsFor(PROCESS_WIDTHS, measures), mark, between);
  return {
    name,
    role,
    look: 'full',
    rect: card,
    head,
    agents: {},
    processes: role === 'etcd' ? [] : kinds.map((kind): Part => ({ id: `${kind}@${name}`, rect: rects[kind] })),
    words: undefined,
    pods: rect(room.x, bottom(card), room.width, 0),
    figures: undefined,
  };
}

function widthsFor<Name extends string>(
  widths: Readonly<Record<Name, number>>,
  { type }: Measures,
): (name: Name) => number {
  return (name) => (type === 'large' ? widths[name] : Math.ceil(widths[name] * 0.93));
}

/** Marks beside each other, in a new line where the width ends. */
function marksIn<Name extends string>(
  room: Rect,
  names: readonly Name[],
  widthOf: (name: Name) => number,
  height: number,
  between: number,
): { readonly rects: Readonly<Record<Name, Rect>>; readonly end: number } {
  const rects = {} as Record<Name, Rect>;
  let { x, y } = room;
  for (const name of names) {
    const width = Math.min(widthOf(name), room.width);
    if (x > room.x && x + width > room.x + room.width) {
      x = room.x;
      y += height + 2;
    }
    rects[name] = rect(x, y, width, height);
    x += width + between;
  }
  return { rects, end: y + height };
}
