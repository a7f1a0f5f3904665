// @module-tag slow

import { expect, it } from 'vitest';
import { createCluster } from '../../engine/index.ts';
import { sentencesOf, situationOf } from './at-rest.ts';

it('explains the state of a stopped node after other changes, and names the command only then', () => {
  const cluster = createCluster({ seed: 1, workers: 3 });
  cluster.run('kubectl create deployment web --image=nginx:1.27 --replicas=3');
  cluster.advance(30_000);
  for (const line of ['docker stop kind-worker3', 'kubectl create configmap other']) {
    cluster.run(line);
    cluster.advance(200_000);
  }
  const [finding] = cluster.diagnose();
  const state = 'kind-worker3 has no power.';
  const ending = 'One pod there was replaced, but stays Terminating, as no kubelet confirms the deletion.';
  const command = 'You ran “docker stop kind-worker3”.';
  expect(sentencesOf(finding!, '')).toEqual([expect.stringMatching(/^kind-worker3 has no power/), ending, command]);
  expect(situationOf(finding!)).toEqual({ lead: state, rest: `${command} ${ending}` });
});
