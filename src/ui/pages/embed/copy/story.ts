import type { Run } from '../../../../model/runs/run.ts';
import { toPayload } from '../../../../runs/file/payload.ts';
import { runToPayload } from '../../../../runs/file/run-file.ts';
import { say } from '../../../../words/index.ts';
import { runToShare, shareableOf } from '../../../features/share/run-to-share.ts';
import { clockText } from '../../../kit/time.ts';
import { lessonStore, linkedNameOf } from '../../../lessons/player/store.ts';
import type { Session } from '../../../session/session.ts';
import { SHARE } from '../../../session/sharing.ts';
import { TEXT } from '../text.ts';
import type { Story } from './recipes.ts';

/** Something that can be embedded, and the parts at which it can be cut. */
export interface Offer {
  readonly name: string;
  readonly story: Story;
  /** `to` is absent where the part goes to the end. */
  readonly parts: readonly { readonly name: string; readonly from: string; readonly to?: string }[];
  /** The story without what comes after that part, where it would give that away. */
  readonly upTo?: (last: number) => Promise<Story>;
}

/** The lesson that the reader has opened, and the run, once something was done in it. */
export async function offers(session: Session): Promise<readonly Offer[]> {
  return (await Promise.all([ofLesson(session), ofRun(session)])).filter((offer) => offer !== undefined);
}

async function ofRun(session: Session): Promise<Offer | undefined> {
  // A lesson can be embedded even if its run stays private.
  const run = await runToShare(session).catch((error: Error) => {
    if (![SHARE.cancelled, SHARE.keptPrivate].includes(error.message)) throw error;
  });
  const times = [...new Set(run?.inputs.map(({ at }) => at))];
  if (run === undefined || times.length === 0) return undefined;
  const parts = times.map((at, i) => {
    const next = times[i + 1];
    // An action that was undone may have left a mark at the same time, before this one.
    const mark = session.mirror.record.marks.findLast((one) => one.at === at);
    return {
      name: `${clockText(at).slice(0, -4)} ${mark === undefined ? '' : say(mark.fact)}`,
      from: `${Math.ceil(at) / 1000}`,
      to: next === undefined ? undefined : `${Math.floor(next) / 1000}`,
    };
  });
  const upTo = async (last: number): Promise<Story> => ({
    run: await runToPayload(await before(session, run, times[last + 1])),
  });
  return { name: TEXT.thisRun, story: await upTo(parts.length - 1), parts, upTo };
}

/** The user has chosen what becomes of the Secrets already. Files that only later commands read stay behind too. */
async function before(session: Session, run: Run, time: number | undefined): Promise<Run> {
  if (time === undefined) return run;
  return (await shareableOf(session, { ...run, shown: time })).withSecrets;
}

async function ofLesson(session: Session): Promise<Offer | undefined> {
  const { lesson, text } = lessonStore(session).getState();
  const id = linkedNameOf(lessonStore(session).getState());
  if (lesson === undefined) return undefined;
  const version = lesson.cluster?.version;
  return {
    name: TEXT.theLesson(lesson.title),
    story: { lesson: id ?? (await toPayload(text ?? JSON.stringify(lesson), 'lesson')), ...(version && { version }) },
    parts: lesson.stops.map(({ name }, i) => ({ name, from: `${i + 1}`, to: `${i + 1}` })),
  };
}
