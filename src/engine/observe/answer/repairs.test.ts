// @module-tag slow

import { expect, it } from 'vitest';
import { createCluster } from '../../index.ts';

const broken = createCluster({ seed: 1, workers: 1 });
broken.run('kubectl create deployment web --image=nginx');
broken.run(
  `kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","envFrom":[{"configMapRef":{"name":"settings"}}]}]}}}}'`,
);
broken.advance(30_000);

it.each([
  ['kubectl create configmap settings', true],
  ['kubectl rollout undo deployment web', true],
  ['kubectl delete deployment web', false],
  ['kubectl scale deployment web --replicas=0', false],
])('without its ConfigMap, `%s` repairs an app: %s', (line, isRepair) => {
  const { facts, headline } = broken.whatIf(line);
  expect(
    facts.some(({ fact }) => fact.say === 'repaired'),
    headline,
  ).toBe(isRepair);
});
