/** Where the findings of a diagnosis stand in the laptop's manifests. */
import type { Finding, Repair } from './diagnosis.ts';

export interface LinesAsked {
  readonly findings: readonly Finding[];
  /** By the ids of their findings. */
  readonly repairs: Readonly<Record<string, Repair>>;
  /** The paths that the editor has open, the shown one first. */
  readonly open: readonly string[];
  /** The unsaved texts, by their paths. Lines are counted in them. */
  readonly drafts: Readonly<Record<string, string>>;
}

/** The few words at the end of a line. `cause` fits every field, and `fails` an object whose faulty field is not known. */
export type LineNote =
  | 'matchesNoPod'
  | 'hasLabel'
  | 'noPods'
  | 'notFound'
  | 'notPulled'
  | 'portClosed'
  | 'probeFails'
  | 'exits'
  | 'tooLittleMemory'
  | 'fitsNoNode'
  | 'matchesNoNode'
  | 'blocks'
  | 'holdsUp'
  | 'leadsNowhere'
  | 'cause'
  | 'fails';

export interface FindingLine {
  /** The id of its finding. */
  readonly finding: string;
  readonly path: string;
  /** From 1. */
  readonly line: number;
  readonly note: LineNote;
  /** With `hasLabel`, which is evidence and no mistake: how many pods have the label. */
  readonly count?: number;
  readonly correction?: Correction;
}

/** The whole file with the finding's repair in it. Nothing else in it has changed. */
export interface Correction {
  readonly text: string;
  /** The first line that changes. */
  readonly line: number;
  /** The file was applied in this namespace, which it does not name. */
  readonly namespace?: string;
}
