/** Messages and requests on their way, as marks. The stage paints them on its canvas, and a video in its frames. */

import type { ActiveFault, MessageView } from '../../model/cluster.ts';
import { componentOf } from '../../model/machines/address.ts';
import type { ClusterState } from '../../model/state/cluster-state.ts';
import { isCut } from '../../model/state/links.ts';
import type { Bead } from './beads.ts';
import { BAD, BRAND, mix, ON_APP, SURFACE } from './colours.ts';
import { centre, type Path, type Point, pathOf, pointAt } from './geometry.ts';
import type { Colour, Mark, Paint, Scene } from './scene.ts';
import { router } from './wires.ts';

/** With more dots than this in one step, the thick wires say enough. */
export const MOST_DOTS = 60;

/** Those of a step's messages that are drawn at a time. */
export function flyingAt(messages: readonly MessageView[], now: number): MessageView[] {
  const flying = messages.filter(({ sentAt, dueAt }) => sentAt <= now && now < dueAt);
  return flying.length > MOST_DOTS ? [] : flying;
}

/** How far a message has come. What does not get through comes no further than the cut. */
export const shareOf = (
  { from, to, sentAt, dueAt }: MessageView,
  now: number,
  faults: readonly ActiveFault[],
): number => Math.min(faults.some((fault) => isCut(fault, from, to)) ? 0.5 : 1, (now - sentAt) / (dueAt - sentAt || 1));

export const hueOfMessage = ({ failed }: MessageView): Colour => (failed ? BAD : BRAND);

/** The messages of a step as they are at the cluster's time. */
export function flightMarks(
  messages: readonly MessageView[],
  pathBetween: ReturnType<typeof pathsIn>,
  { now, faults }: Pick<ClusterState, 'now' | 'faults'>,
): Mark[] {
  return flyingAt(messages, now).flatMap((message, _, { length }) => {
    const path = pathBetween(message.from, message.to);
    return path === undefined ? [] : messageMarks(message, pointAt(path, shareOf(message, now, faults)), length);
  });
}

/** The shape says what kind of message it is, without colour. Among many it is smaller, and a heartbeat is faint. */
export function messageMarks(message: MessageView, at: Point, among: number): Mark[] {
  const { traffic, failed, periodic } = message;
  const r = among > 40 ? 3.5 : 5;
  const hue = hueOfMessage(message);
  const fill = periodic ? mix(hue, 45, 'transparent') : hue;
  const halo = periodic ? [] : [disc(at, r * 1.85, { fill: mix(hue, 20, 'transparent') })];
  if (failed) return [...halo, cross(at, r)];
  if (traffic === 'response')
    return [...halo, disc(at, r * 0.8, { fill: SURFACE, stroke: fill, strokeWidth: r * 0.45 })];
  if (traffic === 'etcd') return [...halo, { ...disc(at, r * 0.9, { fill }), radius: 0 }];
  if (traffic !== 'watch') return [...halo, disc(at, r, { fill })];
  const half = r * 1.25;
  return [
    ...halo,
    { type: 'path', d: `M${at.x} ${at.y - half}l${half} ${half}-${half} ${half}-${half}-${half}z`, fill },
  ];
}

export const beadMarks = (bead: Bead): Mark =>
  bead.isLost
    ? cross(bead, bead.radius)
    : disc(bead, bead.radius, { fill: bead.colour, stroke: ON_APP, strokeWidth: 1.3 });

const disc = ({ x, y }: Point, r: number, paint: Paint): Mark & { type: 'rect' } => ({
  type: 'rect',
  x: x - r,
  y: y - r,
  width: 2 * r,
  height: 2 * r,
  radius: r,
  ...paint,
});

const cross = ({ x, y }: Point, r: number): Mark => ({
  type: 'path',
  d: `M${x - r} ${y - r}L${x + r} ${y + r}M${x + r} ${y - r}L${x - r} ${y + r}`,
  stroke: BAD,
  strokeWidth: r * 0.6,
});

/** A scene with marks over all of it. */
export function withMarks(scene: Scene, marks: readonly Mark[]): Scene {
  const { width, height } = scene;
  return { ...scene, boxes: [...scene.boxes, { id: 'motion', layer: 'control', x: 0, y: 0, width, height, marks }] };
}

/** The path of a message: its wire, or for members of etcd a hop from one to the other. */
export function pathsIn({ wires, boxes }: Scene): (from: string, to: string) => Path | undefined {
  let route: ReturnType<typeof router> | undefined;
  const found = new Map<string, Path | undefined>();
  const find = (from: string, to: string): Path | undefined => {
    route ??= router(wires);
    const { wire, isBack } = route(from, to) ?? {};
    if (wire !== undefined) return pathOf(isBack ? wire.points.toReversed() : wire.points);
    const ends = [from, to].flatMap((address) => boxes.find(({ id }) => id === address) ?? []);
    const arePeers = from !== to && componentOf(from) === componentOf(to) && ends.length === 2;
    return arePeers ? pathOf(ends.map((box) => ({ x: centre(box).x, y: box.y }))) : undefined;
  };
  return (from, to) => {
    const id = `${from} ${to}`;
    if (!found.has(id)) found.set(id, find(from, to));
    return found.get(id);
  };
}
