import { expect, it } from 'vitest';
import { keepRowOrder, rowOrderOf } from './row-order.ts';
import type { Session } from './session.ts';

it('lets a new row move only until the next act', () => {
  const mirror = { run: 1, marks: ['apply'] };
  const session = { mirror } as unknown as Session;
  keepRowOrder(session, { order: ['old'], arrivals: ['old', 'new'], rows: ['new', 'old'] });
  expect(rowOrderOf(session).order).toEqual(['old']);
  mirror.marks.push('expose');
  expect(rowOrderOf(session).order).toEqual(['new', 'old']);
  mirror.run++;
  expect(rowOrderOf(session).order).toBeUndefined();
});
