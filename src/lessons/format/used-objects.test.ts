import { expect, it } from 'vitest';
import { createCluster } from '../../engine/index.ts';
import { watchCluster } from '../../headless/scene.ts';
import { homeworkOf } from '../homework/homework.ts';
import type { Lesson, Stop } from './lesson.ts';
import { narrowingAt } from './stop-picture.ts';

const { cluster, state } = watchCluster(createCluster());
for (const name of ['shop', 'stock', 'mail']) {
  const labels = { app: name };
  const template = { metadata: { labels }, spec: { containers: [{ name, image: 'nginx:1.27' }] } };
  const metadata = { name };
  cluster.apply([
    { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec: { selector: { matchLabels: labels }, template } },
    { apiVersion: 'v1', kind: 'ConfigMap', metadata },
  ]);
}
cluster.apply({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'front' },
  spec: { selector: { app: 'shop' }, ports: [{ port: 80 }] },
});
cluster.advance(10_000);
const arrival = { at: cluster.now, names: { app: 'stock' } };
cluster.advance(2_000);
cluster.apply({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'mine' } });
cluster.advance(1_000);
cluster.publish();

const lessonWith = (command: string, more: Partial<Stop> = {}): Lesson => ({
  lesson: 2,
  title: 'Three apps',
  stops: [
    {
      name: 'Only stop',
      view: 'idea/cluster',
      objects: ['used'],
      intro: 'The mail is late.',
      tasks: [{ text: 'Think of the mail.', until: [], solution: [command] }],
      ...more,
    },
  ],
});

function shownIn(lesson: Lesson, kind: string): string[] {
  const keys = narrowingAt(lesson, 0, arrival)?.(state).keysOfKind(kind) ?? [];
  return keys.flatMap((key) => /\/default\/(?!kube)(\w+)/.exec(key)?.[1] ?? []);
}

it('shows the apps that the commands name, and not those of the sentences', () => {
  const lesson = lessonWith('kubectl scale deployment $app --replicas=2');
  expect(shownIn(lesson, 'Deployment')).toEqual(['stock']);
  expect(shownIn(lesson, 'Pod')).toEqual(['stock']);
  expect(shownIn(lesson, 'ConfigMap')).toEqual([]);
});

it('shows the workloads behind a Service', () => {
  expect(shownIn(lessonWith('curl front'), 'Deployment')).toEqual(['shop']);
});

it('shows other objects by their kind, and all of that kind if none is named', () => {
  expect(shownIn(lessonWith('kubectl delete configmap shop'), 'ConfigMap')).toEqual(['shop']);
  expect(shownIn(lessonWith('kubectl get configmaps'), 'ConfigMap')).toEqual(['mail', 'shop', 'stock']);
});

it('shows whatever the reader creates', () => {
  expect(shownIn(lessonWith('true'), 'Secret')).toEqual(['mine']);
});

it('leaves nothing out of a close-up, of meters or of homework', () => {
  const { lesson: homework } = homeworkOf(lessonWith('true'));
  for (const lesson of [
    lessonWith('true', { view: 'idea/capacity' }),
    lessonWith('true', { show: ['capacity'] }),
    homework,
  ])
    expect(shownIn(lesson, 'Deployment')).toEqual(['mail', 'shop', 'stock']);
});
