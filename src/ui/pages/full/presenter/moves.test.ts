import { expect, it } from 'vitest';
import { lessonStore } from '../../../features/lesson/store.ts';
import { isUndirected } from '../../../features/teach/scene.ts';
import { createImmerStore } from '../../../kit/immer-store.ts';
import type { Session } from '../../../session/session.ts';
import { tellAsides } from './moves.ts';

it.each([
  [{ name: 'Look' }, true],
  [{ name: 'Do', tasks: [{ text: 'Delete it.', until: [], solution: [] }] }, false],
])('whether a late story takes the place of the stop %j is %s', (stop, isReplaced) => {
  const story = createImmerStore({ story: { since: -1 } });
  const session = {
    story,
    playback: createImmerStore({ frameNow: 2_000 }),
    direction: createImmerStore({ only: [] }),
  } as unknown as Session;
  lessonStore(session).setState({
    lesson: { lesson: 1, title: 'Chapter', stops: [stop] },
    visits: [{ at: 0, names: {} }],
    phase: 'reached',
  });
  tellAsides(session);
  story.setState({ story: { since: 1_000 } });
  expect(isUndirected(session)).toBe(isReplaced);
});
