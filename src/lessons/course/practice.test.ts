import { expect, it } from 'vitest';
import { lessonAt } from '../../../scripts/texts/lesson-files.ts';
import { DOMAINS } from '../format/curriculum.ts';
import { COURSE } from './course.ts';

const challenges = COURSE.challenges.map((id) => lessonAt(`src/lessons/course/challenges/${id}.yaml`));

it('every challenge is sorted, varies, and has a cause and a wrong fix', () => {
  for (const { title, topic, difficulty, domains, stops, vary } of challenges) {
    const { cause, wrongFixes } = stops.at(-1)?.goal ?? {};
    expect([topic, difficulty, domains, vary, cause, wrongFixes], title).not.toContain(undefined);
  }
});

it.each(Object.keys(DOMAINS))('%s has at least three challenges', (domain) => {
  expect(challenges.filter(({ domains }) => domains?.some((one) => one === domain)).length).toBeGreaterThan(2);
});

it.each(COURSE.exams)('%s has the weights of its curriculum, and leads to lessons that exist', (id) => {
  const tasks = lessonAt(`src/lessons/course/exams/${id}.yaml`).stops[0]?.exam?.tasks ?? [];
  const points: Record<string, number> = {};
  for (const task of tasks) points[task.domain] = (points[task.domain] ?? 0) + task.points;
  const weights = Object.entries(DOMAINS).filter(([domain]) => domain.startsWith(id.replace('-practice', '/')));
  expect(points).toEqual(Object.fromEntries(weights));
  expect(Object.values(COURSE).flat()).toEqual(expect.arrayContaining(tasks.flatMap(({ lessons = [''] }) => lessons)));
});
