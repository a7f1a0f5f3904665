import { dump } from 'js-yaml';
import type { Draft, DraftedStop } from '../../../lessons/format/calls.ts';
import { type Lesson, type Stop, shownAt, viewAt } from '../../../lessons/format/lesson.ts';
import { firstNeededFor } from '../../../lessons/format/stop-kinds.ts';
import type { Step } from '../../../model/steps/steps.ts';
import { recordedStop } from './recorded-stop.ts';
import type { LessonPlace } from './store.ts';
import { TEXT } from './text.ts';

const NAME_LENGTH = 80;
const SENTENCE_LENGTH = 380;

/** Fields that people write on one line, if it is not too long. */
const IN_ONE_LINE = /^(cluster|show|look|choices|until|happens|when|wait|users|break|touch|told|assumes|evidence)$/;
const LINE_LENGTH = 110;

export function compactYaml(value: unknown): string {
  const lines: string[] = [];
  const json = JSON.stringify(value, (key, item) => {
    if (!IN_ONE_LINE.test(key) || typeof item !== 'object') return item;
    const line = dump(item, { flowLevel: 0, lineWidth: -1, skipInvalid: true, noRefs: true }).trim();
    return line.length > LINE_LENGTH || line.includes('\n') ? item : `⟦${lines.push(line) - 1}⟧`;
  });
  return dump(JSON.parse(json), { lineWidth: -1 }).replace(/⟦(\d+)⟧$/gm, (all, place) => lines[place] ?? all);
}

export const yamlOf = (lesson: Lesson): string =>
  `${TEXT.made.head}\n${compactYaml(lesson)}`.replace(/(?<!stops:)\n(?= {2}- name:)/g, '\n\n');

/** The file of a lesson that was made of a run. A comment lists what was left out. */
export function textOfDraft({ cluster, stops, leftOut }: Draft): string {
  const written = stops.length > 0 ? stops.map(withSentences) : [{ name: TEXT.made.start, say: TEXT.made.say }];
  return (
    commentOn(leftOut) +
    yamlOf({
      lesson: 2,
      title: TEXT.made.title,
      cluster,
      ...withManifestFiles(written),
    })
  );
}

/** The earlier stops that a stop needs, and the stop itself as far as it had come at that time. */
export function leadInOf(lesson: Lesson, { index, phase, visits }: LessonPlace, at: number): Lesson {
  const stops = lesson.stops.map(
    (stop, i): Stop => ({ ...stop, view: viewAt(lesson, i), show: shownAt(lesson, i) ?? ['all'] }),
  );
  const last = stops[index] as Stop;
  const { name, view, show, choices, prepare, intro } = last;
  const opening: Stop = { name, view, show, choices, prepare, let: last.let, intro };
  const endsAfterSeconds = Math.round(at - (visits[index]?.stopRun?.since ?? at)) / 1000;
  const shown = { before: opening, playing: { ...opening, do: last.do, endsAfterSeconds }, reached: last }[phase];
  const { title, vary, files } = lesson;
  return { lesson: 2, title, vary, files, stops: [...stops.slice(firstNeededFor(lesson, index), index), shown] };
}

/** A detour becomes a lesson of its own, because what it has done to the cluster would make later stops false. */
export function textOfDetour(leadIn: Lesson, draft: Draft, title: string, layers: string): string {
  const stops = draft.stops
    .map(withSentences)
    .map((stop): Stop => ({ ...stop, view: 'map', show: ['all'], objects: ['all'], choices: { layers } }));
  return (
    commentOn(draft.leftOut) +
    yamlOf({
      ...leadIn,
      title: plain(title, NAME_LENGTH),
      cluster: draft.cluster,
      stops: [...leadIn.stops, ...stops],
    })
  );
}

function commentOn(leftOut: Draft['leftOut']): string {
  const comment = [TEXT.made.leftOut, ...leftOut.slice(0, 50).map((title) => `  ${plain(title, NAME_LENGTH)}`)];
  return leftOut.length === 0 ? '' : comment.map((line) => `# ${line}\n`).join('');
}

/** A manifest becomes one of the lesson's files, because a stop's form has only one line for each action. */
function withManifestFiles(written: readonly Stop[]): Pick<Lesson, 'files' | 'stops'> {
  const files: [string, string][] = [];
  const named = (step: Step): Step => {
    if (typeof step === 'string' || !('apply' in step) || !step.apply.includes('\n')) return step;
    const name = `manifest-${files.length + 1}.yaml`;
    files.push([name, step.apply]);
    return { apply: name };
  };
  const stops = written.map((stop) => ({ ...stop, do: stop.do?.map(named) }));
  return { files: files.length > 0 ? Object.fromEntries(files) : undefined, stops };
}

function withSentences(drafted: DraftedStop, index: number, all: readonly DraftedStop[]): Stop {
  const {
    name,
    view = index === 0 ? 'idea/cluster' : undefined,
    intro,
    say,
    mark,
  } = recordedStop(drafted, all.slice(0, index));
  return {
    name: plain(name ?? TEXT.made.stop(index + 1), NAME_LENGTH),
    view,
    choices: view === 'idea/cluster' ? { cards: 'own' } : undefined,
    prepare: drafted.prepare,
    let: drafted.let,
    intro: intro && plain(intro, SENTENCE_LENGTH),
    do: drafted.do,
    endsAfterSeconds: drafted.endsAfterSeconds,
    mark,
    say: say && plain(say, SENTENCE_LENGTH),
  };
}

/** One line that is short enough, without anything that looks like markup. */
function plain(text: string, most: number): string {
  const [first = ''] = text.trim().split('\n');
  const line = first.replace(/\p{Cc}/gu, ' ').replace(/<(\/?[a-z][^<>]*)>/gi, '‹$1›');
  return line.length > most ? `${line.slice(0, most - 1)}…` : line;
}
