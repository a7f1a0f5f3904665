import { expect, it } from 'vitest';
import type { UsersView } from '../../../model/views/users.ts';
import { lostShareOf } from './requests.ts';

/** With the number of requests that each of its pods has lost. */
const caller = (...losses: number[]) =>
  ({ endpoints: losses.map((lost) => ({ lately: { sent: 5, lost } })) }) as unknown as UsersView;

it('names a share of lost requests only if every caller loses that share', () => {
  expect(lostShareOf([caller(2, 0, 0), caller()])).toBe(3);
  expect(lostShareOf([caller(2, 0, 0), caller(1, 0, 0)])).toBe(3);
  expect(lostShareOf([caller(5), caller(0, 0, 0)])).toBeUndefined();
  expect(lostShareOf([caller(2, 0), caller(0, 0)])).toBeUndefined();
});
