/** Keeps a student's work in a learning platform, and reports its score, by SCORM 1.2's run-time API. */
import type { HandIn, LessonSignature, StopWork } from '../../../lessons/format/homework.ts';
import { fromPayload, toPayload } from '../../../runs/file/payload.ts';
import { browserKeeper, type Keeper, type Standing, workIn } from './keeper.ts';

export interface ScormApi {
  LMSInitialize(nothing: ''): string;
  LMSFinish(nothing: ''): string;
  LMSCommit(nothing: ''): string;
  LMSGetValue(element: string): string;
  LMSSetValue(element: string, value: string): string;
}

/** The length of `cmi.suspend_data`. */
const MOST_CHARACTERS = 4_096;

/** The platform offers its API in a window around this one, or around the one that has opened it. */
export function findApi(from: Window | null, depth = 0): ScormApi | undefined {
  if (from === null || depth > 20) return undefined;
  try {
    const { API } = from as { API?: ScormApi };
    if (API?.LMSInitialize !== undefined) return API;
  } catch {
    // A window of another origin, above which there may be one of ours again.
  }
  return findApi(from.parent === from ? from.opener : from.parent, depth + 1);
}

/** Some platforms answer with a boolean, against the standard. */
const isTrue = (answer: unknown): boolean => String(answer) === 'true';

export class LmsKeeper implements Keeper {
  readonly place = 'lms';
  readonly key: string;
  private readonly api: ScormApi;
  /** The platform has room for only a few thousand characters, so the browser keeps the whole work too. */
  private readonly whole: Keeper;
  private readonly began = Date.now();
  private reported = '';
  private isClosed = false;

  constructor(api: ScormApi, of: LessonSignature) {
    this.api = api;
    api.LMSInitialize('');
    this.whole = browserKeeper(of, `lms ${this.get('cmi.core.student_id')}`);
    this.key = this.whole.key;
    if (['', 'not attempted'].includes(this.get('cmi.core.lesson_status')))
      this.set('cmi.core.lesson_status', 'incomplete');
    this.set('cmi.core.exit', 'suspend');
  }

  async load(): ReturnType<Keeper['load']> {
    const payload = this.get('cmi.suspend_data');
    // A new attempt begins anew, whatever the browser has.
    if (payload === '') return undefined;
    const text = await fromPayload(payload, 'work').catch(() => '');
    const kept = workIn(text);
    const whole = await this.whole.load();
    const sizeOf = (work: HandIn): number => JSON.stringify(withoutClock(work)).length;
    const work = whole && (!kept || (whole.seed === kept.seed && sizeOf(whole) >= sizeOf(kept))) ? whole : kept;
    const done: unknown = kept && JSON.parse(text).done;
    return work && Array.isArray(done) ? { ...work, done } : work;
  }

  async save(work: HandIn, standing: Standing): Promise<boolean> {
    const { earned, possible, done, isFinished } = standing;
    await this.whole.save(work, standing);
    const news = JSON.stringify([withoutClock(work), earned, isFinished]);
    if (news === this.reported) return true;
    const payload = await payloadOf(work, done);
    if (this.isClosed) return false;
    // On another computer the work may be shorter than it was, but the score never falls.
    const score = Math.max(Number(this.get('cmi.core.score.raw')) || 0, Math.round((100 * earned) / (possible || 1)));
    const mastery = Number.parseFloat(this.get('cmi.student_data.mastery_score'));
    const status = Number.isNaN(mastery) ? 'completed' : score >= mastery ? 'passed' : 'failed';
    // When a student leaves, a platform such as Moodle turns any score into passed or failed if there is a pass mark.
    const reportsScore = possible > 0 && (isFinished || Number.isNaN(mastery));
    const isSet = [
      this.set('cmi.suspend_data', payload),
      this.set('cmi.core.lesson_location', String(work.stops.length)),
      ...(reportsScore
        ? [
            this.set('cmi.core.score.min', '0'),
            this.set('cmi.core.score.max', '100'),
            this.set('cmi.core.score.raw', String(score)),
          ]
        : []),
      // With `suspend`, a platform keeps the attempt open and may not record its result.
      this.set('cmi.core.exit', isFinished ? '' : 'suspend'),
      !isFinished || this.set('cmi.core.lesson_status', status),
    ].every(Boolean);
    const isKept = isTrue(this.api.LMSCommit('')) && isSet;
    if (isKept) this.reported = news;
    return isKept;
  }

  /** When the page is left. */
  close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    const seconds = Math.floor((Date.now() - this.began) / 1000);
    const parts = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
    this.set('cmi.core.session_time', parts.map((part) => String(part).padStart(2, '0')).join(':'));
    this.api.LMSCommit('');
    this.api.LMSFinish('');
  }

  private get(element: string): string {
    return String(this.api.LMSGetValue(element) ?? '');
  }

  private set(element: string, value: string): boolean {
    return isTrue(this.api.LMSSetValue(element, value));
  }
}

/** That time has passed is no news for the platform. */
const withoutClock = ({ stops }: HandIn): StopWork[] => stops.map((stop) => ({ ...stop, ms: undefined }));

/**
 * As much of the work as fits: without the versions of a file that were saved over at once, then without its last stops
 * and inputs. The items that are `done` always fit, so they stay done on another computer.
 */
async function payloadOf(work: HandIn, done: readonly string[]): Promise<string> {
  const stops = work.stops.map(({ inputs, answerText: _, ...stop }) => ({
    ...stop,
    inputs: inputs?.filter((input, i) => !('save' in input && (inputs[i + 1] as typeof input)?.save === input.save)),
  }));
  const fitting = async (count: number): Promise<string | undefined> => {
    const text = JSON.stringify({ ...work, stops: firstOf(stops, count), versions: undefined, done });
    const payload = await toPayload(text, 'work').catch(() => undefined);
    return payload !== undefined && payload.length <= MOST_CHARACTERS ? payload : undefined;
  };
  let fits = 0;
  let tooMany = stops.reduce((sum, { inputs = [] }) => sum + 1 + inputs.length, 0);
  const whole = await fitting(tooMany);
  if (whole !== undefined) return whole;
  while (tooMany - fits > 1) {
    const count = Math.floor((fits + tooMany) / 2);
    if (await fitting(count)) fits = count;
    else tooMany = count;
  }
  return (await fitting(fits)) ?? '';
}

/** The beginning of the work. Each stop and each input counts as one. */
function firstOf(stops: readonly StopWork[], count: number): StopWork[] {
  const [stop, ...rest] = stops;
  if (stop === undefined || count <= 0) return [];
  const { inputs = [] } = stop;
  if (inputs.length < count) return [stop, ...firstOf(rest, count - 1 - inputs.length)];
  return [{ ...stop, ms: inputs[count - 1]?.ms, inputs: inputs.slice(0, count - 1) }];
}
