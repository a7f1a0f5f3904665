import type { InformerSpec } from '../../api/client/state.ts';
import type { Controller } from './controller.ts';
import { type InformerName, informersFor } from './informers.ts';

/** The controllers of one process, with the informers that they need. */
export class ControllerRegistry {
  /** In the order in which each sees a change. */
  readonly controllers: readonly Controller[];
  readonly informers: Partial<Record<InformerName, InformerSpec>>;
  private readonly byName: ReadonlyMap<string, Controller>;
  private readonly observers = new Map<string, Controller[]>();

  constructor(controllers: readonly Controller[]) {
    this.controllers = controllers;
    this.byName = new Map(controllers.map((controller) => [controller.name, controller]));
    this.informers = informersFor(new Set(controllers.flatMap(({ watches, reads = [] }) => [...watches, ...reads])));
    for (const controller of controllers)
      for (const informer of controller.watches)
        this.observers.set(informer, [...this.observersOf(informer), controller]);
  }

  named(name: string): Controller | undefined {
    return this.byName.get(name);
  }

  observersOf(informer: string): readonly Controller[] {
    return this.observers.get(informer) ?? NOBODY;
  }
}

const NOBODY: readonly Controller[] = [];
