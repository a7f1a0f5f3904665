/** The picture that a link to a long run carries, so that its reader sees something while the run is replayed. */
import type { Run } from '../../../model/runs/run.ts';
import { type Drawing, stillDrawingOf } from '../../../scene/figure/drawing.ts';
import { sceneNow } from '../../session/scene-now.ts';
import type { Session } from '../../session/session.ts';

/** A shorter run is replayed before its picture could be looked at. */
const LONG_RUN_MS = 120_000;
/** About the stage of a laptop. */
const SIZE = { width: 1_100, height: 580 };
/** Compressed, so much adds about 6 kB to a link. */
const MOST_CHARACTERS = 40_000;

/** Undefined for a short run, and for a picture that is too large or cannot be drawn. */
export async function pictureForLink(session: Session, { until }: Run): Promise<Drawing | undefined> {
  if (until.at < LONG_RUN_MS || session.playback.getState().stopped !== undefined) return undefined;
  const drawing = await sceneNow(session, SIZE).then(stillDrawingOf, () => undefined);
  return drawing && JSON.stringify(drawing).length <= MOST_CHARACTERS ? drawing : undefined;
}
