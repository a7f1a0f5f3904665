/** What the cards of a figure are drawn from, and what each of them returns. */
import type { KubernetesObject } from '../../model/api/object.ts';
import type { Beat } from '../../model/protocol/story.ts';
import type { RequestSpan } from '../../model/runs/run.ts';
import type { PrintedLine } from '../../model/steps/printed-lines.ts';
import type { Rect } from '../kit/geometry.ts';
import type { Sheet } from '../kit/sheet/sheet.ts';

/** What a figure shows, and what its recording has counted beyond the cluster's state. */
export interface FigureSight {
  readonly parts: readonly string[];
  /** The author's notes, by the name of a part or of an object. */
  readonly notes: Readonly<Record<string, string>>;
  /** The fields of an object that the author has chosen, each from long to short. */
  fieldsOf(object: KubernetesObject): string[][];
  readonly namespace: string;
  /** The key of the pod that `pod`, `probes`, `containers` and `logs` are about. */
  readonly pod?: string;
  readonly counter?: { readonly label: string; readonly value: number; readonly isBad: boolean };
  /** Since the first frame. */
  readonly elapsedMs: number;
  readonly printed: readonly PrintedLine[];
  /** Something is broken in it, so it matters how long things take. */
  readonly isTimed?: boolean;
  /** The main steps, of which the first `count` have happened, and what has become of the users' requests. */
  readonly steps?: {
    readonly beats: readonly Beat[];
    readonly count: number;
    readonly requests: readonly RequestSpan[] | undefined;
  };
  /** How many of the recent requests went to each pod, by its key. */
  readonly received: ReadonlyMap<string, number>;
}

export interface FigureContext extends FigureSight {
  readonly sheet: Sheet;
}

export interface Gauge {
  /** From long to short. */
  readonly notes: readonly string[];
  /** These two are shares of the bar's length. */
  readonly filled: number;
  readonly threshold?: number;
  readonly isAtLimit?: boolean;
}

/** One thing that has no place on the map. */
export interface Card {
  readonly id: string;
  readonly object?: KubernetesObject;
  /** The author's words below it. */
  readonly note?: { readonly name: string; readonly says: string };
  heightAt(width: number): number;
  draw(area: Rect): void;
}

export interface FigurePart {
  /** As in `show`. */
  readonly name: string;
  /** Its card only keeps the place of an object. */
  readonly isAbsent?: boolean;
  readonly cards: readonly Card[];
}
