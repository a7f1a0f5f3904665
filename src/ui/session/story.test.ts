import { expect, it } from 'vitest';
import { shownLayers } from '../../model/map-layers.ts';
import type { Beat, Kept } from '../../model/protocol/story.ts';
import { momentsAfter } from '../../scene/kit/steps/moments.ts';
import { createTestSession } from '../testing/session.ts';
import { saidIn } from './narration/moment.ts';
import { headOfBurst, hearStory, tellSince } from './story.ts';
import type { StoryState } from './story-state.ts';

it("keeps the map's layers until the next story is known to need others", () => {
  const session = createTestSession();
  const { run, branch } = session.mirror;
  const layersAfter = (id: number, actors: string[], isWhole: boolean) => {
    const beats = actors.map((actor) => ({ actors: [actor], objects: [], from: id, to: id })) as unknown as Beat[];
    session.playback.setState({ told: { story: id, beat: -1, isShown: true } });
    hearStory(session, { type: 'story', run, branch, id, telling: 'gist', since: id, first: 0, beats, isWhole });
    return shownLayers({ story: session.story.getState().staged }).join();
  };
  expect(layersAfter(1, ['kube-proxy@a'], true)).toBe('traffic,components,rules');
  // An act follows a preparation that is not told.
  tellSince(session, 1.5);
  expect(layersAfter(1.7, ['kube-proxy@a'], true)).toBe('traffic,components,rules');
  // A command that only reads has a story without steps.
  expect(layersAfter(2, [], true)).toBe('traffic,components,rules');
  expect(layersAfter(3, ['kubectl@laptop'], false)).toBe('traffic,components,rules');
  expect(layersAfter(3, ['kubectl@laptop', 'scheduler@a'], true)).toBe('traffic,components,capacity');
  session.close();
});

it('lets a burst stand under the change of a workload, once that has been made', () => {
  const beats = [
    { actor: 'user', objects: ['ConfigMap/default/cfg'] },
    { actor: 'user', objects: ['Deployment/default/web'] },
    { actor: 'user', objects: ['Service/default/web'] },
    { actor: 'deployment-controller', objects: ['ReplicaSet/default/web-1'] },
  ];
  const headAt = (beat: number): string | undefined =>
    headOfBurst({ story: { beats }, told: { beat, burstFrom: 0, isShown: false } } as unknown as StoryState)
      ?.objects[0];
  expect([0, 1, 2, 3].map(headAt)).toEqual(['ConfigMap/default/cfg', ...Array(3).fill('Deployment/default/web')]);
});

it('goes on after reads with the steps and the sentence that it had', () => {
  const session = createTestSession();
  const { run, branch } = session.mirror;
  const stepAt = (at: number) =>
    ({
      fact: { say: 'node-closed', node: 'a', pods: 1 },
      actors: [],
      objects: [],
      from: at,
      to: at,
    }) as unknown as Beat;
  const [first, second, third] = [stepAt(10), stepAt(20), stepAt(40_000)];
  const begin = (since: number, beats: readonly Beat[], keeps?: Kept) => {
    const story = { id: since, telling: 'gist', since, keeps, first: 0, beats, isWhole: true } as const;
    hearStory(session, { type: 'story', run, branch, ...story });
    session.playback.setState({ told: { story: since, beat: -1, isShown: true } });
    return session.story.getState();
  };
  begin(1, [stepAt(2)]);
  begin(5, [first, second, third]);
  begin(30, [third], 'sentence');
  const { earlier = [] } = begin(40, [third], 'sentence');
  expect(earlier).toEqual([first, second]);
  expect(saidIn(session, { hasDiagnosis: false })).toEqual({ voice: 'step', beat: second });
  const moments = momentsAfter(earlier, [third], 1);
  expect(moments.map(({ steps }) => steps.map(({ place }) => place))).toEqual([[-2, -1], [0]]);

  expect(begin(50, [third], 'steps')).toMatchObject({ earlier, beat: undefined });
  expect(begin(60, [third])).toMatchObject({ earlier: undefined, beat: undefined });
});

it("goes on from a drain's cordon to its evictions within a burst", () => {
  const steps = [
    ['user', 'Node//kind-worker'],
    ['user', 'Pod/default/web-1'],
    ['scheduler', 'Pod/default/web-2'],
  ];
  const beats = steps.map(([actor, key]) => ({ actor, objects: [key] }));
  const headAt = (beat: number) =>
    headOfBurst({ story: { beats }, told: { beat, burstFrom: 0, isShown: false } } as unknown as StoryState);
  expect([0, 1, 2].map(headAt)).toEqual([beats[0], beats[1], beats[1]]);
});
