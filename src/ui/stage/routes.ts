import { type Path, type Point, pathOf } from './geometry.ts';
import type { EdgeKind, Layout } from './layout/types.ts';
import { partsFor } from './parts.ts';

/** A line, and what kind of line it is. */
export interface Route extends Path {
  readonly kind: EdgeKind;
}

const known = new WeakMap<Layout, Routes>();

/** One for each layout, so that equal ways are the same value. */
export function routesOf(layout: Layout): Routes {
  let routes = known.get(layout);
  if (routes === undefined) {
    routes = new Routes(layout);
    known.set(layout, routes);
  }
  return routes;
}

/** Finds the line that a message travels; remembers what it found for one layout. */
export class Routes {
  readonly #lines = new Map<string, { readonly points: readonly Point[]; readonly kind: EdgeKind }>();
  readonly #found = new Map<string, Route | undefined>();

  constructor(layout: Layout) {
    for (const { from, to, points, kind } of layout.edges) {
      this.#lines.set(`${from} ${to}`, { points, kind });
      this.#lines.set(`${to} ${from}`, { points: points.toReversed(), kind });
    }
  }

  /** The line from one address to another; undefined when there is none. */
  between(from: string, to: string): Route | undefined {
    const id = `${from} ${to}`;
    if (!this.#found.has(id)) this.#found.set(id, this.#find(from, to));
    return this.#found.get(id);
  }

  #find(from: string, to: string): Route | undefined {
    const starts = partsFor(from);
    const ends = partsFor(to);
    for (const start of starts) {
      for (const end of ends) {
        const line = this.#lines.get(`${start} ${end}`);
        if (line !== undefined) return { ...pathOf(line.points), kind: line.kind };
      }
    }
    return undefined;
  }
}
