import { useStoreApi } from '@xyflow/react';
import { type ReactNode, useEffect, useRef } from 'react';
import type { Scene } from '../../../scene/kit/scene.ts';
import { onColoursChanged } from '../../kit/colours.ts';
import { useSession } from '../../session/context.ts';
import styles from './MotionLayer.module.css';
import { RequestPainter } from './request-painter.ts';

/** The users' requests, on a canvas over the diagram. It asks for an animation frame only when it has something to paint. */
export default function RequestLayer({ scene }: { readonly scene: Scene }): ReactNode {
  const session = useSession();
  const holder = useRef<HTMLDivElement>(null);
  const show = useRef<(scene: Scene) => void>(undefined);
  const flow = useStoreApi();

  useEffect(() => {
    // A canvas can be handed to a painter only once.
    const canvas = Object.assign(document.createElement('canvas'), { className: styles.layer, hidden: true });
    holder.current?.append(canvas);
    const painter = new RequestPainter(session, canvas);
    let frame = 0;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const paint = (): void => {
      frame ||= requestAnimationFrame((wallMs) => {
        frame = 0;
        painter.paint(flow.getState(), wallMs);
        plan();
      });
    };
    const plan = (): void => {
      clearTimeout(timer);
      const waitMs = painter.waitMs(performance.now());
      if (waitMs === 0) paint();
      else if (Number.isFinite(waitMs)) timer = setTimeout(paint, Math.ceil(waitMs));
    };
    painter.hearFrame();
    const stops = [
      session.mirror.subscribe('frame', () => painter.hearFrame()),
      // It changes after each frame.
      session.playback.subscribe(plan),
      flow.subscribe(({ transform, width, height }, before) => {
        if (transform !== before.transform || width !== before.width || height !== before.height) paint();
      }),
      onColoursChanged(paint),
    ];
    show.current = (next) => {
      if (painter.show(next)) paint();
    };
    return () => {
      cancelAnimationFrame(frame);
      clearTimeout(timer);
      canvas.remove();
      for (const stop of stops) stop();
    };
  }, [session, flow]);

  useEffect(() => show.current?.(scene), [scene]);

  return <div ref={holder} data-requests="" />;
}
