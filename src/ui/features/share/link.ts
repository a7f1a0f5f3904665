import type { Run } from '../../../model/runs/run.ts';
import { copyText } from '../../kit/files.ts';
import { say } from '../../session/said.ts';
import type { Session } from '../../session/session.ts';
import { SHARE } from '../../session/sharing.ts';
import type { Prepared } from './shared-moment.ts';

const code = () => import('./shared-moment.ts');

type Write = (session: Session, prepared: Prepared, run: Run) => Promise<string>;

const asAddress: Write = async (...given) => (await code()).addressOf(...given);

const asFile: Write = async (_, prepared, run) => {
  const sight = (await code()).sightOf(prepared, run);
  return (await import('../../../runs/file/run-file.ts')).writeRun({ ...run, sight });
};

/** An address that replays the run up to what is shown. Rejects if the user decides to keep it private. */
export async function linkOfRun(session: Session): Promise<string> {
  const { prepareMoment, chosenRun } = await code();
  const prepared = await prepareMoment(session);
  const run = await chosenRun(session, prepared.about);
  if (run === undefined) throw new Error(SHARE.cancelled);
  return asAddress(session, prepared, run);
}

/** Puts the run on the clipboard, for a report. */
export async function copyRun(session: Session): Promise<void> {
  if (!(await copy(session, asFile))?.isCopied) throw new Error(SHARE.cancelled);
}

/** Puts such an address on the clipboard, or where there is none into the address bar; says which, or why not. */
export async function copyLink(session: Session): Promise<void> {
  try {
    const copied = await copy(session, asAddress);
    if (copied === undefined) return;
    if (!copied.isCopied) history.replaceState(null, '', copied.text);
    const done = copied.isSameRun ? SHARE.linkCopied : SHARE.changedLinkCopied;
    say(session, copied.isCopied ? done : SHARE.linkInAddress);
  } catch (error) {
    say(session, SHARE.noLink((error as Error).message));
  }
}

interface Copied {
  readonly text: string;
  readonly isCopied: boolean;
  /** It has no stand-ins, and ends like the user's own. */
  readonly isSameRun: boolean;
}

/** Undefined if the user has cancelled. The clipboard is written in a click: this one, or the one that answers the question. */
async function copy(session: Session, write: Write): Promise<Copied | undefined> {
  const preparing = code().then(({ prepareMoment }) => prepareMoment(session));
  const atOnce = preparing.then(async (prepared) =>
    (await code()).needsQuestion(prepared.about) ? undefined : write(session, prepared, prepared.about.run),
  );
  const first = isCopied(atOnce.then((text) => text ?? Promise.reject(new Error(SHARE.cancelled))));
  const plain = await atOnce;
  if (plain !== undefined) return { text: plain, isCopied: await first, isSameRun: true };
  const prepared = await preparing;
  const run = await (await code()).chosenRun(session, prepared.about);
  if (run === undefined) return undefined;
  const text = write(session, prepared, run);
  const { replaced, changes, run: withStandIns } = prepared.about;
  const isSameRun = run !== withStandIns || (replaced.length === 0 && changes === undefined);
  return { isCopied: await isCopied(text), text: await text, isSameRun };
}

function isCopied(text: Promise<string>): Promise<boolean> {
  return Promise.allSettled([text, copyText(text)]).then(([, { status }]) => status === 'fulfilled');
}
