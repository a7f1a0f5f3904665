/** Writes and reads the file that a student hands in. */

import { stringsIn } from '../../model/api/unvalidated.ts';
import { HIDDEN_TERMINAL } from '../../model/laptop.ts';
import type { Act } from '../../model/protocol/act.ts';
import type { SavedChoices } from '../../model/protocol/choices.ts';
import type { Run, RunInput } from '../../model/runs/run.ts';
import { CUT_OFF, readJson } from '../../model/text/read-json.ts';
import { whyNotJson } from '../../words/files.ts';
import type { Entry, StopRun } from '../format/calls.ts';
import {
  type HandIn,
  type Homework,
  isWorkedOn,
  type StopWork,
  type StudentInput,
  TOUCHES,
} from '../format/homework.ts';
import { MARKING_RULES } from '../format/lesson.ts';
import { TEXT } from './homework-text.ts';

export const MAX_HAND_IN_BYTES = 8_000_000;
const NAME_LENGTH = 100;

/** How far a student has come. */
interface StudentProgress {
  readonly answers: Readonly<Record<number, number>>;
  readonly visits: readonly (Entry & { readonly stopRun?: StopRun })[];
}

export function handInOf(
  { of, lesson }: Homework,
  run: Run,
  { answers, visits }: StudentProgress,
  student: string,
  more: Pick<HandIn, 'studentId' | 'earlier' | 'written'> = {},
): HandIn {
  const stops = visits.map(({ at, stopRun }, i): StopWork => {
    const stop = lesson.stops[i];
    const answerText = stop?.question?.answers[answers[i] ?? -1]?.text;
    if (stop === undefined || !isWorkedOn(stop)) return { answer: answers[i], answerText, isPlayed: stopRun && true };
    const end = visits[i + 1]?.from ?? run.until.at;
    // The files of the next stop are written at the very moment at which this one is left.
    const isOwn = (one: RunInput): boolean =>
      one.at >= at && (one.at < end || (one.at === end && !(visits[i + 1] && isSaving(one))));
    const inputs = run.inputs.filter(isOwn).flatMap((one) => inputOf(one, one.at - at) ?? []);
    return { ...(stop.question && { answer: answers[i], answerText }), ms: end - at, inputs };
  });
  const typed = stringsIn(stops).join('\n');
  const names = namesIn(run.choices, (suffix) => typed.includes(suffix));
  const seed = run.options.seed ?? 1;
  return { format: 'orrery-hand-in', version: 1, rules: MARKING_RULES, student, ...more, of, seed, stops, names };
}

/** The work of a student who may have gone back: `shown` ends at the present stop, and the later ones stay as they are in `whole`. So do its rules. */
export function withLaterStops(shown: HandIn, whole: HandIn | undefined): HandIn {
  if (whole === undefined) return shown;
  const stops = [...shown.stops, ...whole.stops.slice(shown.stops.length)];
  const names = Object.fromEntries(
    Object.keys({ ...whole.names, ...shown.names }).map((key) => [key, { ...whole.names[key], ...shown.names[key] }]),
  );
  return { ...shown, rules: whole.rules, stops, names, versions: whole.versions };
}

/** The work as it is when the student goes to a stop. Work on later stops is kept as a version, unless the last one is the same. */
export function beforeGoingTo(work: HandIn, index: number): HandIn {
  const { stops, versions = [] } = work;
  const inputsIn = (some: readonly StopWork[] = []): string =>
    JSON.stringify(some.flatMap(({ inputs = [] }) => inputs));
  const hasLaterWork = stops.slice(index + 1).some(({ inputs = [] }) => inputs.length > 0);
  const isSafe = !hasLaterWork || inputsIn(stops) === inputsIn(versions.at(-1));
  return isSafe ? work : { ...work, versions: [...versions, stops] };
}

const isSaving = ({ input }: RunInput): boolean => input.act === 'type' && input.terminal === HIDDEN_TERMINAL;

function inputOf({ input, refused }: RunInput, ms: number): StudentInput | undefined {
  // What has prepared the stop may have ended at its very beginning.
  if (!refused && ms > 0 && TOUCHES.includes(input.act)) return { ms, touch: input as Act };
  if (refused || !('terminal' in input) || input.terminal === 'lesson') return undefined;
  const { terminal } = input;
  if (input.act === 'leaveEditor') return { ms, terminal, leaveEditor: input.text ?? null };
  if (input.act === 'download')
    return { ms, terminal, download: input.text ?? '', status: input.status, url: input.url };
  if (input.act !== 'type' || input.text === '') return undefined;
  const [, save, text = ''] =
    (terminal === HIDDEN_TERMINAL && /^cat > (\S+) <<'\w+'\n(.*)\n\w+\n$/s.exec(input.text)) || [];
  return save === undefined ? { ms, terminal, type: input.text } : { ms, save, text };
}

/** Only the suffixes of generated names: a node or an address that a file asks for could solve a task. */
function namesIn(choices: unknown, isWanted: (suffix: string) => boolean = () => true): SavedChoices {
  const isKept = ([index, suffix]: [string, unknown]): boolean =>
    /^\d+$/.test(index) && typeof suffix === 'string' && /^[a-z0-9]{5}$/.test(suffix) && isWanted(suffix);
  const entries = Object.entries(Object(choices)).flatMap(([key, values]) => {
    const kept = key.startsWith('name ') ? Object.entries(Object(values)).filter(isKept) : [];
    return kept.length === 0 ? [] : [[key, Object.fromEntries(kept)]];
  });
  return Object.fromEntries(entries);
}

/** A name on one line, without characters that would steer a terminal or turn the text around. */
export const plainName = (name: string): string =>
  name
    .replace(/[\s\p{Cc}\u202a-\u202e\u2066-\u2069]+/gu, ' ')
    .trim()
    .slice(0, NAME_LENGTH);

export const isHandInText = (text: string): boolean => /"format"\s*:\s*"orrery-hand-in"/.test(text);

/** The work in a file, or what is wrong with the file. Whatever else it holds, such as a score, is not even read. */
export function readHandIn(text: string): HandIn | { readonly problem: string; readonly student?: string } {
  if (text.trim() === '') return { problem: TEXT.file.empty };
  if (/"format"\s*:\s*"orrery-run"/.test(text.slice(0, 200))) return { problem: TEXT.file.isRun };
  if (!isHandInText(text)) return { problem: TEXT.file.noHandIn };
  const json = readJson(text);
  if ('mistake' in json) {
    const student = /"student"\s*:\s*"([^"\\]*)"/.exec(text)?.[1];
    const problem = json.mistake.cause === CUT_OFF ? TEXT.file.cutOff : whyNotJson(json.mistake);
    return { problem, student: student && plainName(student) };
  }
  const file = json.value as HandIn;
  if (file.format !== 'orrery-hand-in') return { problem: TEXT.file.noHandIn };
  const student = plainName(typeof file.student === 'string' ? file.student : '');
  if (typeof file.version !== 'number') return { problem: TEXT.file.damaged('version'), student };
  if (file.version !== 1 || Number(file.rules) > MARKING_RULES) return { problem: TEXT.file.otherVersion, student };
  const damaged = damagedField(file);
  if (damaged !== undefined) return { problem: TEXT.file.damaged(damaged), student };
  const { format, version, rules, studentId, of, seed, stops, earlier, versions, written, ticks } = file;
  const id = typeof studentId === 'string' && { studentId: plainName(studentId) };
  const more = {
    ...(rules && { rules }),
    ...(earlier && { earlier }),
    ...(versions && { versions }),
    ...(written && { written }),
    ...(ticks && { ticks }),
  };
  return { format, version, student, ...id, of, seed, stops, ...more, names: namesIn(file.names) };
}

const isTime = (ms: unknown): boolean => typeof ms === 'number' && ms >= 0 && Number.isFinite(ms);

function damagedField(file: HandIn): string | undefined {
  const { rules = MARKING_RULES, of, seed, stops, earlier, written, versions = [] } = file;
  if (!Number.isInteger(rules)) return 'rules';
  if (![of?.title, of?.stops, of?.setup].every((one) => typeof one === 'string')) return 'of';
  if (!Number.isSafeInteger(seed)) return 'seed';
  if (!Object.values(earlier ?? {}).every((choice) => Number.isInteger(choice?.answer))) return 'earlier';
  if (!Object.values(written ?? {}).every((text) => typeof text === 'string')) return 'written';
  if (!Array.isArray(versions) || versions.some(damagedStop)) return 'versions';
  return damagedStop(stops);
}

function damagedStop(stops: readonly StopWork[]): string | undefined {
  if (!Array.isArray(stops)) return 'stops';
  for (const [i, stop] of (stops as readonly StopWork[]).entries()) {
    if (typeof stop !== 'object' || stop === null) return `stops[${i}]`;
    const { answer = 0, ms = 0, inputs = [] } = stop;
    if (!Number.isInteger(answer)) return `stops[${i}].answer`;
    if (!isTime(ms)) return `stops[${i}].ms`;
    if (!Array.isArray(inputs)) return `stops[${i}].inputs`;
    const wrong = inputs.findIndex((input, k) => !isTime(input?.ms) || input.ms < (inputs[k - 1]?.ms ?? 0));
    if (wrong >= 0) return `stops[${i}].inputs[${wrong}].ms`;
  }
  return undefined;
}
