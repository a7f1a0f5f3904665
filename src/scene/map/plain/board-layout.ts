import { bottom, centre, inset, type Rect, rect, right } from '../../kit/geometry.ts';
import { around, shifted } from '../../kit/sheet/marks.ts';
import type { Part } from '../contents/parts.ts';
import { GAP } from '../measures.ts';
import type { PlaneLayout } from '../plane-layout.ts';
import type { Trail } from './cards.ts';

const BOARD_HEAD = 60;
const TITLE_HEIGHT = 28;

/** The API server is a board, and each other part stands beside the card that it usually writes. */
export function boardLayoutOf(
  parts: readonly Part[],
  { cards, slots, isOfOutage }: Trail,
  room: Rect,
  isBeside: boolean,
): PlaneLayout {
  // Below the nodes height is short, and only a complete control plane has its title.
  const forTitle = isBeside || parts.some(({ id }) => id === 'etcd') ? TITLE_HEIGHT + 14 : 6;
  const board = rect(
    room.x + GAP,
    room.y + (isBeside ? TITLE_HEIGHT : 0) + 6,
    parts.length > 1 ? 0.47 * room.width : room.width - 2 * GAP,
    room.height - forTitle,
  );
  const pitch =
    (board.height - BOARD_HEAD - 2) / (parts.length === 1 && !cards[0]?.entry ? Math.max(3, cards.length) : slots);
  const slotAt = (i: number): Rect =>
    rect(
      board.x + 6,
      board.y + (isBeside ? GAP : BOARD_HEAD) + i * pitch,
      board.width - 12,
      pitch - (isBeside ? 8 : 4),
    );
  const isBare = cards.every(({ words }) => words === '');
  // Small cards have no places that the parts would have to match.
  const isSpread = isBare && cards.length > 0 && parts.length <= 4 && parts[0]?.id !== 'kubectl';
  const isLong = isOfOutage && slots === 5 && !isSpread;
  const places: Readonly<Record<string, number>> = {
    kubectl: 0,
    'controller-manager': isSpread ? 0 : 1,
    scheduler: isLong ? 3 : 2,
    'cloud-controller-manager': isLong ? 2 : 3,
    etcd: slots - 1,
  };
  // Beside the nodes, the board has its name at its foot, where their wires and that of etcd arrive.
  const foot = { ...board, y: bottom(board) - BOARD_HEAD + 2, height: BOARD_HEAD - 2 };
  const x = right(board) + 0.11 * room.width;
  const spokes = parts.flatMap((part) => {
    const place = places[part.id];
    if (place === undefined) return [];
    const slot = isBeside && !isSpread && part.id === 'etcd' ? foot : slotAt(place);
    const hasNeighbour = parts.some(({ id }) => Math.abs((places[id] ?? place) - place) === 1);
    const area = inset(
      { ...slot, x, width: right(room) - GAP - x },
      0,
      Math.max(hasNeighbour || part.id === 'kubectl' ? 0 : -7, (slot.height - 84) / 2),
    );
    return {
      ...part,
      area:
        part.id === 'kubectl'
          ? { ...area, y: area.y + (isBeside ? 12 : 0), height: area.height - (isBeside ? 16 : 4) }
          : area,
    };
  });
  const smallSlotAt = (i: number): Rect =>
    around(shifted(centre(board), 62 * (i < 3 ? i - 1 : i - 3.5), i < 3 ? -100 : 100), 50, 56);
  const corner = slotAt(1).y - 5;
  return {
    frame: room,
    // The reader stands outside the control plane.
    grounds: parts.some(({ id }) => id === 'kubectl')
      ? [
          { ...room, width: board.width + 2 * GAP },
          { ...room, y: corner, height: bottom(room) - corner },
        ]
      : [room],
    title: { ...board, y: isBeside ? room.y + 3 : bottom(board) + 7, height: TITLE_HEIGHT },
    machines: [],
    spokes,
    apiserver: {
      ...(parts.find(({ id }) => id === 'apiserver') as Part),
      area: board,
      nameArea: isBare ? board : isBeside ? foot : { ...foot, y: board.y },
    },
    outside: [],
    cards: cards.map((card, i) => ({ ...card, area: isBare ? smallSlotAt(i) : slotAt(i) })),
  };
}
