import type { Damage, LatestCommand } from '../../../../lessons/format/calls.ts';
import type { Task } from '../../../../lessons/format/lesson.ts';
import type { Shortfall, TaskMark } from '../../../../lessons/format/tasks.ts';
import { textOfShortfall } from '../../../../lessons/homework/attempt-text.ts';
import { type Conditions, leavesOf, pathsIn } from '../../../../model/steps/conditions.ts';
import { errorIn } from '../../../../model/text/common-mistakes.ts';
import { habitOf, slipOf } from '../../../features/coach/commands.ts';
import { punctuationSlipOf } from '../../../features/coach/lookalikes.ts';
import { TEXT } from '../../../features/coach/text.ts';
import { appliesFile, type Draft, needsApply } from '../../../lessons/tasks/drafts.ts';
import { TEXT as STOP } from './text.ts';

export interface Advice {
  readonly text?: string;
  /** The real error that it is about. */
  readonly error?: string;
  /** It answers a command, perhaps one that printed no error, and is outdated by the next one. */
  readonly isReply?: boolean;
  /** It only says what the editor shows too. */
  readonly isInEditor?: boolean;
}

/** Whether a hint tells good news, which must not stand above an error: a request gets through that the task asks for. */
function isProgress({ until }: Task, when: Conditions = []): boolean {
  const waysIn = (conditions: Conditions): string[] =>
    [conditions].flat().flatMap(({ reaches, from, count }) => (reaches && count !== 0 ? `${from} ${reaches}` : []));
  return waysIn(when).some((way) => waysIn(until).includes(way));
}

/** A hint that looks only at the consequences of a shortfall may blame something else, so it gives way. */
function objectionOf(shortfall: Shortfall, hint?: { readonly when?: Conditions; readonly text: string }): string {
  if (hint === undefined || !isAbout(shortfall, hint.when)) return textOfShortfall(shortfall);
  // No hint knows that an image cannot be pulled.
  return isUnpulled(shortfall) ? `${textOfShortfall(shortfall)} ${hint.text}` : hint.text;
}

const isUnpulled = ({ why }: Shortfall): boolean => why === 'unpulled' || why === 'unlisted';

function isAbout(shortfall: Shortfall, when: Conditions = []): boolean {
  const { why, kind, field } = shortfall;
  const leaves = leavesOf(when);
  if (why === 'misnamed' || why === 'elsewhere')
    return leaves.some(({ pods, objects }) => (pods ? 'Pod' : objects?.split('/')[0]) === kind);
  const word = field?.split('.').at(-1) ?? (isUnpulled(shortfall) ? 'image' : why);
  return leaves.some(({ where }) => pathsIn(where).some((path) => path.includes(word)));
}

/** The lesson's own words about an object that is gone, if the hint that applies names it. */
export function answerToLoss({ kind, name, isGone }: Damage, task?: Task, mark?: TaskMark): string | undefined {
  const { when = [], text } = task?.hints?.[mark?.hint ?? -1] ?? {};
  const isNamed = [when].flat().some(({ pods, objects }) => (objects ?? `Pod/${pods}`) === `${kind}/${name}`);
  return isGone && isNamed ? text : undefined;
}

/** From 1.36 on, `kubectl describe` prints Events only for a single object that was not found by a prefix. */
function missingEventsOf({ solution = [] }: Task, line: string, output: string): string | undefined {
  const needsEvents = solution.some((step) => typeof step === 'string' && step.includes('--show-events'));
  const hasDescribedPods = /\bdescribe\s+po[^|]*$/.test(line) && output.includes('Tolerations:');
  return needsEvents && hasDescribedPods && !output.includes('Events:') ? TEXT.noEvents : undefined;
}

/** `docker run` works, but on the laptop, where it does nothing for a task about the cluster. */
function besideClusterOf({ solution = [] }: Task, line: string): string | undefined {
  const needsDocker = solution.some((step) => typeof step === 'string' && /\bdocker\b/.test(step));
  return !needsDocker && /^\s*(sudo +)?docker +(container +)?run\b/.test(line) ? TEXT.habits.run : undefined;
}

/** Chooses what to say about an open task. What is about the reader's latest act comes before a hint about the cluster. */
export function adviceOn(
  task: Task,
  mark: TaskMark | undefined,
  { line = '', output = '', shortfall }: Partial<LatestCommand> & { readonly shortfall?: Shortfall },
  drafts: Readonly<Record<string, Draft | undefined>>,
  isUnderWay = false,
  pods: readonly string[] = [],
): Advice {
  const error = errorIn(output);
  const hint = task.hints?.[mark?.hint ?? -1];
  const isAboutCommand = [hint?.when ?? []]
    .flat()
    .some((one) => one.latest || (one.output && output.includes(one.output)));
  // No hint knows that a sign only looks right.
  const answer = (error && punctuationSlipOf(line)) ?? (isAboutCommand ? hint?.text : undefined);
  const mistake = mark?.mistake && TEXT.mistakes[mark.mistake];
  const applied = Object.keys(drafts).find((name) => appliesFile(line, name));
  const edited = Object.keys(drafts).find((name) => drafts[name]?.isUnapplied && needsApply(task, name));
  if (applied === undefined && (edited === undefined || drafts[edited]?.editedAfter !== line)) {
    const own =
      habitOf(line, output) ??
      besideClusterOf(task, line) ??
      missingEventsOf(task, line, output) ??
      (error && (slipOf(line, output, pods) ?? mistake));
    if (own) return { text: answer ?? own, error, isReply: true };
  }
  if (edited !== undefined)
    return drafts[edited]?.mistake ? { text: TEXT.marked(edited) } : { text: TEXT.unapplied(edited), isInEditor: true };
  // The editor explains this mistake at its line, and the terminal has the error.
  if (error && applied && drafts[applied]?.mistake) return { text: TEXT.marked(applied) };
  const ofFile = error && applied && (answer ?? slipOf(line, output));
  if (error && !ofFile && !isAboutCommand && isProgress(task, hint?.when))
    return /^(curl|wget):/.test(error) ? { text: STOP.tooEarly } : { text: mistake, error };
  const waiting = !error && isUnderWay ? TEXT.underWay : undefined;
  if (shortfall && !error && !isAboutCommand) return { text: objectionOf(shortfall, hint) };
  return { text: ofFile || (hint?.text ?? mistake ?? waiting), error };
}
