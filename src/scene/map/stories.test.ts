// @module-tag slow

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { perform } from '../../engine/inputs/acts/acts.ts';
import { bySuite, SEED } from '../../engine/testing/effort.ts';
import { begin, lookAhead, STORIES, type StoryToTell, wordsOf } from '../../engine/testing/stories.ts';
import { disagreements } from '../../engine/testing/story-agreement.ts';
import { answered, watchCluster } from '../../headless/scene.ts';
import {
  type AppPlan,
  anyStory,
  manifestOf,
  type StoryPlan,
  storyOf,
  UNKNOWN_KIND,
} from '../../testing/scenes/random-stories.ts';
import { claimsOnScene } from '../../testing/scenes/step-claims.ts';
import { scale } from '../kit/sheet/acts.ts';
import { loadView } from '../views.ts';

const VIEWS = await Promise.all(
  (['machines', 'apps', 'idea/cluster'] as const).map(async (name) => [name, await loadView(name)] as const),
);

function told(story: StoryToTell, seed = 1): { words: string[]; wrong: string[] } {
  const cluster = begin(story, seed);
  const { beats, endsAt } = lookAhead(cluster, 'gist');
  const watched = watchCluster(cluster);
  const wrong = disagreements(cluster, beats, endsAt, (step) => {
    cluster.publish();
    return VIEWS.flatMap(([name, view]) =>
      claimsOnScene(step, cluster, name, answered(view, watched, { step }, { width: 1600, height: 900 })),
    );
  });
  return { words: beats.map(wordsOf), wrong };
}

describe('the sentence and the picture agree', () => {
  it('in the first story', () => {
    const { words, wrong } = told(STORIES.apply as StoryToTell);
    expect(words[2]).toMatch(/creates 3 pods.* only an object in etcd/);
    expect(wrong).toEqual([]);
  });

  it('when a workload is scaled twice at once', () => {
    const { words, wrong } = told({
      title: '',
      act(cluster) {
        cluster.run('kubectl create deployment web --image=nginx --replicas=3');
        cluster.advance(30_000);
        for (const replicas of [4, 5]) perform(cluster, scale('Deployment/default/web', replicas));
      },
    });
    expect(words[0]).toMatch(/You scale.* 3 to [45]/);
    expect(wrong, words.join('\n')).toEqual([]);
  });

  // STORY_RUNS=200 STORY_SEED=7 tries more of them.
  it('in random stories', { timeout: 3_600_000 }, () => {
    fc.assert(
      fc.property(anyStory, fc.integer({ min: 1, max: 1_000 }), (plan, seed) => {
        const { words, wrong } = told(storyOf(plan), seed);
        expect(wrong, words.join('\n')).toEqual([]);
        if (plan.does === 'apply-refused') expect(words.join(' ')).toMatch(/not applied/);
        expect(words.join(' ')).not.toMatch(
          plan.does === 'apply-refused' ? /undefined|matches the desired/ : /undefined/,
        );
      }),
      {
        numRuns: Number(process.env.STORY_RUNS ?? bySuite({ ci: 2, long: 10 })),
        seed: Number(process.env.STORY_SEED ?? SEED),
        endOnFailure: true,
      },
    );
  });
});

describe('a story ends with', () => {
  const app = (behaves: AppPlan['behaves'], replicas = 1): AppPlan => ({ kind: 'Deployment', replicas, behaves });
  const PLAN: StoryPlan = {
    workers: 3,
    hasUsers: false,
    does: 'apply',
    apps: [app('works'), app('calls')],
    next: { replicas: 0, behaves: 'slow' },
  };
  const wordsIn = (plan: Partial<StoryPlan>): string[] => told(storyOf({ ...PLAN, ...plan })).words;

  it('the desired state only when nothing is wrong', () => {
    expect(wordsIn({}).join(' ')).toMatch(/matches the desired state/);
    const refused = wordsIn({ does: 'apply-refused' });
    expect(refused.join(' ')).not.toMatch(/matches the desired state/);
    expect(refused.at(-1)).toMatch(/^One object was not applied.* Widget/);
  });

  it('the objects that a typed command could not apply', () => {
    const invalid = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'Bad_Name' } };
    const text = `echo '${manifestOf(PLAN.apps, UNKNOWN_KIND, invalid)}' | kubectl apply -f -\n`;
    const { words } = told({ title: '', act: (it) => void perform(it, { act: 'type', terminal: '1', text }) });
    expect(words.at(-1)).toMatch(/^2 objects were not applied/);
  });

  it('the last count of ready pods', () => {
    const plan: StoryPlan = {
      ...PLAN,
      workers: 2,
      apps: [app('works')],
      does: 'scale',
      next: { ...PLAN.next, replicas: 6 },
    };
    expect(told(storyOf(plan), 957).words.at(-1)).toMatch(/all 6 pods of web are ready/);
  });

  it('a call that cannot succeed', { tags: 'long' }, () => {
    expect(wordsIn({ does: 'policy' }).at(-1)).toMatch(/^api cannot reach Service web.* only-web does not allow DNS/);
    expect(wordsIn({ does: 'scale' }).at(-1)).toMatch(/^api cannot reach Service web. No pod runs/);
  });

  it('a Service whose pods listen on another port', () => {
    const text = 'kubectl create deployment web --image=nginx; kubectl expose deployment web --port=8080\n';
    const { words, wrong } = told({ title: '', act: (it) => void perform(it, { act: 'type', terminal: '1', text }) });
    expect(words.at(-1)).toMatch(/^Service web cannot be reached. Connections go to port 8080, but .* port 80\./);
    expect(wrong).toEqual([]);
  });

  it('all workloads that a drain has left stuck', { tags: 'long' }, () => {
    const words = wordsIn({ workers: 1, does: 'drain', apps: [app('works'), app('works'), app('works', 2)] });
    expect(words.join(' ')).toMatch(/You evict 4 pods of 3 workloads/);
    expect(words.at(-1)).toMatch(/and 2 other workloads are stuck/);
  });

  it('users who are answered, although the node that they were on has no power', { tags: 'long' }, () => {
    const story = storyOf({ ...PLAN, apps: [app('works', 3)], hasUsers: true, does: 'power' });
    const cluster = begin(story);
    cluster.advance(69_000);
    expect(cluster.users()).toMatchObject([{ entry: 'kind-worker3' }]);
    expect(cluster.users()[0]?.served?.percent).toBe(100);
  });

  it('the cause of the requests that a rollout has lost', { tags: 'long' }, () => {
    const words = wordsIn({ apps: [app('works', 3)], hasUsers: true, does: 'update' });
    expect(words.at(-1)).toMatch(/of \d+ requests failed.*preStop/);
  });
});
