import { toPayload } from '../../../../runs/file/payload.ts';
import { runToPayload } from '../../../../runs/file/run-file.ts';
import { say } from '../../../../words/index.ts';
import { takeMoment } from '../../../features/runs/moment.ts';
import { clockText } from '../../../kit/time.ts';
import { lessonStore, linkedNameOf } from '../../../lessons/player/store.ts';
import type { Session } from '../../../session/session.ts';
import { mayShare } from '../../../session/sharing.ts';
import { TEXT } from '../text.ts';
import type { Story } from './recipes.ts';

/** Something that can be embedded, and the parts at which it can be cut. */
export interface Offer {
  readonly name: string;
  readonly story: Story;
  /** `to` is absent where the part goes to the end. */
  readonly parts: readonly { readonly name: string; readonly from: string; readonly to?: string }[];
}

/** The lesson that the reader has opened, and the run, once something was done in it. */
export async function offers(session: Session): Promise<readonly Offer[]> {
  return (await Promise.all([ofLesson(session), ofRun(session)])).filter((offer) => offer !== undefined);
}

async function ofRun(session: Session): Promise<Offer | undefined> {
  const { sight: _, ...run } = await takeMoment(session, true);
  const times = [...new Set(run.inputs.map(({ at }) => at))];
  if (times.length === 0 || !mayShare(run)) return undefined;
  const parts = times.map((at, i) => {
    const next = times[i + 1];
    const mark = session.mirror.record.marks.find((one) => one.at >= at && one.at < (next ?? Number.POSITIVE_INFINITY));
    return {
      name: `${clockText(at).slice(0, -4)} ${mark === undefined ? '' : say(mark.fact)}`,
      from: `${Math.ceil(at) / 1000}`,
      to: next === undefined ? undefined : `${Math.floor(next) / 1000}`,
    };
  });
  return { name: TEXT.thisRun, story: { run: await runToPayload({ ...run, shown: undefined }) }, parts };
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
