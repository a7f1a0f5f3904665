import { useStoreApi } from '@xyflow/react';
import { memo, useEffect, useRef } from 'react';
import { onColoursChanged } from '../../kit/colours.ts';
import { REDUCED_MOTION } from '../../kit/use-media.ts';
import { useSession } from '../../session/context.ts';
import { preferences } from '../../session/preferences.ts';
import { selectMessage } from '../../session/view.ts';
import type { Composition } from '../composition.ts';
import type { Rect } from '../geometry.ts';
import type { Layout } from '../layout/types.ts';
import { tellingStore } from '../telling.ts';
import styles from './MessageLayer.module.css';
import { Painter } from './painter.ts';

/** How near the pointer has to come to a dot. */
const REACH = 11;

/** Of more that arrives at once, the newest leave a light. */
const MOST_GLOWS = 60;

interface MessageLayerProps {
  readonly layout: Layout;
  /** How the beat is drawn that is told. */
  readonly composition: Composition | undefined;
  /** Where a sentence stands: nothing is drawn through it. */
  readonly words: Rect | undefined;
}

/** What draws on the canvas, and how it is woken when nothing moves. */
interface Drawing {
  readonly painter: Painter;
  wake(): void;
}

/** Everything that moves, on one canvas over the diagram; it follows the viewport without a React render. */
export const MessageLayer = memo(function MessageLayer({ layout, composition, words }: MessageLayerProps) {
  const session = useSession();
  const canvas = useRef<HTMLCanvasElement>(null);
  const drawing = useRef<Drawing>(undefined);
  const store = useStoreApi();

  useEffect(() => {
    const element = canvas.current;
    const stage = element?.closest<HTMLElement>('.react-flow');
    if (!element || !stage) return;
    const reducedMotion = matchMedia(REDUCED_MOTION);
    const painter = new Painter(session, element, layout);
    let { messages } = session.mirror;
    let frame = 0;

    const draw = (wallMs: number): void => {
      frame = 0;
      const { transform, width, height } = store.getState();
      const goesOn = painter.paint({ transform, width, height, wallMs, isStill: reducedMotion.matches });
      if (goesOn) wake();
    };
    const wake = (): void => {
      if (frame === 0) frame = requestAnimationFrame(draw);
    };

    const onPointerMove = (event: PointerEvent): void => {
      const bounds = element.getBoundingClientRect();
      const hit = painter.hit({ x: event.clientX - bounds.left, y: event.clientY - bounds.top }, REACH);
      stage.style.cursor = hit === undefined ? '' : 'pointer';
      if (painter.hover(hit)) wake();
    };
    const onClick = (event: MouseEvent): void => {
      // The keys of the sentence stand near lines.
      if (event.target instanceof Element && event.target.closest('button:not([data-part])')) return;
      const bounds = element.getBoundingClientRect();
      const hit = painter.hit({ x: event.clientX - bounds.left, y: event.clientY - bounds.top }, REACH);
      if (hit === undefined) return;
      event.stopPropagation();
      selectMessage(session, hit);
    };
    stage.addEventListener('pointermove', onPointerMove);
    stage.addEventListener('click', onClick, { capture: true });

    const stops = [
      store.subscribe(wake),
      session.mirror.subscribe('in-flight', wake),
      session.mirror.subscribe('bound', () => {
        if (reducedMotion.matches) return;
        painter.fly(performance.now());
        wake();
      }),
      session.mirror.subscribe('messages', () => {
        const known = messages.at(-1)?.id ?? 0;
        messages = session.mirror.messages;
        const from = messages.findLastIndex(({ id }) => id === known) + 1;
        painter.glow(messages.slice(Math.max(from, messages.length - MOST_GLOWS)), performance.now());
        wake();
      }),
      tellingStore(session).subscribe(wake),
      session.playback.subscribe(wake),
      preferences.subscribe(wake),
      session.view.subscribe(wake),
      onColoursChanged(wake),
    ];
    drawing.current = { painter, wake };
    return () => {
      cancelAnimationFrame(frame);
      stage.removeEventListener('pointermove', onPointerMove);
      stage.removeEventListener('click', onClick, { capture: true });
      for (const stop of stops) stop();
    };
  }, [session, layout, store]);

  useEffect(() => {
    // A new layout has a painter of its own.
    void layout;
    drawing.current?.painter.compose(composition, words);
    drawing.current?.wake();
  }, [layout, composition, words]);

  return <canvas ref={canvas} className={styles.layer} />;
});
