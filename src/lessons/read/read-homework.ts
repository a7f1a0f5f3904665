import { readJson } from '../../model/text/read-json.ts';
import { complaintsOf } from '../../runs/schema/check.ts';
import type { Homework } from '../format/homework.ts';
import { MAX_LESSON_BYTES } from '../format/lesson.ts';
import { TEXT } from '../homework/homework-text.ts';
import { upgradedHomework } from '../released/upgrade.ts';
import { LESSON_SCHEMA } from './schema/lesson.ts';

/** Where homework lacks what a lesson has to have. */
const LEFT_OUT = /\[(hints|solution|happens|any)\]$|\[answers\]\[\d+\]$/;

/** The homework in a link or a package, or what is wrong with it. */
export function readHomework(text: string): Homework | { readonly problem: string } {
  const json = text.length > MAX_LESSON_BYTES ? undefined : readJson(text);
  const homework = json && 'value' in json ? (json.value as Homework | null) : null;
  if (homework?.format !== 'orrery-homework' || typeof homework.of?.setup !== 'string')
    return { problem: TEXT.noHomework };
  if (homework.version !== 1) return { problem: TEXT.file.otherVersion };
  const complaint = [...complaintsOf(homework.lesson, LESSON_SCHEMA)].find(([path]) => !LEFT_OUT.test(path));
  if (complaint !== undefined) return { problem: `${TEXT.noHomework} ${complaint[1]}` };
  return upgradedHomework(homework);
}
