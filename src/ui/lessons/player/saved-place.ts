/** Reads what a saved run says of its lesson. What makes no sense is left out, because the run must not be lost. */
import { isViewAddress } from '../../../model/view-addresses.ts';
import { has } from '../../kit/has-shape.ts';
import type { SavedGuide } from '../../session/guide.ts';
import type { Detour } from './detour-store.ts';
import type { LessonPlace } from './store.ts';

interface SavedPlace {
  /** By its name, or with its text. */
  readonly lesson?: { readonly id?: string; readonly text?: string; readonly place: LessonPlace };
  /** The run is a detour from that place. */
  readonly detour?: Detour;
}

export function placeIn(saved: SavedGuide): SavedPlace {
  const { lesson, detour } = Object(saved);
  return {
    ...(typeof (lesson?.text ?? lesson?.id) === 'string' && isPlace(lesson.place) && { lesson }),
    ...(isDetour(detour) && { detour }),
  };
}

const isDetour = (detour: Detour): boolean =>
  has(detour, { auto: 'string' }) &&
  has(detour.start, { at: 'number', after: 'number', inputs: 'number' }) &&
  (detour.leftBySlides === undefined || Array.isArray(detour.leftBySlides?.faults)) &&
  has(detour.held, { at: 'number' }) &&
  has(detour.held.view, { address: 'string', choices: 'object', outer: 'string' }) &&
  isViewAddress(detour.held.view.address);

const isPlace = (place: LessonPlace): boolean =>
  has(place, { index: 'number', phase: 'string', answers: 'object' }) &&
  [place.moves ?? 0, place.par ?? 0].every(Number.isInteger) &&
  (place.attempt === undefined ||
    (has(place.attempt, { startedAt: 'number' }) && Array.isArray(place.attempt.flagged))) &&
  Array.isArray(place.visits) &&
  place.index in place.visits &&
  place.visits.every((visit) => has(visit, { at: 'number', names: 'object' }));
