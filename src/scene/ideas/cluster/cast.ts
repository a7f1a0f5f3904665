/** Which parts are drawn, and which of them act. */
import { componentOf, isNodeAgent } from '../../../model/address.ts';
import type { PartOptions } from '../kit/shapes.ts';
import type { Sheet } from '../kit/sheet.ts';
import { AGENTS, SPOKES } from './layout.ts';
import { type Shown, shownMessage } from './message.ts';

export class Cast {
  readonly shown: Shown | undefined;
  readonly #only: readonly string[] | undefined;
  /** Addresses of a node's agents, and names of components. */
  readonly #acting: readonly string[];
  readonly #involved: readonly string[];

  constructor(sheet: Sheet) {
    const { only = sheet.choice('parts')?.split(' '), points = [], step } = sheet.focus;
    const named = (names: readonly string[]): string[] =>
      names.map((name) =>
        name === 'cloud' ? 'cloud-controller-manager' : isNodeAgent(name) ? name : componentOf(name),
      );
    this.shown = shownMessage(sheet);
    this.#only = only && named(only).map(componentOf);
    const { from, to } = this.shown?.message ?? {};
    const actors = from === undefined ? (step?.actors ?? []) : [from];
    this.#acting = named(points.length > 0 ? points : actors);
    // At a fixed speed, messages follow each other too quickly for the others to step back.
    const isPointed = points.length > 0 || (step !== undefined && from !== undefined);
    this.#involved = isPointed ? [...this.#acting, ...named(to === undefined ? [] : [to])] : [];
  }

  /** A lesson or a figure may name only some of the parts. The API server is drawn with any that talks to it. */
  has(name: string): boolean {
    if (this.#only === undefined || this.#only.includes(name)) return true;
    return name === 'apiserver' && [...SPOKES, ...AGENTS, 'kubectl'].some((one) => this.#only?.includes(one));
  }

  /** Whether a lesson or a figure asks for this very part. */
  isAskedFor(name: string): boolean {
    return this.#only?.includes(name) === true || this.acts(name);
  }

  acts(id: string): boolean {
    return this.#acting.includes(id) || this.#acting.includes(componentOf(id));
  }

  stepsBack(id: string): boolean {
    return this.#involved.length > 0 && !this.#involved.includes(id) && !this.#involved.includes(componentOf(id));
  }

  /** A part that has never run is absent. */
  modeOf(id: string, processes: readonly { readonly running: boolean }[]): PartOptions['mode'] {
    if (processes.length === 0) return 'absent';
    if (!processes.some(({ running }) => running)) return 'down';
    return this.acts(id) ? 'acting' : 'idle';
  }
}
