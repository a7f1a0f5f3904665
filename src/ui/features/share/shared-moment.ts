import type { Run } from '../../../model/runs/run.ts';
import { type Shareable, withNewHashes } from '../../../model/runs/sharing.ts';
import { guideOf } from '../../session/guide.ts';
import type { Session } from '../../session/session.ts';
import { fragmentOf, sightNow } from '../runs/moment.ts';
import type { Sight } from '../runs/read.ts';
import { pictureForLink } from './link-picture.ts';
import { prepare } from './run-to-share.ts';

export { chosenRun, needsQuestion } from './run-to-share.ts';

export interface Prepared {
  readonly about: Shareable;
  readonly sight: Sight;
}

/** Whoever is given a detour gets its cluster, without the lesson. */
export async function prepareMoment(session: Session): Promise<Prepared> {
  const { telling, selection, view, layers, rows, camera, detour } = sightNow(session);
  const sight = {
    telling,
    selection,
    view,
    layers,
    rows,
    camera,
    ...(!detour && { lesson: guideOf(session)?.lessonSoFar?.() }),
  };
  return { about: await prepare(session, sight), sight };
}

/** What was shown, by the names that it has in one of the prepared runs. */
export const sightOf = ({ about, sight }: Prepared, run: Run): Sight =>
  run === about.run ? withNewHashes(sight, about.renamed) : sight;

/** The address of one of the prepared runs. */
export async function addressOf(session: Session, prepared: Prepared, run: Run): Promise<string> {
  const { about } = prepared;
  const sight = sightOf(prepared, run);
  // The picture is of the stage, which may show a real value.
  const picture = about.replaced.length === 0 ? await pictureForLink(session, run) : undefined;
  // A run that fits into a link only without its picture goes without.
  const fragment = await fragmentOf({ ...run, sight, picture }).catch(() => fragmentOf({ ...run, sight }));
  return `${location.origin}${location.pathname}${fragment}`;
}
