// @module-tag slow

import { expect, it } from 'vitest';
import { createCluster } from '../../engine/index.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import { homeworkOf } from '../homework/homework.ts';
import { lessonOf } from '../homework/test-example.ts';
import { readHomework } from '../read/read-homework.ts';
import { clusterOf } from './cluster.ts';
import type { Homework } from './homework.ts';
import type { Lesson } from './lesson.ts';

const lessonWith = (cluster = ''): Lesson =>
  lessonOf(`
lesson: 2
title: Images
cluster: { workers: 1${cluster} }
vary: { app: [till, menu], count: [2, 3] }
files:
  values.yaml: 'image: { repository: cafe/chart, tag: "4.0" }'
stops:
  - name: Open
    prepare:
      - kubectl run a --image=docker.io/cafe/web:1.0
      - kubectl run b --image=ghcr.io/cafe/$app:2.0
      - kubectl run c --image=cafe/web:does-not-exist
    tasks:
      - text: Run $count pods of the newest version.
        until: { objects: Pod/d }
        solution: [kubectl run d --image=cafe/secret:3.0]
`);

/** Those of the images that the cluster of the lesson pulls. */
function pulledIn(lesson: Lesson, images: readonly string[]): string[] {
  const cluster = createCluster(clusterOf(lesson));
  for (const [i, image] of images.entries())
    cluster.apply({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: `p${i}` },
      spec: { containers: [{ name: 'c', image }] },
    });
  cluster.advance(40_000);
  return images.filter((_, i) => (cluster.get('Pod', 'default', `p${i}`) as Pod).status?.phase === 'Running');
}

const NAMED = ['nginx:1.27', 'cafe/web:1.0', 'ghcr.io/cafe/menu:2.0', 'cafe/chart:4.0', 'cafe/secret:3.0'];
const MISTYPED = ['cafe/wbe:1.0', 'cafe/web:1.1', 'cafe/web', 'ghcr.io/cafe/tlil:2.0'];

it('a lesson has the images that Orrery knows or that it names, but not one that it means to be missing', () => {
  expect(pulledIn(lessonWith(), [...NAMED, ...MISTYPED, 'cafe/web:does-not-exist'])).toEqual(NAMED);
});

it('homework has the same images, and does not give away those of a solution', () => {
  const text = JSON.stringify(homeworkOf(lessonWith()));
  expect(text).not.toContain('cafe/secret');
  expect(pulledIn((readHomework(text) as Homework).lesson, [...NAMED, ...MISTYPED])).toEqual(NAMED);
});

it.each([
  [true, ['nginx:1.27']],
  [false, [...NAMED, ...MISTYPED]],
])('knownImagesOnly: %s overrules what the lesson names', (value, pulled) => {
  expect(pulledIn(lessonWith(`, knownImagesOnly: ${value}`), [...NAMED, ...MISTYPED])).toEqual(pulled);
});
