/** What a figure's picture is, whether it shows the map, cards or an idea. */

import type { Scene } from '../kit/scene.ts';
import type { FilmFrame, Span, Tinted } from './film.ts';
import { COMPONENTS } from './kinds.ts';
import type { Plan } from './plan.ts';

/** The words of `show` that are not kinds. */
export const PART_WORDS = [
  'map',
  ...['users', 'pods', 'nodes', 'zones', 'pod', 'probes', 'containers', 'output', 'logs', 'events', 'clock', 'counter'],
  'steps',
  ...COMPONENTS,
];

export interface FigureScene extends Scene, Tinted, Pick<FilmFrame, 'ways'> {
  /** The keys of the pods and ReplicaSets that it draws which were there in the first frame. */
  readonly firstKeys?: readonly string[];
  /** The parts that have nothing to show. */
  readonly empty?: readonly string[];
  /** None of the objects that it is about exists yet. */
  readonly isBlank?: boolean;
  /** With room for this frame and all before it. */
  readonly plan?: Plan;
  /** Of the map and of cards: a frame is a step if this has changed. */
  readonly gist?: string;
  /** Of the picture of an idea: the parts of its sheet that it has drawn on, and why it has nothing to show. */
  readonly used?: readonly Span[];
  readonly lack?: string;
}

/** In pixels. Without a height, the picture is as high as it needs to be. */
export interface Paper {
  readonly width: number;
  readonly height?: number;
}
