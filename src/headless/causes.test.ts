import { expect, it } from 'vitest';
import { lessonAt } from '../../scripts/lesson-files.ts';
import { createCluster } from '../engine/cluster.ts';
import { loadAllParts } from '../engine/parts.ts';
import { COURSE } from '../lessons/course.ts';
import { filled, isNamed, type Stop } from '../model/lessons/lesson.ts';
import { variablesOf } from '../model/lessons/variation.ts';
import { lessonHostOf } from '../worker/lessons/performer.ts';
import { enter } from '../worker/lessons/stops.ts';
import { sceneOf, watchCluster } from './scene.ts';

/** The room that a challenge has for its picture in a window of 1280 by 720. */
const SIZE = { width: 608, height: 400 };

it.each(COURSE.challenges)('%s has a picture of its symptom, and one with all that its cause points at', async (id) => {
  loadAllParts();
  const lesson = lessonAt(`src/lessons/challenges/${id}.yaml`);
  const watched = watchCluster(createCluster({ ...lesson.cluster, seed: 1 }));
  const stop = lesson.stops[0] as Stop;
  const { names } = enter(lessonHostOf(watched.cluster), {
    stop,
    files: lesson.files ?? {},
    names: variablesOf(lesson, 1),
  });
  const idsIn = async (view?: string, only?: Stop['show']): Promise<string[]> =>
    (await sceneOf(watched, { view, size: SIZE, focus: { only } })).boxes.map((box) => box.id);
  // The maps say what is wrong.
  expect(stop.view).toMatch(/^idea\//);
  const symptom = await idsIn(filled(stop.view, names), stop.show);
  expect(symptom.filter((one) => /^(lack|failure)/.test(one))).toEqual([]);
  const { view, look = [] } = filled(stop.goal?.cause, names) ?? {};
  const ids = await idsIn(view);
  expect(look).not.toEqual([]);
  expect(
    look.filter((name) => !ids.some((one) => isNamed([name], one))),
    ids.join(' '),
  ).toEqual([]);
});
