import { copyText } from '../../kit/files.ts';
import { say } from '../../session/said.ts';
import type { Session } from '../../session/session.ts';
import { mayShare, SHARE } from '../../session/sharing.ts';
import type { Moment } from '../runs/read.ts';

const moments = () => import('../runs/moment.ts');
const textOfRun = async (run: Moment): Promise<string> =>
  (await import('../../../runs/file/run-file.ts')).writeRun(run);

/** Whoever is given a detour gets its cluster, without the lesson. */
async function currentRun(session: Session): Promise<Moment> {
  const moment = await (await moments()).takeMoment(session);
  const { detour, lesson: _, ...sight } = moment.sight;
  return detour ? { ...moment, sight } : moment;
}

/** Rejects if the user decides to keep it private. */
async function runToShare(session: Session): Promise<Moment> {
  const run = await currentRun(session);
  if (!mayShare(run)) throw new Error(SHARE.keptPrivate);
  return run;
}

/** Puts the run on the clipboard, for a report. */
export const copyRun = (session: Session): Promise<void> => copyText(runToShare(session).then((run) => textOfRun(run)));

/** An address that replays the run up to what is shown. */
export async function linkOfRun(session: Session): Promise<string> {
  const run = await runToShare(session);
  const [{ fragmentOf }, { pictureForLink }] = await Promise.all([moments(), import('./link-picture.ts')]);
  // A run that fits into a link only without its picture goes without.
  const fragment = await fragmentOf({ ...run, picture: await pictureForLink(session, run) }).catch(() =>
    fragmentOf(run),
  );
  return `${location.origin}${location.pathname}${fragment}`;
}

/** Puts such an address on the clipboard, or where there is none into the address bar; says which, or why not. */
export async function copyLink(session: Session): Promise<void> {
  const link = linkOfRun(session);
  try {
    await copyText(link);
    say(session, SHARE.linkCopied);
  } catch {
    await link.then(
      (address) => {
        history.replaceState(null, '', address);
        say(session, SHARE.linkInAddress);
      },
      (error: Error) => say(session, SHARE.noLink(error.message)),
    );
  }
}
