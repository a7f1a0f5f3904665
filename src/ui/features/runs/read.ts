import type { Telling } from '../../../model/protocol/story.ts';
import type { Run } from '../../../model/runs/run.ts';
import type { Selection } from '../../../model/state/selection.ts';
import { isViewAddress } from '../../../model/view-addresses.ts';
import { readRun } from '../../../runs/file/run-file.ts';
import type { Camera } from '../../session/camera.ts';
import { TELLINGS } from '../../session/preferences.ts';
import type { Detour } from '../lesson/detour.ts';
import type { LessonPlace } from '../lesson/store.ts';

/** How somebody looked at a run. */
export interface Sight {
  readonly telling?: Telling;
  readonly selection?: Selection;
  /** The address of the view. */
  readonly view?: string;
  /** The map's layers, if the reader has chosen them. */
  readonly layers?: string;
  /** The ids of the map's rows, from the top. */
  readonly rows?: readonly string[];
  readonly camera?: Camera;
  /** By its name, or with its text. */
  readonly lesson?: { readonly id?: string; readonly text?: string; readonly place: LessonPlace };
  /** The run is a detour from that place. */
  readonly detour?: Detour;
}

/** A saved run with one more field, which versions that do not know it pass over. */
export interface Moment extends Run {
  readonly sight: Sight;
}

/** Throws for a run that is wrong. What makes no sense in its sight is left out: the run is what must not be lost. */
export function readMoment(text: string): Moment {
  const run = readRun(text);
  const { telling, selection, view, layers, rows, camera, lesson, detour } = Object(JSON.parse(text).sight);
  const sight: Sight = {
    ...(TELLINGS.includes(telling) && { telling }),
    ...(SELECTIONS.has(selection?.type) && has(selection, SELECTIONS.get(selection.type)) && { selection }),
    ...(typeof view === 'string' && isViewAddress(view) && { view }),
    ...(typeof layers === 'string' && { layers }),
    ...(Array.isArray(rows) && rows.every((id) => typeof id === 'string') && { rows }),
    ...(has(camera, { x: 'number', y: 'number', zoom: 'number' }) && camera.zoom > 0 && { camera }),
    ...(typeof (lesson?.text ?? lesson?.id) === 'string' && isPlace(lesson.place) && { lesson }),
    ...(isDetour(detour) && { detour }),
  };
  return { ...run, sight };
}

type Shape = Readonly<Record<string, 'string' | 'number' | 'object'>>;

const SELECTIONS = new Map<string, Shape>([
  ['object', { key: 'string' }],
  ['component', { address: 'string' }],
  ['machine', { name: 'string' }],
  ['message', { id: 'number' }],
  ['ghost', { component: 'string' }],
]);

const has = (value: unknown, shape: Shape = {}): boolean =>
  Object.entries(shape).every(([name, type]) => typeof (Object(value)[name] ?? undefined) === type);

const isDetour = (detour: Detour): boolean =>
  has(detour, { auto: 'string' }) &&
  has(detour.start, { at: 'number', after: 'number', inputs: 'number' }) &&
  (detour.leftBySlides === undefined || Array.isArray(detour.leftBySlides?.faults)) &&
  has(detour.held, { at: 'number' }) &&
  has(detour.held.view, { address: 'string', choices: 'object', outer: 'string' }) &&
  isViewAddress(detour.held.view.address);

const isPlace = (place: LessonPlace): boolean =>
  has(place, { index: 'number', phase: 'string', answers: 'object' }) &&
  Number.isInteger(place.moves ?? 0) &&
  (place.attempt === undefined ||
    (has(place.attempt, { startedAt: 'number' }) && Array.isArray(place.attempt.flagged))) &&
  Array.isArray(place.visits) &&
  place.index in place.visits &&
  place.visits.every((visit) => has(visit, { at: 'number', names: 'object' }));
