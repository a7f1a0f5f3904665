/**
 * What the scripts of a figure know of each other. `kube-orrery.js` reserves its room, `figures/figure.js` shows its
 * first frame, `figures/player.js` comes with the first press, and `figures/export.js` with the first export.
 */
import type { Look } from '../../../client/export/palette.ts';
import type { Measuring } from '../../../model/figures/size.ts';
import type { Files } from '../../../model/steps/steps.ts';
import type { Still } from '../../../scene/figure/drawing.ts';
import type { Film, Touch } from '../../../scene/figure/film.ts';
import type { TEXT } from './text.ts';
import type { FigureView } from './view.ts';

/** What `data-figure` holds. A build writes all of it; without one, the player fetches the files and draws the still. */
export interface FigureData {
  readonly text: string;
  readonly files?: Files;
  readonly still?: Still;
  /** The id of the films that the build has recorded. */
  readonly recorded?: string;
  /** How many steps the build has counted for a slide. */
  readonly steps?: number;
  /** It fills a slide, and its deck steps through it. */
  readonly isOnSlide?: boolean;
  /** The address that the paths of its files begin at, if that is not the page's. */
  readonly base?: string;
  /** Runs the figure in every way, as a build does, and reports what never comes true. */
  readonly isChecked?: boolean;
}

export type FigureCommand =
  | { readonly command: 'play' | 'pause' | 'toggle' | 'next' | 'previous' | 'restart' | 'menu' | 'still' }
  /** Of the architecture: another part has been chosen, or one of its demos. */
  | { readonly command: 'part' | 'demo' }
  /** The reader's controls go from sentence to sentence, while `next` and `previous` go from step to step. */
  | { readonly command: 'forward' | 'back' }
  /** To a step by its number, or to `start` or `end`. */
  | { readonly command: 'seek'; readonly to: string | number }
  /** To a share of the whole run. */
  | { readonly command: 'scrub'; readonly share: number }
  /** Without an index, these are for the first button, and for the first switch or slider. */
  | { readonly command: 'press'; readonly index?: number }
  | { readonly command: 'set'; readonly index?: number; readonly value: number }
  | { readonly command: 'touch'; readonly touch: Touch }
  | { readonly command: 'act'; readonly act: string | object };

export interface FigurePlayer {
  obey(command: FigureCommand): Promise<void>;
  /** The layout has changed. */
  redraw(): void;
  close(): void;
}

export interface OpenFigure {
  obey(command: FigureCommand): void;
  followTheme(): void;
  close(): void;
}

export interface FileOrder {
  /** A picture shows the moment `ms`, and a movie the whole run. */
  readonly format: 'svg' | 'png' | 'video' | 'gif';
  readonly film: Film;
  readonly ms: number;
  readonly title: string;
  /** What the switches and sliders stand at, in words. */
  readonly setting?: string;
  readonly look?: Look;
  readonly signal: AbortSignal;
  onProgress(done: number): void;
}

/** A figure's labels. The other fields come with a translation, from a script such as `languages/de-figure.js`. */
export type FigureWords = typeof TEXT & {
  readonly code?: string;
  /** For the attribute `lang`. */
  readonly tag?: string;
  /** Why an export has failed, by its English. */
  readonly errors?: Readonly<Record<string, string>>;
};

/** What the scripts leave in the page. */
export interface FigureScope {
  /** By the codes of their languages. */
  orreryFigureWords?: Record<string, FigureWords>;
  /** Packed films, compressed and in base64, by the names of their scripts. */
  orreryRecordings?: Record<string, string>;
  orreryFigure?(host: HTMLElement, room: HTMLElement, data: FigureData, home: URL, sizes: Measuring): OpenFigure;
  orreryFigurePlayer?(view: FigureView, data: FigureData, home: URL): FigurePlayer;
  orreryFigureFiles?(order: FileOrder): Promise<File>;
}

/** The address of one of Orrery's pages, in a figure's language. */
export const pageAt = (path: string, home: URL, { code }: FigureWords): string =>
  new URL(code ? `${path}?lang=${code}` : path, home).href;

const loading = new Map<string, Promise<void>>();

/** Loads one of these scripts once. After a failure, the next call tries again. */
export function loadScript(name: string, home: URL): Promise<void> {
  const loaded =
    loading.get(name) ??
    new Promise<void>((resolve, reject) => {
      const src = `${new URL(`figures/${name}.js`, home)}`;
      const onerror = (): void => {
        loading.delete(name);
        reject(new Error(`${src} could not be loaded`));
      };
      document.head.append(Object.assign(document.createElement('script'), { src, onload: () => resolve(), onerror }));
    });
  loading.set(name, loaded);
  return loaded;
}
