import { expect, it, vi } from 'vitest';
import { createWorkerSource } from '../../../client/client.ts';
import type { HandIn } from '../../../lessons/format/homework.ts';
import { COMPLETE_EXAMPLE, lessonOf } from '../../../lessons/homework/test-example.ts';
import { createSession } from '../../session/create-session.ts';
import { openLesson } from '../player/runner.ts';
import { markingStore, openRow } from './marking.ts';

vi.mock('../../../client/engine-connection.ts', () => ({ openLine: () => ({ post() {}, close() {} }) }));
vi.mock('../player/runner.ts', () => ({ openLesson: vi.fn() }));
vi.mock('../../session/background-engine.ts', () => ({
  openBackgroundEngine: () => ({ call: async () => ({ visits: [] }), close() {} }),
}));

it.each([
  [null, 0],
  ['marking', 1],
] as const)('with the dialog %s at the end of a replay, the work is opened %i times', async (dialog, count) => {
  vi.mocked(openLesson).mockClear();
  const session = createSession(createWorkerSource());
  markingStore(session).setState({ of: { lesson: lessonOf(COMPLETE_EXAMPLE) } });
  session.view.setState({ dialog: 'marking' });
  const work: Partial<HandIn> = { stops: [] };
  const replay = openRow(session, { file: 'ada.json', student: 'Ada', notes: [], work: work as HandIn });
  session.view.setState({ dialog });
  await replay;
  expect(openLesson).toHaveBeenCalledTimes(count);
  expect(markingStore(session).getState().shown?.file).toBe(count ? 'ada.json' : undefined);
});
