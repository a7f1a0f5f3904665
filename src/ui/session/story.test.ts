import { expect, it } from 'vitest';
import { shownLayers } from '../../model/map-layers.ts';
import type { Beat } from '../../model/protocol/story.ts';
import { createTestSession } from '../testing/session.ts';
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
