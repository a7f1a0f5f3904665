import { expect, it } from 'vitest';
import { shownLayers } from '../../model/map-layers.ts';
import type { Beat } from '../../model/protocol/story.ts';
import { createTestSession } from '../testing/session.ts';
import { hearStory, tellSince } from './story.ts';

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
