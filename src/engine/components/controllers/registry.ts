import type { InformerSpec } from '../../api/client/state.ts';
import type { Controller } from './controller.ts';
import { type InformerName, informersFor } from './informers.ts';
import { awake, type Dormant } from './on-demand.ts';

export type Listed = Controller | Dormant;

/** The controllers of one process, with the informers that they need. */
export class ControllerRegistry {
  /** In the order in which each sees a change. */
  readonly controllers: readonly Listed[];
  readonly informers: Partial<Record<InformerName, InformerSpec>>;
  private readonly byName: ReadonlyMap<string, Listed>;
  private readonly observers = new Map<string, Listed[]>();

  constructor(controllers: readonly Listed[]) {
    this.controllers = controllers;
    this.byName = new Map(controllers.map((controller) => [controller.name, controller]));
    this.informers = informersFor(new Set(controllers.flatMap(({ watches, reads = [] }) => [...watches, ...reads])));
    for (const controller of controllers)
      for (const informer of controller.watches)
        this.observers.set(informer, [...this.observersOf(informer), controller]);
  }

  named(name: string): Controller | undefined {
    const listed = this.byName.get(name);
    return listed && awake(listed);
  }

  observersOf(informer: string): readonly Listed[] {
    return this.observers.get(informer) ?? NOBODY;
  }
}

const NOBODY: readonly Listed[] = [];
