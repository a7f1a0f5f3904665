import { expect, it } from 'vitest';
import { identityOf, type LabIdentity, type SiteClues } from './identity.ts';

const CDN = 'https://cdn.example/kube-orrery/lab.js';

/** Of a page whose style sheet lies in its own folder. */
function identityAt(address: string, script: string, options: Partial<SiteClues> = {}, stored = ''): LabIdentity {
  const page = new URL(address, 'https://example.org/');
  const sheets = [new URL('https://fonts.example/a.css'), new URL('style.css', page)];
  return identityOf({ page, script: new URL(script, page), sheets, ...options }, (key) => key === stored);
}

it.each<[string, string[], string, Partial<SiteClues>, string]>([
  ['a script from a CDN', ['/', '/a/one.html', '/b/c/'], CDN, {}, '/'],
  ['its own script', ['/', '/a/one.html', '/b/c/'], '/orrery/lab.js', {}, '/'],
  ['its own script in a folder', ['/w/', '/w/a/', '/w/b/'], '/w/js/orrery/lab.js', {}, '/w/'],
  ['settings', ['/w/', '/w/a/', '/w/b/'], CDN, { settings: '/w/lab.yaml' }, '/w/'],
  ['a root', ['/w/a/', '/other/'], CDN, { root: '/w' }, '/w/'],
  ['GitHub Pages', ['https://ada.github.io/w/', 'https://ada.github.io/w/a/'], CDN, {}, '/w/'],
  ['a home folder', ['/~ada/', '/~ada/a/'], CDN, {}, '/~ada/'],
])('a site with %s has one lab', (_, pages, script, options, folder) => {
  for (const page of pages) expect(identityAt(page, script, options).key).toBe(`orrery.lab ${folder} `);
});

it.each<[string, string, Partial<SiteClues>]>([
  ['copies of Orrery', 'orrery/lab.js', {}],
  ['settings', CDN, { settings: 'lab.yaml' }],
  ['roots', CDN, { root: '.' }],
])('two sites of one origin with their own %s have two labs', (_, script, options) => {
  const keys = ['/a/', '/b/'].map((page) => identityAt(page, script, options).key);
  expect(keys).toEqual(['orrery.lab /a/ ', 'orrery.lab /b/ ']);
});

it('a name gives another lab, and pages of two folders have different names', () => {
  const { key, root } = identityAt('/a/', CDN, { name: 'day-2' });
  expect([key, root.pathname]).toEqual(['orrery.lab / day-2', '/']);
});

it('a lab that is stored under its style sheet’s folder goes on there, with the same names for its pages', () => {
  const { key, root } = identityAt('/a/one.html', CDN, {}, 'orrery.lab /a/ ');
  expect([key, root.pathname]).toEqual(['orrery.lab /a/ ', '/a/']);
});
