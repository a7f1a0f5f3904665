import { expect, it, onTestFinished, vi } from 'vitest';
import { createWorkerSource } from '../../../client/client.ts';
import { type HandIn, itemsOf } from '../../../lessons/format/homework.ts';
import type { Row } from '../../../lessons/homework/gradebook.ts';
import { signatureOf } from '../../../lessons/homework/homework.ts';
import { COMPLETE_EXAMPLE, lessonOf } from '../../../lessons/homework/test-example.ts';
import { storageWith } from '../../../server/test-released.ts';
import { createSession } from '../../session/create-session.ts';
import { openLesson } from '../player/runner.ts';
import { correctionsOf, keepCorrections } from './corrections.ts';
import { awardAll, markingStore, openRow } from './marking.ts';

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

it('"Award all" gives the points of ticked tasks, and leaves the teacher’s marks and comments as they are', () => {
  const session = createSession(createWorkerSource());
  vi.stubGlobal('window', { localStorage: storageWith({}) });
  onTestFinished(() => void vi.unstubAllGlobals());
  const lesson = lessonOf(COMPLETE_EXAMPLE);
  const items = itemsOf(lesson).slice(0, 2);
  const rowOf = (student: string, ticks: readonly boolean[]): Row & { work: HandIn } => ({
    file: `${student}.json`,
    student,
    notes: [],
    work: { format: 'orrery-hand-in', version: 1, student, of: signatureOf(lesson), seed: 1, stops: [], names: {} },
    lost: items.map((item, i) => ({ item, wasTicked: ticks[i] === true, note: '' })),
  });
  const [ada, ben] = [rowOf('Ada', [true, true]), rowOf('Ben', [true, false])];
  keepCorrections(ada.work, { '1.1': { points: 0 }, '1.2': { comment: 'Close.' } });
  awardAll(session, [ada, ben]);
  expect(correctionsOf(ada.work)).toEqual({ '1.1': { points: 0 }, '1.2': { comment: 'Close.', points: 1 } });
  expect(correctionsOf(ben.work)).toEqual({ '1.1': { points: 2 } });
});
