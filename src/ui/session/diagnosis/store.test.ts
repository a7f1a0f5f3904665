import { expect, it } from 'vitest';
import { lessonAt } from '../../../../scripts/texts/lesson-files.ts';
import { createCluster } from '../../../engine/index.ts';
import { troubleOf } from '../../../scene/health/at-rest.ts';
import { lessonStore } from '../../lessons/player/store.ts';
import { createTestSession } from '../../testing/session.ts';
import { chainToCause, diagnosisStore } from './store.ts';

it('has the chain from the users to the cause, and gives both up during a challenge', () => {
  const cluster = createCluster({ seed: 1, workers: 1 });
  cluster.run('kubectl create deployment web --image=nginx && kubectl expose deployment web --port=80 --type=NodePort');
  cluster.advance(15_000);
  cluster.ask({ to: 'Service/default/web', via: 'kind-control-plane', perSecond: 5 });
  cluster.inject({ kind: 'node-power-off', target: 'kind-worker' });
  cluster.advance(10_000);
  const session = createTestSession();
  const store = diagnosisStore(session);
  store.setState(cluster.diagnosis());
  expect(chainToCause(store.getState())).toEqual([
    'users',
    'Service/default/web',
    'Deployment/default/web',
    expect.stringMatching(/^Pod\/default\/web-/),
    'node/kind-worker',
  ]);
  lessonStore(session).setState({ lesson: lessonAt('src/lessons/course/challenges/no-room.yaml') });
  expect(chainToCause(store.getState())).toEqual([]);
  expect(troubleOf([], store.getState())).toEqual({ lead: 'web answers 0 % of requests.', rest: '' });
  expect(JSON.stringify(store.getState())).not.toContain('kind-worker');
  lessonStore(session).setState({ phase: 'reached' });
  expect(store.getState().isSecret).toBe(false);
});
