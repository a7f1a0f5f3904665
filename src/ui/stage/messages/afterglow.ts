import type { MessageView } from '../../../model/cluster.ts';
import { colour } from '../../kit/colours.ts';
import type { Route, Routes } from '../routes.ts';
import { drawWay } from './lines.ts';
import type { Scene } from './screen.ts';
import { hueOfMessage } from './ways.ts';

/** A flight that lasts less than this in real time cannot be seen. */
const UNSEEN_WALL_MS = 150;
const FADES_WALL_MS = 500;

interface Glow {
  readonly path: Route;
  readonly hue: string;
  readonly startWallMs: number;
}

/** What was too quick to be seen leaves its way lit for a moment; one light for each line. */
export class Afterglow {
  readonly #routes: Routes;
  readonly #glows = new Map<Route, Glow>();

  constructor(routes: Routes) {
    this.#routes = routes;
  }

  /** `rate` is virtual ms for each real one. */
  add(arrived: readonly MessageView[], rate: number, wallMs: number): void {
    for (const message of arrived) {
      const { from, to, sentAt, dueAt, failed } = message;
      if (message.periodic || (dueAt - sentAt) / Math.max(rate, 1e-6) >= UNSEEN_WALL_MS) continue;
      const path = this.#routes.between(from, to);
      if (path === undefined) continue;
      this.#glows.set(path, { path, hue: failed === true ? 'var(--bad)' : hueOfMessage(message), startWallMs: wallMs });
    }
  }

  /** True while something still fades. */
  paint(context: CanvasRenderingContext2D, scene: Scene): boolean {
    for (const [path, { hue, startWallMs }] of this.#glows) {
      const share = (scene.wallMs - startWallMs) / FADES_WALL_MS;
      if (share >= 1) {
        this.#glows.delete(path);
        continue;
      }
      context.globalAlpha = 0.8 * (1 - Math.max(0, share));
      drawWay(context, scene, path, 1, colour(hue));
    }
    context.globalAlpha = 1;
    return this.#glows.size > 0;
  }

  get isDark(): boolean {
    return this.#glows.size === 0;
  }
}
