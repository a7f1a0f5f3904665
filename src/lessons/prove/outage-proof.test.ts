// @module-tag slow

import { expect, it } from 'vitest';
import { createCluster } from '../../engine/index.ts';
import { stepHostOf } from '../../runs/steps/performer.ts';
import type { Stop } from '../format/lesson.ts';
import { lessonOf } from '../homework/test-example.ts';
import { trigger } from '../play/outages.ts';
import { readLesson } from '../read/read.ts';
import { flawsOf } from './proof.ts';

const OUTAGE = `lesson: 2
title: Gone
cluster: { workers: 1 }
stops:
  - name: Gone
    prepare:
      - kubectl create deployment web --image=nginx:1.27
      - kubectl expose deployment web --port=80
      - wait: { rules: web }
      - users: { to: Service/default/web, from: kind-worker, perSecond: 2 }
    button: Clean up
    do: [kubectl delete deployment -l 'keep!=yes']
    outage:
      source: { title: A report, by: Somebody, url: 'https://example.com/report' }
      simplified: All of it.
      seconds: 12
      chain:
        - { text: The pod is gone., when: { pods: app=web, count: 0 } }
        - { text: Requests fail., when: { load: failing, count: 90.. } }
      fixes:
        - { label: Label it, do: [kubectl label deployment web keep=yes], works: true, text: It stays., shows: { endpoints: web } }
        - { label: Scale it, do: [kubectl scale deployment web --replicas=2], works: false, text: Both go. }
`;

const flawsWith = (old: string, wanted: string) => flawsOf(lessonOf(OUTAGE.replace(old, wanted)));

it('finds nothing wrong with an outage that is as it says', () => expect(flawsOf(lessonOf(OUTAGE))).toEqual([]));

it.each([
  ['app=web, count: 0', 'app=web', 'chain[0].when', 'without the trigger'],
  ['pods: app=web, count: 0', 'restarts: app=web', 'chain[0].when', 'is not seen'],
  ['pods: app=web, count: 0', 'requests: unanswered, count: 20..', 'chain[1].when', 'before the one above'],
  ['web keep=yes', 'web keep=no', 'fixes[0]', 'does not work'],
  ['scale deployment web --replicas=2', 'label deployment web keep=yes', 'fixes[1]', 'prevents the outage'],
  ['endpoints: web', 'endpoints: web, count: 2', 'fixes[0].shows', 'has the count 1'],
  ['seconds: 12', 'seconds: 12\n      also: { objects: Secret/none }\n      unmet: No.', 'fixes[0]', 'Secret/none'],
])('objects when "%s" becomes "%s"', (old, wanted, path, what) => {
  expect(flawsWith(old, wanted)).toEqual([[`stops[0].outage.${path}`, expect.stringContaining(what)]]);
});

it.each([
  ['    button: Clean up\n', '', 'needs a trigger'],
  ['works: true', 'works: false', 'At least one fix'],
  ['https://example.com/report', 'example.com', 'is not valid'],
])('refuses a file in which "%s" becomes "%s"', (old, wanted, what) => {
  expect(readLesson(OUTAGE.replace(old, wanted))).toEqual({
    mistakes: [expect.objectContaining({ what: expect.stringContaining(what) })],
  });
});

it.each([
  ['edit: limit.yaml', 'apply: limit.yaml'],
  ['edit: limit.yaml', 'kubectl apply -f limit.yaml'],
  ['speed: 2', 'kubectl apply -f limit.yaml'],
])('the trigger uses a file as the reader has left it: %s, %s', (field, step) => {
  const file = (name: string): string => `{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}}}`;
  const text = OUTAGE.replace(/do: \[kubectl delete.*/, `do: [${step}]\n    ${field}`);
  const { stops, files = {} } = lessonOf(`${text}files: { limit.yaml: '${file('original')}' }\n`);
  const cluster = createCluster({ seed: 1, workers: 1 });
  cluster.run(`echo '${file('edited')}' > limit.yaml`);
  trigger(stepHostOf(cluster), { stop: stops[0] as Stop, files, names: {} });
  cluster.advance(2_000);
  expect(cluster.list('ConfigMap', 'default').map(({ metadata }) => metadata.name)).toContain('edited');
});
