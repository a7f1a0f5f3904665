import type { Telling } from '../../../model/protocol/story.ts';
import type { Run } from '../../../model/runs/run.ts';
import type { Selection } from '../../../model/state/selection.ts';
import { isViewAddress } from '../../../model/view-addresses.ts';
import { readRun } from '../../../runs/file/run-file.ts';
import type { Drawing } from '../../../scene/figure/drawing.ts';
import { has, type Shape } from '../../kit/has-shape.ts';
import type { Camera } from '../../session/camera.ts';
import { type Drafts, readDrafts } from '../../session/drafts.ts';
import type { SavedGuide } from '../../session/guide.ts';
import { TELLINGS } from '../../session/preferences.ts';

/** How somebody looked at a run. */
export interface Sight extends SavedGuide {
  readonly telling?: Telling;
  readonly selection?: Selection;
  /** The address of the view. */
  readonly view?: string;
  /** The map's layers, if the reader has chosen them. */
  readonly layers?: string;
  /** The ids of the map's rows, from the top. */
  readonly rows?: readonly string[];
  readonly camera?: Camera;
}

/** A saved run with further fields, which versions that do not know them pass over. */
export interface Moment extends Run {
  readonly sight: Sight;
  /** The editor's tabs. Only the user's own copies have them. */
  readonly drafts?: Drafts | undefined;
  /** What the stage showed. Only links to long runs have it, and whoever paints it lets only plain shapes through. */
  readonly picture?: Drawing | undefined;
}

/** Throws for a run that is wrong. What makes no sense in its sight is left out: the run is what must not be lost. */
export function readMoment(text: string): Moment {
  const run = readRun(text);
  const { sight: given, picture, drafts } = JSON.parse(text);
  const { telling, selection, view, layers, rows, camera, lesson, detour } = Object(given);
  const sight: Sight = {
    ...(TELLINGS.includes(telling) && { telling }),
    ...(SELECTIONS.has(selection?.type) && has(selection, SELECTIONS.get(selection.type)) && { selection }),
    ...(typeof view === 'string' && isViewAddress(view) && { view }),
    ...(typeof layers === 'string' && { layers }),
    ...(Array.isArray(rows) && rows.every((id) => typeof id === 'string') && { rows }),
    ...(has(camera, { x: 'number', y: 'number', zoom: 'number' }) && camera.zoom > 0 && { camera }),
    ...(lesson !== undefined && { lesson }),
    ...(detour !== undefined && { detour }),
  };
  return {
    ...run,
    sight,
    ...(Array.isArray(picture?.groups) && { picture }),
    ...(drafts && { drafts: readDrafts(drafts) }),
  };
}

const SELECTIONS = new Map<string, Shape>([
  ['object', { key: 'string' }],
  ['component', { address: 'string' }],
  ['machine', { name: 'string' }],
  ['message', { id: 'number' }],
  ['ghost', { component: 'string' }],
]);
