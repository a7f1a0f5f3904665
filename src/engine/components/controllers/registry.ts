import type { InformerSpec } from '../../api/client/state.ts';
import { isServedBy, kinds } from '../../api/kinds/index.ts';
import type { Controller } from './controller.ts';
import { type InformerName, informersFor } from './informers.ts';
import { awake, type Dormant } from './on-demand.ts';

export type Listed = Controller | Dormant;

/** The controllers of one process, with the informers that they need. */
export class ControllerRegistry {
  /** In the order in which each sees a change. */
  readonly controllers: readonly Listed[];
  readonly informers: Partial<Record<InformerName, InformerSpec>>;
  private readonly places: ReadonlyMap<string, number>;
  private readonly observers = new Map<string, Listed[]>();

  /** It has informers only for the kinds that `version` serves. */
  constructor(controllers: readonly Listed[], version?: string) {
    this.controllers = controllers;
    this.places = new Map(controllers.map(({ name }, place) => [name, place]));
    const names = controllers.flatMap(({ watches, reads = [] }) => [...watches, ...reads]);
    this.informers = informersFor(new Set(names.filter((name) => isServedBy(version, kinds[name] ?? {}))));
    for (const controller of controllers)
      for (const informer of controller.watches)
        this.observers.set(informer, [...this.observersOf(informer), controller]);
  }

  named(name: string): Controller | undefined {
    const listed = this.controllers[this.places.get(name) ?? this.controllers.length];
    return listed && awake(listed);
  }

  /** Some of its controllers, in its own order. */
  inOrder(some: readonly Controller[]): Controller[] {
    const placeOf = ({ name }: Controller): number => this.places.get(name) as number;
    return some.slice().sort((a, b) => placeOf(a) - placeOf(b));
  }

  observersOf(informer: string): readonly Listed[] {
    return this.observers.get(informer) ?? NOBODY;
  }
}

const NOBODY: readonly Listed[] = [];
