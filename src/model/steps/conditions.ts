/** What a lesson or a figure can count in a cluster. docs/reference/conditions.md explains each field. */

export const POD_STATES = ['ready', 'unready', 'placed', 'unplaced', 'leaving', 'new', 'old', 'evictable'] as const;

/**
 * A `state` describes the cluster now. A `tally` counts what has happened during the stop, and only grows. The `past`
 * looks back in another way. A `trial` would change the cluster, so it is made in a copy.
 */
export type MeasureKind = 'state' | 'tally' | 'past' | 'trial';

const MEASURE_KINDS = {
  pods: 'state',
  restarts: 'tally',
  containers: 'state',
  objects: 'state',
  writes: 'tally',
  stoppedApps: 'past',
  endpoints: 'state',
  rules: 'state',
  requests: 'tally',
  load: 'state',
  queued: 'state',
  throttled: 'past',
  strain: 'state',
  messages: 'tally',
  running: 'state',
  faults: 'state',
  output: 'tally',
  ran: 'tally',
  logs: 'state',
  file: 'state',
  reaches: 'trial',
  connects: 'trial',
  can: 'trial',
  canBeyond: 'state',
  succeeds: 'trial',
} as const satisfies Record<string, MeasureKind>;

export type Measure = keyof typeof MEASURE_KINDS;

export const MEASURES = Object.keys(MEASURE_KINDS) as readonly Measure[];

/** Whether a condition itself has a measure of one of these kinds. */
export const hasMeasure = (condition: Condition, ...kinds: readonly MeasureKind[]): boolean =>
  MEASURES.some((name) => condition[name] !== undefined && kinds.includes(MEASURE_KINDS[name]));

/** `3`, `3..5`, `3..` or `..5`. */
export type Range = number | string;

/** Something that is counted in the cluster, and how many of it there have to be. */
export interface Condition extends Partial<Readonly<Record<Measure, string>>> {
  readonly seconds?: Range;
  readonly are?: (typeof POD_STATES)[number];
  readonly node?: string;
  readonly namespace?: string;
  readonly where?: Where;
  /** The users whose `load` is measured. */
  readonly of?: string;
  /** The pods that hold the `file`. */
  readonly in?: string;
  readonly container?: string;
  /** Who sends the requests of `reaches` and `connects`: pods, a node, `outside` or `newcomer`. */
  readonly from?: string;
  readonly host?: string;
  readonly status?: Range;
  /** The user that `can` and `canBeyond` ask about. */
  readonly as?: string;
  readonly contains?: Scalar | readonly Scalar[];
  readonly any?: readonly Conditions[];
  readonly not?: Conditions;
  /** `output` and `ran` look only at the last command of each terminal. */
  readonly latest?: boolean;
  /** `output` leaves out what is only printed, and `ran` the failures of any program. `objects` are read as they take effect. */
  readonly strict?: boolean;
  readonly count?: Range;
}

export type Scalar = string | number | boolean;

/** What the fields of an object have to be, by their paths. */
export type Where = Readonly<Record<string, Scalar | FieldTest>>;

/** All of its parts have to hold. */
export interface FieldTest {
  readonly is?: Scalar;
  readonly not?: Scalar;
  readonly oneOf?: readonly Scalar[];
  readonly atLeast?: string | number;
  readonly atMost?: string | number;
  readonly above?: string | number;
  readonly below?: string | number;
  readonly exists?: boolean;
  readonly contains?: Scalar | readonly Scalar[];
  readonly length?: Range;
  readonly has?: Where;
}

/** Of a list all have to hold. */
export type Conditions = Condition | readonly Condition[];

/** The conditions that count something, also those inside `any` and `not`. */
export const leavesOf = (conditions: Conditions): Condition[] =>
  [conditions].flat().flatMap((one) => {
    const inner = one.any ?? (one.not && [one.not]);
    return inner ? inner.flatMap(leavesOf) : one;
  });

/** The paths that a `where` tests, also those inside `has`. */
export const pathsIn = (where: Where = {}): string[] =>
  Object.entries(where).flatMap(([path, test]) => [path, ...(typeof test === 'object' ? pathsIn(test.has) : [])]);

/** Whether finding out would change the cluster, so that it needs a copy. */
export const isTriedInCopy = (condition: Condition): boolean =>
  leavesOf(condition).some((one) => hasMeasure(one, 'trial'));
