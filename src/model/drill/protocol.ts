/** What a drill is asked, and what it finds. Workloads and Services are named by their keys. */

import type { DeclaredRole } from '../apps/app-roles.ts';
import type { Change } from './changes.ts';
import type { Exposure } from './exposure.ts';
import type { DrillRow } from './rows.ts';
import type { DrillCall, DrillFailure, FailureKind, Survey } from './survey.ts';

export const USUAL_RATE = 20;
/** A change has helped if it saves at least this share of the lost requests, or of the downtime. */
export const LEAST_GAIN = 0.2;
/** Within one zone, a disk can follow its pod to any node. */
export const IN_CLOUD = { profile: 'cloud', zones: ['zone-a'] } as const;

/** The assumptions that the reader has changed. */
export interface DrillSettings {
  /** The cluster of a dump really has no PodDisruptionBudgets. */
  readonly hasNoBudgets?: boolean;
  /** Of all entrances together. */
  readonly perSecond?: number;
  /** The Services to which users send their requests. */
  readonly entrances?: readonly string[];
  /** Whether a request needs a call, by `callId`. */
  readonly calls?: Readonly<Record<string, boolean>>;
  /** Calls that the configuration does not show. */
  readonly addedCalls?: readonly Pick<DrillCall, 'from' | 'to'>[];
  /** What workloads are, in place of their annotations. Null removes one. */
  readonly roles?: Readonly<Record<string, DeclaredRole | null>>;
  /** How long the images that the model does not know take until they listen. */
  readonly startMs?: number;
  /** These are made before the drill. */
  readonly changes?: readonly Change[];
}

/** Changes, and the same failures before and after them. Without `after`, the app was not healthy with them. */
export interface Remedy {
  readonly kind: FailureKind;
  readonly changes: readonly Change[];
  readonly before: readonly DrillRow[];
  readonly after?: readonly DrillRow[];
  readonly helps: boolean;
}

export interface DrillReport {
  readonly survey: Survey;
  readonly exposure: Exposure;
  readonly rows: readonly DrillRow[];
  readonly remedies: readonly Remedy[];
}

/** Only `survey` changes the engine's cluster. The others work on copies of it. */
export interface DrillCalls {
  survey(settings: DrillSettings): Survey;
  exposure(nothing: null): Exposure;
  play(what: { readonly survey: Survey; readonly failure: DrillFailure }): DrillRow;
  /** The known changes that might help these rows. */
  propose(what: { readonly survey: Survey; readonly rows: readonly DrillRow[] }): Change[];
  /** Plays a failure after the changes. Null if the app is less healthy with them. */
  retry(what: {
    readonly survey: Survey;
    readonly failure: DrillFailure;
    readonly changes: readonly Change[];
  }): DrillRow | null;
}
