import type { MessageView } from '../../../model/cluster.ts';
import { colour } from '../../kit/colours.ts';
import type { Mirror } from '../../session/mirror.ts';
import { pointAt } from '../geometry.ts';
import type { Routes } from '../routes.ts';
import { drawWay } from './lines.ts';
import { type Scene, toScreen } from './screen.ts';
import { drawLabel } from './shapes.ts';
import { hueOfMessage } from './ways.ts';

/** A hop of a real program's request, shown slowly; it is no message of the run (worker/echoes.ts). */
export const isEcho = ({ id }: MessageView): boolean => id < 0;

/** Draws those on their way, whatever is told meanwhile; the newest says what it is. */
export function paintEchoes(
  mirror: Mirror,
  context: CanvasRenderingContext2D,
  scene: Scene,
  routes: Routes,
  now: number,
): void {
  const echoes = mirror.inFlight.filter(isEcho);
  for (const echo of echoes) {
    const path = routes.between(echo.from, echo.to);
    if (path === undefined) continue;
    const share = scene.isStill ? 1 : Math.min(1, (now - echo.sentAt) / (echo.dueAt - echo.sentAt));
    const hue = colour(echo.failed ? 'var(--bad)' : hueOfMessage(echo));
    drawWay(context, scene, path, share, hue);
    if (echo === echoes.at(-1))
      drawLabel(context, echo.label, toScreen(pointAt(path, 0.5), scene.transform), scene.width, hue);
  }
}
