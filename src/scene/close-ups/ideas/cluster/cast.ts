/** Which parts are drawn, and which of them act. */
import { componentOf, isNodeAgent } from '../../../../model/address.ts';
import type { Pod } from '../../../../model/api/generated/types.ts';
import { objectsOf } from '../../../../model/cluster-state.ts';
import { isSystemKey } from '../../../../model/keys.ts';
import type { PartOptions } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { AGENTS, SPOKES } from './layout.ts';
import { type Shown, shownMessage } from './message.ts';

export class Cast {
  readonly shown: Shown | undefined;
  /** The picture begins nearly empty, and each part appears when it first has work. */
  readonly isGrowing: boolean;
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
    this.isGrowing = only?.includes('growing') === true;
    const actors = step?.actors ?? (this.shown === undefined ? [] : [this.shown.message.from]);
    this.#acting = named(points.length > 0 ? points : actors);
    this.#only = this.isGrowing ? grown(sheet, actors.map(componentOf)) : only && named(only).map(componentOf);
    this.#involved = points.length > 0 ? this.#acting : [];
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

  actsAnywhere(agent: string): boolean {
    return this.#acting.some((one) => componentOf(one) === agent);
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

function grown({ state }: Sheet, acting: readonly string[]): string[] {
  const pods = objectsOf<Pod>(
    state,
    state.keysOfKind('Pod').filter((key) => !isSystemKey(key)),
  );
  const hasWorked = {
    'controller-manager': pods.length > 0,
    scheduler: pods.some(({ spec }) => spec.nodeName !== undefined),
    kubelet: pods.some(({ status }) => status?.startTime !== undefined),
  };
  return ['kubectl', ...Object.entries(hasWorked).flatMap(([name, has]) => (has || acting.includes(name) ? name : []))];
}
