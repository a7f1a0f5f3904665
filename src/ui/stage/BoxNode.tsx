import { type NodeProps, NodeToolbar, Position, useStoreApi } from '@xyflow/react';
import { memo, type ReactNode, useLayoutEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { prefersReducedMotion } from '../../client/client.ts';
import { markShapes } from '../../scene/kit/drawing/shapes.ts';
import { type Point, pathOf, type Size } from '../../scene/kit/geometry.ts';
import { DURATION_MS } from '../../scene/kit/scales.ts';
import type { Box } from '../../scene/kit/scene.ts';
import { travelMs } from '../../scene/kit/travel.ts';
import { Shapes } from '../kit/Shapes.tsx';
import { useSession } from '../session/context.ts';
import { pointingStore } from '../session/pointing.ts';
import { useView } from '../session/selectors.ts';
import { appear, appearAfterGlide } from './appear.ts';
import styles from './Diagram.module.css';
import type { FlowNode } from './flow.ts';
import { hasOwnTabStop, isShownBy, isWalkable, objectKeyOf, tabStopStore } from './keyboard.ts';

/** One box of a scene. The stage listens to the clicks and keys of all of them. */
export const BoxNode = memo(function BoxNode({ data }: NodeProps<FlowNode>): ReactNode {
  const { box, way, appearsAt, awaitsGlide, from, foot } = data;
  const picture = useRef<SVGSVGElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a way belongs to the box with which it came.
  useLayoutEffect(() => travel(picture.current?.parentElement, box, way), [way]);
  useLayoutEffect(() => appear(picture.current, appearsAt), [appearsAt]);
  useLayoutEffect(() => appearAfterGlide(picture.current, awaitsGlide), [awaitsGlide]);
  const { width, height } = box;
  useLayoutEffect(() => stretch(picture.current, { width, height }, from), [from, width, height]);
  const stage = useStoreApi();
  useLayoutEffect(() => {
    const element = picture.current?.parentElement;
    if (foot === undefined || !element) return;
    const keepAtFoot = (): void => {
      const { transform, height } = stage.getState();
      const [, y, zoom] = transform;
      const hidden = foot - (height - y) / zoom;
      element.style.translate = hidden > 2 && height > 0 ? `0 ${-hidden}px` : '';
    };
    keepAtFoot();
    const stop = stage.subscribe(keepAtFoot);
    return () => {
      stop();
      element.style.translate = '';
    };
  }, [stage, foot]);
  return (
    <>
      <svg
        ref={picture}
        className={styles.picture}
        data-stretches={from && true}
        width={box.width}
        height={box.height}
        aria-hidden="true"
      >
        {!isWalkable(box) && box.tooltip && isShortened(box) && <title>{box.tooltip}</title>}
        <Shapes shapes={box.marks.flatMap(markShapes)} />
      </svg>
      {isWalkable(box) && <Target box={box} />}
    </>
  );
});

const isShortened = ({ marks }: Box): boolean => marks.some((mark) => mark.type === 'text' && mark.text.includes('…'));

/** What the pointer finds in a tooltip, such as a whole name, stands beside the box that has the keyboard's focus. */
function FocusTip({ box }: { readonly box: Box }): ReactNode {
  const { width, transform } = useStoreApi().getState();
  const [left, top, zoom] = transform;
  const position = top + box.y * zoom < TIP_ROOM ? Position.Bottom : Position.Top;
  const align = left + (box.x + box.width / 2) * zoom > width / 2 ? 'end' : 'start';
  return (
    <NodeToolbar
      isVisible
      position={position}
      align={align}
      className={styles.tip}
      style={ABOVE_BOXES}
      aria-hidden="true"
    >
      {box.tooltip}
    </NodeToolbar>
  );
}

const ABOVE_BOXES = { zIndex: 1000 };
/** The height of a tip with a few lines. */
const TIP_ROOM = 120;

function Target({ box }: { readonly box: Box }): ReactNode {
  const { id, label, handle, tooltip, term, selects } = box;
  const isTabStop = useStore(tabStopStore(useSession()), (state) => state.id === id);
  const isPointed = useStore(pointingStore(useSession()), ({ fromEditor }) => fromEditor.has(objectKeyOf(box)));
  const isSelected = useView(({ selection }) => isShownBy(box, selection));
  const [hasTip, setHasTip] = useState(false);
  return (
    <button
      type="button"
      className={styles.target}
      style={handle && { left: handle.x, top: handle.y, width: handle.width, height: handle.height }}
      data-part={id}
      data-tile={(box.pods && Math.abs(box.width - box.height) < 1) || undefined}
      data-pointed={isPointed || undefined}
      data-term={isSelected ? undefined : term}
      title={tooltip}
      aria-label={label}
      aria-pressed={selects && isSelected}
      tabIndex={isTabStop || hasOwnTabStop(box) ? 0 : -1}
      onFocus={({ currentTarget }) => setHasTip(currentTarget.matches(':focus-visible'))}
      onBlur={() => setHasTip(false)}
      onKeyDown={() => setHasTip(false)}
    >
      {hasTip && tooltip && !box.action && <FocusTip box={box} />}
    </button>
  );
}

/** It has the timing of the glide, which the style sheet gives to every box. */
function stretch(element: Element | null, { width, height }: Size, from: Size | undefined): void {
  if (from === undefined || prefersReducedMotion()) return;
  const start = `scale(${from.width / width}, ${from.height / height})`;
  element?.animate(
    { transform: [start, 'none'] },
    { duration: DURATION_MS.slow, easing: 'cubic-bezier(0.3, 0, 0.2, 1)' },
  );
}

/** A large pod sets out no higher than its record, so that it does not cover the others, and grows on the way. */
const START_SIZE = 32;

/** Moves a pod along the wires. On the way only its shape is seen, and its row unfolds when it has arrived. */
function travel(element: HTMLElement | null | undefined, box: Box, way: readonly Point[] | undefined): void {
  if (!element || way === undefined || prefersReducedMotion()) return;
  const half = box.height / 2;
  const { points, lengths, length } = pathOf([...way, { x: box.x + half, y: box.y + half }]);
  const startScale = Math.min(1, START_SIZE / box.height);
  const frames = points.map(({ x, y }, i): Keyframe => {
    const share = length === 0 ? 1 : (lengths[i] ?? 0) / length;
    const scale = startScale + (1 - startScale) * share;
    return {
      transform: `translate(${x - half * scale}px, ${y - half * scale}px) scale(${scale})`,
      offset: 0.85 * share,
    };
  });
  const timing = { duration: travelMs({ length }), easing: 'ease-in-out' };
  // By itself a transform is animated off the page's thread. It replaces that of an earlier journey.
  element.animate([...frames, { ...frames.at(-1), offset: 1 }], timing);
  if (box.width <= box.height) return;
  const folded = `inset(-2px ${box.width - box.height}px -2px -2px round 10px)`;
  element.animate({ clipPath: [folded, folded, 'inset(-2px round 10px)'], offset: [0, 0.85, 1] }, timing);
}
