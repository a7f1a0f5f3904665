import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { DOMAINS } from '../format/curriculum.ts';
import { COURSE } from './course.ts';

const page = readFileSync('docs/teachers/curricula.md', 'utf8');
const rows = [...page.matchAll(/^\| (cka.*) \| (.*) \| (.*) \|$/gm)].map(([, domains = '', topic, lessons = '']) => ({
  domains: domains.split(', '),
  topic,
  lessons: lessons.replaceAll('`', '').split(', '),
}));

it('the table of the curricula covers every domain of both exams', () => {
  expect(new Set(rows.flatMap(({ domains }) => domains))).toEqual(new Set(Object.keys(DOMAINS)));
});

it('the table of the curricula names only lessons that Learn has', () => {
  const known: readonly string[] = Object.values(COURSE).flat();
  expect(rows.filter(({ lessons }) => lessons.some((name) => !known.includes(name)))).toEqual([]);
});
