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
  private readonly byName: ReadonlyMap<string, Listed>;
  private readonly observers = new Map<string, Listed[]>();

  /** It has informers only for the kinds that `version` serves. */
  constructor(controllers: readonly Listed[], version?: string) {
    this.controllers = controllers;
    this.byName = new Map(controllers.map((controller) => [controller.name, controller]));
    const names = controllers.flatMap(({ watches, reads = [] }) => [...watches, ...reads]);
    this.informers = informersFor(new Set(names.filter((name) => isServedBy(version, kinds[name] ?? {}))));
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
