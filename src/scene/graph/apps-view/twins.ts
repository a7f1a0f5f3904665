/** Workloads that nothing calls and that make the same calls stand on one tray. The first of them stands for all in the layout, and has the lines. */
import { ground, INSET } from '../../kit/drawing/boxes.ts';
import { row } from '../../kit/drawing/row.ts';
import { rect } from '../../kit/geometry.ts';
import { twinsAmong } from '../layers/twins.ts';
import type { Attachment } from './attachments.ts';
import type { Call } from './calls.ts';
import { type Fragment, moved, note } from './figure.ts';
import { pack } from './pack.ts';
import { isOpenToOutside } from './ports.ts';
import { namespaceOf, type Port, type Unit } from './units.ts';

const LEAST_TWINS = 4;
const [PAD, HEAD] = [10, 24];

export function twinsOf(
  units: readonly Unit[],
  calls: readonly Call[],
  attachments: readonly Attachment[],
  entrances: readonly (string | undefined)[],
): Unit[][] {
  const attached = new Set(attachments.flatMap(({ from, to }) => [from, to]));
  const called = new Set(calls.map(({ to }) => to));
  const isWayIn = ({ key, service }: Port): boolean => entrances.includes(key) || isOpenToOutside(service);
  const workers = units.filter(
    (unit) => unit.app && !called.has(unit) && !unit.ports.some(isWayIn) && !attached.has(unit),
  );
  return twinsAmong(
    workers,
    (unit) => {
      const own = calls.filter(({ from }) => from === unit);
      // A call that was seen has a fate of its own.
      if (own.length === 0 || own.some(({ seen, followed }) => seen ?? (unit.ports.length > 0 && followed?.tally)))
        return undefined;
      const lines = own.map(({ port, blockedBy, guess, isDoubtful }) =>
        [port.id, !blockedBy, !guess, isDoubtful].join(),
      );
      return [namespaceOf(unit), ...lines.sort()].join();
    },
    LEAST_TWINS,
  );
}

export const trayIdOf = ({ id }: Unit): string => `twins/${id}`;

export function trayOf(id: string, title: string, cards: readonly Fragment[], width: number): Fragment {
  const inner = moved(pack(cards, width - 2 * PAD, 10, 6), PAD, HEAD);
  const area = rect(0, 0, Math.max(inner.width, Math.ceil(note(title).width)) + 2 * PAD, inner.height + HEAD + PAD);
  const marks = [ground(area, 12, INSET), ...row(PAD, area.width - PAD, 14, [note(title)])];
  return { ...inner, ...area, boxes: [{ id, layer: 'frame', ...area, marks }, ...inner.boxes] };
}
