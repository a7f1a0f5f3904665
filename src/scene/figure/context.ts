/** What the parts of a figure are drawn from, and what each of them returns. */
import type { KubernetesObject } from '../../model/api/object.ts';
import type { PrintedLine } from '../../model/lessons/calls.ts';
import type { RequestEnd } from '../../model/views/users.ts';
import type { App } from '../kit/apps.ts';
import type { Rect } from '../kit/geometry.ts';
import type { Sheet } from '../kit/sheet/sheet.ts';

/** What a figure shows, and what its recording has counted beyond the cluster's state. */
export interface FigureSight {
  readonly parts: readonly string[];
  /** The author's notes, by the name of a part or of a card. */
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
  /** How the latest request failed, by the key of the pod that it was for. Those that no pod was chosen for have ''. */
  readonly failing: Readonly<Partial<Record<string, Exclude<RequestEnd, 'answered'>>>>;
  /** No request reaches a pod any more. */
  readonly isClosed?: boolean;
  /** Something is broken in it, so it matters how long things take. */
  readonly isTimed?: boolean;
  /** How many of the recent requests went to each pod, by its key. */
  readonly received: ReadonlyMap<string, number>;
}

export interface FigureContext extends FigureSight {
  readonly sheet: Sheet;
  /** The card for pods without a node stays while it is empty. */
  readonly hasWaiting?: boolean;
}

export interface Gauge {
  /** From long to short. */
  readonly notes: readonly string[];
  /** These two are shares of the bar's length. */
  readonly filled: number;
  readonly threshold?: number;
  readonly isAtLimit?: boolean;
}

/** One thing in a figure. Pipes and arrows join the cards whose objects are related. */
export interface Card {
  readonly id: string;
  readonly objects: readonly KubernetesObject[];
  /** The app that it stands for, also while that has no pods. */
  readonly app?: App;
  /** The height that it would like. It has to make do with less. */
  readonly height: number;
  /** The least width at which its words are whole. */
  readonly width?: number;
  /** The height that it needs, if that depends on its width. */
  heightAt?(width: number): number;
  /** The author's words below it. */
  readonly note?: { readonly name: string; readonly says: string };
  /** What pipes and arrows touch, if that is not its whole area. */
  core?(area: Rect): Rect;
  /** It has a `share` where requests are divided between it and other cards. */
  draw(area: Rect, share?: Gauge): void;
}

export interface FigurePart {
  /** As in `show`. */
  readonly name: string;
  /** Of a namespace: what is drawn around the parts in it, instead of its card, where the layout allows. */
  readonly frame?: { readonly around: (part: FigurePart) => boolean; readonly draw: Card['draw'] };
  /** Its card only keeps the place of an object. */
  readonly isAbsent?: boolean;
  readonly cards: readonly Card[];
  /** The width that it would like beside other parts. */
  readonly weight: number;
}
