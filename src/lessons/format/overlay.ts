import { PAGE_TRANSLATION } from '../../words/catalogue.ts';
import type { Lesson } from './lesson.ts';

const { phrases } = PAGE_TRANSLATION;

/** A sentence of a lesson in the page's language. */
export const phrase = (english: string): string => (Object.hasOwn(phrases, english) && phrases[english]) || english;

/** Fields with words for the reader, and those that lead to such fields; all others are the engine's. */
const WORDS = new Set([
  'title',
  'tagline',
  'description',
  'name',
  'intro',
  'prepareReason',
  'button',
  'say',
  'notes',
  'ask',
  'text',
  'label',
  'unit',
  'unmet',
  'broken',
  'docker',
  'taunt',
  'defeat',
  'reply',
  'simplified',
]);
const AROUND_WORDS = new Set([
  'stops',
  'question',
  'answers',
  'evidence',
  'control',
  'slider',
  'choices',
  'readings',
  'goal',
  'always',
  'unmetIf',
  'hints',
  'cause',
  'commands',
  'wrongFixes',
  'exam',
  'checks',
  'outage',
  'chain',
  'fixes',
  'tasks',
  'cook',
]);

/** A lesson, or any part or list of such, with its sentences in the page's language. */
export function translated<T>(value: T, reword: (sentence: string) => string = phrase): T {
  if (Array.isArray(value)) return value.map((item) => translated(item, reword)) as T;
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.entries(value).map(([key, item]) => {
    if (key === 'learned' || key === 'bullets') return [key, (item as string[]).map((one) => reword(one))];
    if (WORDS.has(key) || (key === 'misconception' && item.includes(' '))) return [key, reword(item)];
    return [key, AROUND_WORDS.has(key) ? translated(item, reword) : item];
  });
  return Object.fromEntries(fields);
}

/** All that a language can replace, each sentence once. */
export function sentencesOf(lesson: Lesson): readonly string[] {
  const sentences = new Set<string>();
  translated(lesson, (text) => {
    sentences.add(text);
    return text;
  });
  return [...sentences];
}
