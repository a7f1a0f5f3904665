import { type ReactNode, useEffect, useRef } from 'react';
import { prefersReducedMotion } from '../../client/client.ts';
import { pathOf } from '../../scene/kit/geometry.ts';
import type { PipeBead } from '../../scene/kit/scene.ts';
import { beadMs, MOST_BEADS, REDRAW_AT_REST_MS } from '../../scene/kit/travel.ts';
import styles from './BeadLayer.module.css';
import { useSession } from './context.ts';

/** A scene brings several new requests at once. They set off as far apart as they were sent, but within this real time. */
const SPREAD_MS = 400;
/** Beads leave one place at least so many radii apart, so that they do not lie on each other. */
const APART = 3.5;
/** A request that is older than this in virtual time was not sent while the reader watched. */
const OLDEST_MS = 6_000;

/** At rest beads move 30 times a second, and all at once, so that the browser draws only half of its frames. */
const RESTING_STEP_MS = 1000 / 30;

/** The real time after which a bead sets off, and after which it arrives. */
interface Trip {
  readonly bead: PipeBead;
  readonly from: number;
  readonly to: number;
}

interface BeadLayerProps {
  readonly beads: readonly PipeBead[];
  /** Beads stand still when the reader pauses, until the clock moves again. */
  readonly stopsWithClock?: boolean;
}

/** Runs each bead once, when it is first in the scene. The browser moves them off the page's thread. */
export function BeadLayer({ beads, stopsWithClock = false }: BeadLayerProps): ReactNode {
  const { mirror, playback } = useSession();
  const layer = useRef<HTMLDivElement>(null);
  const seen = useRef(new Set<string>());
  const nextStarts = useRef(new Map<string, number>());
  useEffect(() => {
    const rate = Math.max(1, playback.getState().rate);
    const fresh = beads.filter(({ id, sentAt }) => !seen.current.has(id) && mirror.now - sentAt < OLDEST_MS * rate);
    if (beads.length > 0) seen.current = new Set(beads.map(({ id }) => id));
    const holder = layer.current;
    if (holder === null || prefersReducedMotion()) return;
    removeArrived(holder);
    removeStrays(holder, beads);
    const room = Math.min(MOST_BEADS - holder.childElementCount, MOST_BEADS / 2);
    const starting = room > 0 ? fresh.sort((one, other) => one.sentAt - other.sentAt).slice(-room) : [];
    const first = Math.min(...starting.map(({ sentAt }) => sentAt));
    const now = performance.now();
    const { isAtRest } = mirror;
    const spreadMs = isAtRest ? REDRAW_AT_REST_MS : SPREAD_MS;
    const starts = nextStarts.current;
    for (const [place, at] of starts) if (at < now) starts.delete(place);
    const trips: Trip[] = [];
    for (const bead of starting) {
      const place = JSON.stringify(bead.points[0]);
      const wait = (starts.get(place) ?? now) - now;
      if (wait > spreadMs) continue;
      const delay = Math.max(wait, Math.min(spreadMs, (bead.sentAt - first) / rate));
      const radii = Math.max(APART, pathOf(bead.points).length / bead.radius);
      starts.set(place, now + delay + (APART * beadMs(radii)) / radii);
      trips.push({ bead, from: inSteps(delay), to: inSteps(delay) + inSteps(beadMs(radii)) });
    }
    // Each start and end of an animation wakes the page's thread, so beads that set off together share both.
    const duration = Math.max(...trips.map(({ to }) => to));
    for (const trip of trips) run(holder, trip, duration, isAtRest);
  }, [beads, mirror, playback]);
  useEffect(() => {
    if (!stopsWithClock) return;
    const animations = (): Animation[] => layer.current?.getAnimations({ subtree: true }) ?? [];
    let pausedAt: number | undefined;
    const resume = (): void => {
      pausedAt = undefined;
      for (const animation of animations()) animation.play();
    };
    const stopPlayback = playback.subscribe(({ playing }, before) => {
      if (playing === before.playing) return;
      if (playing) return resume();
      pausedAt = mirror.now;
      for (const animation of animations()) animation.pause();
    });
    const stopFrames = mirror.subscribe('frame', () => {
      if (pausedAt !== undefined && Math.abs(mirror.now - pausedAt) > SPREAD_MS) resume();
    });
    return () => {
      stopPlayback();
      stopFrames();
    };
  }, [stopsWithClock, mirror, playback]);
  return <div ref={layer} className={styles.beads} data-beads="" />;
}

const inSteps = (ms: number): number => Math.round(ms / RESTING_STEP_MS) * RESTING_STEP_MS;

/** Such a bead is invisible, and only waits for the others that set off with it. */
function removeArrived(holder: HTMLElement): void {
  for (const bead of [...holder.children] as HTMLElement[])
    if (Number(bead.getAnimations()[0]?.currentTime) >= Number(bead.dataset.arrivesAt)) bead.remove();
}

const endOf = ({ points }: PipeBead): string => `${points.at(-1)?.x} ${points.at(-1)?.y}`;

/** A bead goes when its way does. One that newer requests have only pushed out of the scene runs on. */
function removeStrays(holder: HTMLElement, beads: readonly PipeBead[]): void {
  const ends = new Map(beads.map((bead) => [bead.id, endOf(bead)]));
  const oldest = Math.min(...beads.map(({ sentAt }) => sentAt));
  for (const bead of [...holder.children] as HTMLElement[]) {
    const { id = '', end, sentAt } = bead.dataset;
    const hasWay = ends.has(id) ? ends.get(id) === end : [...ends.values()].includes(end ?? '');
    if (Number(sentAt) >= oldest && !hasWay) bead.remove();
  }
}

function run(holder: HTMLElement, { bead: request, from, to }: Trip, duration: number, isAtRest: boolean): void {
  const { id, sentAt, points, radius, colour, isPulse } = request;
  const { lengths, length } = pathOf(points);
  if (!(length > 0)) return;
  const bead = holder.appendChild(document.createElement('div'));
  Object.assign(bead.dataset, { id, sentAt, end: endOf(request), arrivesAt: to }, isPulse && { pulse: '' });
  Object.assign(bead.style, { width: `${2 * radius}px`, height: `${2 * radius}px`, background: colour });
  const way = points.map(({ x, y }, i) => ({
    transform: `translate(${x - radius}px, ${y - radius}px)`,
    offset: Math.min(1, (from + ((to - from) * (lengths[i] ?? 0)) / length) / duration),
    opacity: 1,
  }));
  const waiting = { ...way[0], opacity: 0 };
  const arrived = { ...way.at(-1), opacity: 0 };
  // Without a place of its own, it would be in the corner whenever no frame applies.
  bead.style.transform = arrived.transform ?? '';
  const frames = [{ ...waiting, offset: 0 }, waiting, ...way, arrived, { ...arrived, offset: 1 }];
  const easing = isAtRest ? `steps(${Math.round(duration / RESTING_STEP_MS)})` : 'linear';
  const animation = bead.animate(frames, { duration, easing });
  const now = Number(document.timeline.currentTime);
  if (isAtRest) animation.startTime = now - (now % RESTING_STEP_MS);
  animation.onfinish = () => bead.remove();
}
