/** Which part of the scene is shown. */
import { useReactFlow, useStoreApi, type Viewport } from '@xyflow/react';
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { prefersReducedMotion } from '../../client/client.ts';
import { bottom, clamp, type Rect, right } from '../../scene/kit/geometry.ts';
import type { Scene } from '../../scene/kit/scene.ts';
import { useSession } from '../session/context.ts';
import { zoomOf } from './zoom.ts';

const GLIDE_MS = 300;
const MARGIN = 12;

export interface Camera {
  onMove(event: unknown, viewport: Viewport): void;
  /** Pans as little as it takes to bring an area into sight. A pinned one is in sight at any height. */
  reveal(area: Rect, isPinned?: boolean): void;
}

/** Shows the scene as it was laid out, and follows the story in a stage that is too small, until the reader moves it. */
export function useCamera(scene: Scene, scale: number): Camera {
  const session = useSession();
  const flow = useReactFlow();
  const stage = useStoreApi();
  const wanted = useStore(session.camera, (state) => state.wanted);
  const isMoved = useStore(session.camera, (state) => state.shown !== undefined);
  const { width, height } = scene;
  const pinned = scene.boxes.filter(({ isPinned }) => isPinned);
  const pinnedTop = Math.min(height, ...pinned.map(({ y }) => y));
  const pinnedEnd = Math.max(pinnedTop, ...pinned.map(bottom));
  const active = scene.boxes.filter(({ isActive, isPinned }) => isActive && !isPinned);
  const [top, end] =
    active.length === 0 ? [0, 0] : [Math.min(...active.map(({ y }) => y)), Math.max(...active.map(bottom))];
  const left = active.length === 0 ? 0 : Math.min(...active.map(({ x }) => x));
  const far = active.length === 0 ? 0 : Math.max(...active.map(right));
  useEffect(() => {
    if (wanted !== undefined)
      return void flow.setCenter(wanted.x * width, wanted.y * height, { zoom: wanted.zoom * scale });
    if (isMoved) return;
    const { width: wide, height: high, transform } = stage.getState();
    const x = offsetFor(0, left, far, scale, wide, width);
    const y = offsetDown(0, [top, end], [pinnedTop, pinnedEnd], scale, high, height);
    if (x === transform[0] && y === transform[1] && scale === transform[2]) return;
    void flow.setViewport(
      { x, y, zoom: scale },
      { duration: prefersReducedMotion() || scale !== transform[2] ? 0 : GLIDE_MS, interpolate: 'linear' },
    );
  }, [flow, stage, wanted, isMoved, scale, width, height, left, far, top, end, pinnedTop, pinnedEnd]);
  useEffect(() => {
    Object.assign(zoomOf(session), { zoomIn: flow.zoomIn, zoomOut: flow.zoomOut });
  }, [session, flow]);
  const remember = ({ x, y, zoom }: Viewport): void => {
    const { width: wide, height: high } = stage.getState();
    const hasMoved = Math.abs(x) > 3 || Math.abs(y) > 3 || Math.abs(zoom / scale - 1) > 0.01;
    const middle = { x: (wide / 2 - x) / zoom / width, y: (high / 2 - y) / zoom / height };
    session.camera.setState({ shown: hasMoved ? { ...middle, zoom: zoom / scale } : undefined }, true);
  };
  return {
    // Following the story is no move of the reader's. It has no event, and does not zoom.
    onMove: (event, viewport) => {
      if (event !== null || (wanted === undefined && Math.abs(viewport.zoom / scale - 1) > 0.01)) remember(viewport);
    },
    reveal(area, isPinned) {
      const {
        width: wide,
        height: high,
        transform: [x, y, zoom],
      } = stage.getState();
      const to = {
        x: offsetFor(x, area.x, right(area), zoom, wide, width),
        y: isPinned ? y : offsetDown(y, [area.y, bottom(area)], [pinnedTop, pinnedEnd], zoom, high, height),
        zoom,
      };
      if (to.x === x && to.y === y) return;
      void flow.setViewport(to);
      remember(to);
    },
  };
}

type Stretch = readonly [from: number, to: number];

/** Pinned boxes cover the foot of the stage. What lies below them, as a phone's table does, is shown with them at its head. */
function offsetDown(
  offset: number,
  [from, to]: Stretch,
  pinned: Stretch,
  zoom: number,
  room: number,
  whole: number,
): number {
  const [top, end] = pinned;
  if (from < end) return offsetFor(offset, from, to + end - top, zoom, room, whole);
  return offsetFor(offsetFor(offset, top, whole, zoom, room, whole), from, to, zoom, room, whole);
}

/** The offset nearest to `offset` at which a stretch of the scene is in sight; its beginning if not all of it fits. */
function offsetFor(offset: number, from: number, to: number, zoom: number, room: number, whole: number): number {
  if (room === 0 || whole * zoom <= room + 1) return offset;
  const nearest = Math.max(Math.min(offset, room - (to + MARGIN) * zoom), -(from - MARGIN) * zoom);
  return Math.round(clamp(nearest, room - whole * zoom, 0));
}
