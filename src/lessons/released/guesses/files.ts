/** In format 1, the reader got the files whose names stood anywhere in a stop's introduction or tasks. */

import { stringsIn } from '../../../model/api/unvalidated.ts';
import { namesFile } from '../../../model/steps/names-file.ts';
import type { Files } from '../../../model/steps/steps.ts';
import type { Lesson, Stop, Task } from '../../format/lesson.ts';
import { filesOfSteps, isWord, ownStepsOf, showsAsFile, solutionsOf } from '../../format/named-files.ts';
import { editedIn } from '../../format/stop-files.ts';

export function withFilesListed(lesson: Lesson): Lesson {
  const { stops, files = {} } = lesson;
  const namedIn = (part: unknown): string[] =>
    Object.keys(files).filter((name) => stringsIn(part).some((text) => namesFile(text, name)));
  const listed = (stop: Stop): Stop => {
    const edited = editedIn(stop);
    const given = namedIn(sentencesForWorkIn(stop))
      .filter((name) => !isWord(name) || isMeant(name, stops, files))
      .filter((name) => !edited.includes(name));
    const known = [...edited, ...given, ...filesOfSteps(files, stop.tasks?.flatMap(({ solution }) => solution) ?? [])];
    const withRest = (task: Task): Task =>
      withFiles(
        task,
        namedIn([stop.intro, task]).filter((name) => !known.includes(name)),
      );
    return withFiles({ ...stop, ...(stop.tasks && { tasks: stop.tasks.map(withRest) }) }, given);
  };
  return { ...lesson, stops: stops.map(listed) };
}

const withFiles = <Part extends Stop | Task>(part: Part, files: readonly string[]): Part =>
  files.length > 0 ? { files, ...part } : part;

/** What a student reads at a stop with tasks or an editor. */
export const sentencesForWorkIn = ({ intro, tasks, edit }: Stop): string[] =>
  (tasks ?? edit) ? stringsIn([intro, tasks?.map(({ text }) => text)]) : [];

const NOUN_FOR_FILE = String.raw`\b(?:[Ff]ile|[Ss]cript|Datei|archivo|fichero) \x60?`;

/** Whether a word in the lesson means the file of that name. Of a solution's file that has to be beyond doubt. */
function isMeant(word: string, stops: readonly Stop[], files: Files): boolean {
  const steps = stops.flatMap(ownStepsOf);
  const commands = steps.filter((step) => typeof step === 'string');
  const others = steps.filter((step) => typeof step !== 'string');
  if ([...stops.flatMap(editedIn), ...filesOfSteps(files, others)].includes(word)) return true;
  const texts = stops.flatMap(sentencesForWorkIn);
  if ([...commands, ...texts].some((text) => showsAsFile(text, word) || showsAsFile(text, word, NOUN_FOR_FILE)))
    return true;
  const code = texts.flatMap((text) => text.match(/`[^`]*`/g) ?? []);
  const isOfSolution = filesOfSteps(files, stops.flatMap(solutionsOf)).includes(word);
  return !isOfSolution && [...commands, ...code].some((text) => namesFile(text, word));
}
