import { expect, it } from 'vitest';
import { loopbackOf } from './bridge.ts';

it.each([
  ['https://127.0.0.1:9443/mutate', '127.0.0.1'],
  ['https://localhost?timeout=10s', '127.0.0.1'],
  ['https://[::1]:9443/', '::1'],
  ['http://127.0.0.1:9443/', undefined],
  ['https://127.0.0.1.example.test/', undefined],
  ['https://localhost:1@example.test/', undefined],
])('takes %s for the loopback address %s', (url, address) => expect(loopbackOf(url)).toBe(address));
