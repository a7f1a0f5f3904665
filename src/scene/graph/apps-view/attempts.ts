/** Finding the layout that fits takes many attempts. Their sizes are remembered, so a redraw makes only the first and the chosen one. */
import type { Size } from '../../kit/geometry.ts';
import type { AppsContext } from './context.ts';
import { factsOf } from './facts.ts';
import type { Fragment } from './figure.ts';

/** Its size is known, but it may not have been drawn yet. */
export interface Attempt<Drawn = Fragment> extends Size {
  draw(): Drawn;
}

/** `settings` holds all that sets this attempt apart from the others of its scene. */
export type Attempter = (settings: unknown, draw: () => Fragment) => Attempt;

export const made = (figure: Fragment): Attempt => ({ width: figure.width, height: figure.height, draw: () => figure });

/** By the shape of an app, and then by the settings. */
const known = new Map<string, Map<string, Size>>();
const MOST_KNOWN = 8;

/** For one scene. Its first attempt is always drawn, and shows whether the app still has the same shape. */
export function attempterOf(context: AppsContext): Attempter {
  // Only the stage draws the same app again and again.
  if (!context.focus.isLive) return (_, draw) => made(draw());
  let sizes: Map<string, Size> | undefined;
  return (settings, draw) => {
    const key = JSON.stringify(settings);
    const size = sizes?.get(key);
    if (size) return { ...size, draw };
    const figure = draw();
    sizes ??= sizesFor(key + shapeOf(context, figure));
    sizes.set(key, { width: figure.width, height: figure.height });
    return made(figure);
  };
}

function sizesFor(shape: string): Map<string, Size> {
  if (!known.has(shape) && known.size >= MOST_KNOWN) known.clear();
  const sizes = known.get(shape) ?? new Map<string, Size>();
  known.set(shape, sizes);
  return sizes;
}

/** What comes and goes inside a card takes no room. The facts widen the cards of other attempts. */
function shapeOf({ apps }: AppsContext, { boxes, wires }: Fragment): string {
  const places = boxes
    .filter(({ id }) => !/^(Pod|port|change)\//.test(id))
    .map(({ id, x, y, width, height }) => [id, x, y, width, height]);
  return [places, wires.map(({ id }) => id), apps.all.filter(({ isSystem }) => !isSystem).map(factsOf)].join();
}
