import { expect, it } from 'vitest';
import { lessonAt, lessonPaths } from '../../../scripts/texts/lesson-files.ts';
import { misnamedIn } from './wording.ts';

const TASK = {
  text: 'Create `blog` with 3 replicas of `nginx:1.27`, within 10 minutes.',
  until: {
    objects: 'Deployment/blog',
    where: { 'spec.replicas': 3, 'spec.template.spec.containers.0.image': 'nginx:1.27' },
  },
  solution: ['kubectl create deployment blog --image=nginx:1.27 --replicas=3'],
};

it.each([
  ['3', '4'],
  ['nginx:1.27', 'nginx:1.28'],
  ['blog', 'wiki'],
])('finds that the conditions check %s where the text says %s', (checked, said) => {
  expect(misnamedIn({ ...TASK, text: TASK.text.replace(checked, said) })).toEqual([said, checked]);
});

it('finds nothing in a task that agrees with itself, or in the built-in lessons', () => {
  expect(misnamedIn(TASK)).toBeUndefined();
  const stops = lessonPaths().flatMap((path) => lessonAt(path).stops);
  expect(
    stops.flatMap(({ tasks = [], intro }) => tasks.flatMap((task) => (misnamedIn(task, intro) ? task.text : []))),
  ).toEqual([]);
});
