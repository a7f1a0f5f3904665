import { useReactFlow } from '@xyflow/react';
import { type FocusEvent, type KeyboardEvent, type MouseEvent, useMemo } from 'react';
import type { Pod } from '../../model/api/generated/types.ts';
import { TEXT as FAULTS } from '../kit/fault-text.ts';
import { useSession } from '../session/context.ts';
import { linkOf, sideOfPart, spokenSide } from '../session/fault-sides.ts';
import { componentOf } from '../session/keys.ts';
import type { Mirror } from '../session/mirror.ts';
import { drawingStore, press, type Side } from '../session/partition-drawing.ts';
import { shownOf } from '../session/processes.ts';
import type { Session } from '../session/session.ts';
import { type LineTo, type Selection, select } from '../session/view.ts';
import { focusStore } from './focus.ts';
import { centre, type Rect } from './geometry.ts';
import { wireAt } from './hands/wires.ts';
import type { Layout, Part } from './layout/types.ts';
import { partsOf, selectionOf } from './parts.ts';
import { seatsOf } from './seats.ts';
import { slotRect } from './slots.ts';
import { waitingPlaces } from './waiting.ts';
import { type Direction, neighbour } from './walk.ts';
import { wishPlaces } from './wishes/places.ts';

const ARROWS = new Set(['ArrowUp', 'ArrowDown', 'ArrowLeft', 'ArrowRight']);

interface PartEvents {
  onClick(event: MouseEvent): void;
  onContextMenu(event: MouseEvent): void;
  onKeyDown(event: KeyboardEvent): void;
  onFocus(event: FocusEvent): void;
}

/** One listener each for clicks, keys and context menus of all parts. */
export function usePartEvents(layout: Layout): PartEvents {
  const session = useSession();
  const flow = useReactFlow();
  return useMemo(() => {
    const fixed = partsOf(layout);
    const allParts = (): readonly Part[] => [
      ...fixed,
      ...podParts(session, layout),
      ...wishPlaces(session.mirror, layout).places,
    ];

    const show = (element: Element, rect: Rect): void => {
      const { x, y } = flow.flowToScreenPosition(centre(rect));
      const stage = element.getBoundingClientRect();
      const isVisible = x > stage.left + 20 && x < stage.right - 20 && y > stage.top + 20 && y < stage.bottom - 20;
      if (!isVisible) void flow.setCenter(centre(rect).x, centre(rect).y, { zoom: flow.getZoom(), duration: 0 });
    };

    return {
      onClick: (event) => {
        const part = partAt(event.target);
        if (part === undefined) return;
        if (putOnSide(session, part)) return;
        const selection = selectionFor(session.mirror, part);
        if (selection !== undefined) select(session, selection);
      },
      onContextMenu: (event) => {
        const part = partAt(event.target);
        const target = part === undefined ? undefined : selectionFor(session.mirror, part);
        const place = { x: event.clientX, y: event.clientY };
        const link =
          target === undefined
            ? wireAt(session.mirror, layout, flow.screenToFlowPosition(place), flow.getZoom())?.link
            : undefined;
        if (target === undefined && link === undefined) return;
        event.preventDefault();
        const lines = part === undefined ? [] : linesTo(session.mirror, layout, part);
        session.view.setState({ contextMenu: { target: target ?? null, ...(link && { link }), lines, ...place } });
      },
      onKeyDown: (event) => {
        if (drawByKey(session, event) || (event.key === 'b' && openFaultMenu(session, event, layout))) return;
        if (!ARROWS.has(event.key) || event.altKey || event.ctrlKey || event.metaKey) return;
        // Elsewhere on the stage, as on the sentence's own buttons, they go from beat to beat.
        if (partAt(event.target) === undefined) return;
        const parts = allParts();
        const next = neighbour(parts, focusStore(session).getState().part, event.key as Direction);
        event.preventDefault();
        if (next === undefined) return;
        focusStore(session).setState({ part: next });
        const part = parts.find(({ id }) => id === next);
        if (part !== undefined) show(event.currentTarget, part.rect);
        event.currentTarget
          .querySelector<HTMLElement>(`[data-part="${CSS.escape(next)}"]`)
          ?.focus({ preventScroll: true });
      },
      onFocus: (event) => {
        const part = partAt(event.target);
        if (part !== undefined && part !== focusStore(session).getState().part) focusStore(session).setState({ part });
      },
    };
  }, [session, layout, flow]);
}

/** While a cut is drawn, what is pressed goes to one of its sides; false when none is drawn. */
function putOnSide(session: Session, part: string, side: Side = drawingStore(session).getState().side): boolean {
  const { form } = drawingStore(session).getState();
  if (form === undefined) return false;
  const node = part.startsWith('Pod/') ? session.mirror.object<Pod>(part)?.spec?.nodeName : undefined;
  const names = sideOfPart(node === undefined ? part : `node/${node}`, session.mirror.addresses());
  if (names.length === 0) {
    drawingStore(session).setState({ said: FAULTS.noWires });
    return true;
  }
  const pressed = press(form, names, side);
  const name = spokenSide(names).join(', ');
  const said = pressed[side].length > form[side].length ? FAULTS.wasPut(name, side) : FAULTS.wasTakenOff(name);
  drawingStore(session).setState({ form: pressed, side, said });
  return true;
}

/** A and B put the part that has the focus on that side. */
function drawByKey(session: Session, event: KeyboardEvent): boolean {
  const side = event.key.toLowerCase();
  if ((side !== 'a' && side !== 'b') || event.altKey || event.ctrlKey || event.metaKey) return false;
  const part = event.target instanceof HTMLElement ? event.target.dataset.part : undefined;
  if (part === undefined || !putOnSide(session, part, side)) return false;
  event.preventDefault();
  return true;
}

/** What can be broken about the part that has the focus, in a menu beside it; false when there is none. */
function openFaultMenu(session: Session, event: KeyboardEvent, layout: Layout): boolean {
  if (event.altKey || event.ctrlKey || event.metaKey || !(event.target instanceof HTMLElement)) return false;
  const { part } = event.target.dataset;
  const target = part === undefined ? undefined : selectionFor(session.mirror, part);
  if (target === undefined) return false;
  event.preventDefault();
  const { left, bottom } = event.target.getBoundingClientRect();
  const lines = linesTo(session.mirror, layout, part ?? '');
  session.view.setState({ contextMenu: { target, lines, onlyFaults: true, x: left, y: bottom } });
  return true;
}

/** With more lines than these a part is a hub: each of them is in the menu of its other end. */
const MOST_LINES = 8;

/** Lines that end at a part; so they can be broken by keyboard too. */
function linesTo(mirror: Mirror, { edges }: Layout, part: string): readonly LineTo[] {
  const lines: LineTo[] = [];
  for (const edge of edges) {
    if (edge.from !== part && edge.to !== part) continue;
    const link = linkOf(edge, mirror.addresses());
    if (link === undefined) continue;
    lines.push({ name: spokenSide(edge.from === part ? link.to : link.from).join(', '), link });
    if (lines.length > MOST_LINES) return [];
  }
  return lines;
}

/** The part under the pointer; the empty room on a node's card belongs to the node. */
function partAt(target: EventTarget): string | undefined {
  if (!(target instanceof Element)) return undefined;
  const part = target.closest<HTMLElement>('[data-part]')?.dataset.part;
  // A key on a card does something of its own.
  if (part === undefined && target.closest('button') !== null) return undefined;
  return part ?? target.closest<HTMLElement>('.react-flow__node')?.dataset.id;
}

function selectionFor(mirror: Mirror, part: string): Selection | undefined {
  const name = part.startsWith('node/') ? part.slice('node/'.length) : undefined;
  // A machine that only etcd runs on is no Node of the cluster.
  const role: string | undefined = name === undefined ? undefined : mirror.machine(name)?.role;
  if (name !== undefined && role === 'etcd') return { type: 'machine', name };
  return selectionOf(part, (component) => addressOf(mirror, component));
}

/** The process that a shared card shows, running or not. */
function addressOf(mirror: Mirror, component: string): string | undefined {
  const addresses = mirror.addresses().filter((address) => componentOf(address) === component);
  return shownOf(mirror, addresses)?.address ?? addresses[0];
}

/** Pods that are drawn as things of their own, where they are now. */
function podParts(session: Session, layout: Layout): Part[] {
  const { machines, measures } = layout;
  const waiting = waitingPlaces(layout, session.mirror.unboundPods()).places;
  const seated = machines.flatMap((box) => {
    const { area, slots, grid } = seatsOf(session, box, measures);
    if (grid.mode === 'dots' || grid.mode === 'density') return [];
    return slots.flatMap((key, slot) => (key === undefined ? [] : [{ id: key, rect: slotRect(area, grid, slot) }]));
  });
  return [...waiting, ...seated];
}
