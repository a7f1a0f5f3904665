import { expect, it } from 'vitest';
import type { Apps } from '../apps.ts';
import { withApps } from './shared-prefix.ts';
import { text } from './type.ts';

function shown(name: string, width: number, others: readonly string[]): string {
  const all = [name, ...others].map((one) => ({ isSystem: false, object: { metadata: { name: one } } }));
  let result = '';
  withApps(
    () => ({ all }) as unknown as Apps,
    () => {
      result = text({ x: 0, y: 0 }, name, { width, isName: true })[0]?.text ?? '';
    },
  );
  return result;
}

it('a name that does not fit loses the beginning that it shares with other apps, and no other', () => {
  const family = ['easytrade-db', 'easytrade-engine'];
  expect(shown('easytrade-broker-service', 170, family)).toBe('…broker-service');
  expect(shown('easytrade-broker-service', 400, family)).toBe('easytrade-broker-service');
  expect(shown('easytrade-broker-service', 170, ['db', 'engine'])).toMatch(/^easy.*…-service$/);
});
