/** The texts of the built-in lessons as the page shows them, so that rewording a lesson breaks no browser test. */
import { translationOf } from '../scripts/texts/catalogues.ts';
import { lessonAt, lessonPaths } from '../scripts/texts/lesson-files.ts';
import type { Lesson, Stop } from '../src/lessons/format/lesson.ts';
import { variablesOf } from '../src/lessons/format/variation.ts';
import { filled } from '../src/model/steps/steps.ts';

/** The lesson with that file name, in its variation for seed 1. */
export function builtIn(name: string): Lesson {
  const path = lessonPaths().find((one) => one.endsWith(`/${name}.yaml`));
  if (path === undefined) throw new Error(`No lesson is named ${name}.`);
  const lesson = lessonAt(path);
  return filled(lesson, variablesOf(lesson, 1));
}

/** Counts from 1, as addresses do. */
export function stopAt({ title, stops }: Lesson, place: number): Stop {
  const stop = stops[place - 1];
  if (stop === undefined) throw new Error(`“${title}” has no stop ${place}.`);
  return stop;
}

/** A text without the backticks that mark its code. It throws for a missing text, which would match anything. */
export function shown(text: string | undefined): string {
  if (!text) throw new Error('The lesson does not have the text that the test asks for.');
  return text.replaceAll('`', '');
}

/** For a text whose sentences the page sets apart, or of which it shows only the first. */
export const firstSentence = (text: string | undefined): string => shown(text).replace(/(?<=[.!?]) .*/s, '');

/** The task and the hint count from 1. */
export const taskText = (stop: Stop, task: number): string => shown(stop.tasks?.[task - 1]?.text);
export const hintText = (stop: Stop, task: number, hint: number): string =>
  shown(stop.tasks?.[task - 1]?.hints?.[hint - 1]?.text);

/** The answer counts from 1, as the key that chooses it does. */
export const answerText = (stop: Stop, answer: number): string => shown(stop.question?.answers[answer - 1]?.text);
export const rightAnswer = (stop: Stop): string => shown(stop.question?.answers.find(({ right }) => right)?.text);

/** The translation of one of a lesson's texts, which may stand in the file of another lesson that has it too. */
export const translated = (text: string, language: string): string => shown(translationOf(language).phrases[text]);
