import { afterEach, expect, it, vi } from 'vitest';
import { workerAddresses } from './worker-addresses.ts';

afterEach(() => vi.unstubAllGlobals());

const schemesFor = (script: string): string[] => workerAddresses(script).map((address) => new URL(address()).protocol);

it.each([
  ['its own origin', 'https://a.example', 'https://a.example/engine.js', ['https:', 'blob:']],
  ['another origin', 'https://a.example', 'https://b.example/engine.js', ['blob:']],
  ['a sandboxed frame', 'null', 'https://a.example/engine.js', ['blob:']],
  ['a local file', 'null', 'file:///site/engine.js', ['blob:']],
])('tries only what a browser allows for a script of %s', (_, origin, script, schemes) => {
  vi.stubGlobal('origin', origin);
  expect(schemesFor(script)).toEqual(schemes);
});

it('leaves it to the single file to find its own script', () => {
  vi.stubGlobal('origin', 'null');
  vi.stubGlobal('orreryFile', {});
  expect(schemesFor('file:///site/engine.js')).toEqual(['file:', 'blob:']);
});
