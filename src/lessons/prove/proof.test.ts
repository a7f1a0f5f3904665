import { expect, it } from 'vitest';
import { spendWork, USUAL_LIMIT, withinLimit } from '../../model/work.ts';
import { EXAMPLE, lessonOf } from '../homework/test-example.ts';
import { clusterFor, flawsInPlay, flawsOf } from './proof.ts';

it('finds answers that are not as they say', () => {
  expect(flawsOf(lessonOf(EXAMPLE))).toEqual([]);
  expect(flawsOf(lessonOf(EXAMPLE.replace('kubectl delete', 'kubectl get')))).toEqual([
    ['stops[1].question.answers[0].happens', expect.stringContaining('"A new pod takes its place" does not happen')],
    ['stops[1].question.answers[1].happens', expect.stringContaining('"The same pod starts again" happens')],
  ]);
});

it('does not count the work of an observer against the limit of a lesson', () => {
  const lesson = lessonOf(EXAMPLE);
  let looks = 0;
  const onTime = (): void => {
    looks++;
    spendWork('scene', USUAL_LIMIT);
  };
  expect(withinLimit({ limit: USUAL_LIMIT }, () => flawsInPlay(lesson, clusterFor(lesson), [{ onTime }]))).toEqual([]);
  expect(looks).toBeGreaterThan(0);
});
