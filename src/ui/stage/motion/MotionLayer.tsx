import { useStoreApi } from '@xyflow/react';
import { type ReactNode, useEffect, useRef } from 'react';
import type { Point } from '../../../scene/kit/geometry.ts';
import type { Scene } from '../../../scene/kit/scene.ts';
import { onColoursChanged } from '../../kit/colours.ts';
import { useSession } from '../../session/context.ts';
import { answerStore } from '../../session/narration/answer.ts';
import { preferences } from '../../session/preferences.ts';
import { selectMessage } from '../../session/view.ts';
import styles from './MotionLayer.module.css';
import { Painter } from './painter.ts';

/** The messages on their way, on a canvas over the diagram. It follows the viewport without a React render. */
export function MotionLayer({ scene }: { readonly scene: Scene }): ReactNode {
  const session = useSession();
  const canvas = useRef<HTMLCanvasElement>(null);
  const show = useRef<(scene: Scene) => void>(undefined);
  const flow = useStoreApi();

  useEffect(() => {
    const element = canvas.current;
    const stage = element?.closest<HTMLElement>('.react-flow');
    if (!element || !stage) return;
    const painter = new Painter(session, element);
    let frame = 0;
    const wake = (): void => {
      if (frame !== 0 || !painter.needsPainting(performance.now())) return;
      frame = requestAnimationFrame((wallMs) => {
        frame = 0;
        if (painter.paint(flow.getState(), wallMs)) wake();
      });
    };
    const messageAt = ({ clientX, clientY, target }: MouseEvent): number | undefined => {
      if (target instanceof Element && target.closest('button') !== null) return undefined;
      const { left, top } = stage.getBoundingClientRect();
      const [x, y, zoom] = flow.getState().transform;
      const at: Point = { x: (clientX - left - x) / zoom, y: (clientY - top - y) / zoom };
      return painter.messageAt(at);
    };
    const listening = new AbortController();
    const { signal } = listening;
    const hover = (event: PointerEvent): void => {
      const id = messageAt(event);
      if (id === painter.hovered) return;
      painter.hovered = id;
      stage.style.cursor = id === undefined ? '' : 'pointer';
      wake();
    };
    const click = (event: MouseEvent): void => {
      const id = messageAt(event);
      if (id === undefined) return;
      event.stopPropagation();
      selectMessage(session, id);
    };
    stage.addEventListener('pointermove', hover, { signal });
    stage.addEventListener('click', click, { capture: true, signal });
    const stops = [
      session.mirror.subscribe('frame', () => {
        painter.hearFrame(performance.now());
        wake();
      }),
      ...[flow, session.story, session.playback, session.view, answerStore(session), preferences].map((store) =>
        store.subscribe(wake),
      ),
      onColoursChanged(wake),
    ];
    show.current = (next) => {
      painter.show(next);
      wake();
    };
    return () => {
      cancelAnimationFrame(frame);
      listening.abort();
      for (const stop of stops) stop();
    };
  }, [session, flow]);

  useEffect(() => show.current?.(scene), [scene]);

  return <canvas ref={canvas} className={styles.layer} hidden />;
}
