/** Where a detour has left its stop. */
export interface DetourStart {
  readonly at: number;
  /** How many messages had been delivered. */
  readonly after: number;
  /** How many inputs the run had. */
  readonly inputs: number;
  /** The stop's branch. A run that was saved during the detour does not have it. */
  readonly branch?: number;
}

/** What the stops had left in the cluster when a detour began. */
export interface LeftByStops {
  /** How many requests had gone unserved, by the name and the `since` of their users. */
  readonly unserved?: Readonly<Record<string, number>>;
  /** The ids of their faults. */
  readonly faults: readonly string[];
  readonly etcdRevision: number;
}

export type DetourOrder =
  /** While a stop is guarded, an act that is not its lesson's is reported as `unscripted`, and waits for a detour. */
  | { readonly do: 'guard'; readonly isOn: boolean }
  | { readonly do: 'begin' }
  /** The page has prepared the new branch, and the acts that have waited may follow. */
  | { readonly do: 'open' }
  | { readonly do: 'return'; readonly to: DetourStart };
