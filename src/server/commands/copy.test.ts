// @module-tag slow

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { copySite } from './copy.ts';
import { folderWith } from './test-command.ts';

const ALWAYS = [
  'assets/core.worker-12345678.js',
  'boot.js',
  'figures/engine.js',
  'kube-orrery.js',
  'learn/etcd.html',
  'learn/stills/en-etcd-wide.js',
];
const EMBED = ['assets/Flow.embed-12345678.js', 'embed-stills/en-a.js', 'embed.html', 'lab.js'];
const GERMAN = [
  'languages/de.js',
  'languages/de-engine.js',
  'languages/de-figure.js',
  'languages/de/etcd.js',
  'learn/stills/de-etcd-wide.js',
];
const OTHERS = [
  'figures/index.html',
  'figures/recordings/a.js',
  'languages/de-lab.js',
  'languages/zh.js',
  'learn/de/etcd.html',
  'manual/index.html',
  'orrery.html',
];
const ALL = [...ALWAYS, ...EMBED, ...GERMAN, ...OTHERS];

const builtSite = (): string =>
  folderWith({
    ...Object.fromEntries(ALL.map((path) => [path, '<head></head>'])),
    'offline.js': `self.BUILD = {"id":"a","files":["boot.js","languages/de.js"]};`,
  })('.');

const copied = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => path.includes('.') && path !== 'offline.js')
    .sort();

it.each([
  ['```orrery\nshow: [pods]\n```', []],
  [`<kube-orrery data-figure='{"text":"run: a > b"}'><div>run</div></kube-orrery>`, []],
  ['<kube-orrery>\n  run: kubectl get pods\n</kube-orrery><script src="orrery/figures/figure.js">', []],
  ['<kube-orrery scenario="node-death"></kube-orrery>', EMBED],
  ['<kube-orrery>\n  title: A\n  stops: []\n</kube-orrery>', EMBED],
  ['<script src="/orrery/lab.js"></script>', EMBED],
  ['<html lang=de-AT>', GERMAN],
  ["i18n: { locales: ['en', 'de'] }", GERMAN],
  ['```orrery\nlang: de\n```', GERMAN],
  ['<pre class="orrery">lang: &quot;de_AT&quot;</pre>', GERMAN],
  ['[Lesson](/orrery/learn/de/etcd.html)', [...GERMAN, 'learn/de/etcd.html']],
  ['<html lang="default">', []],
  ['<iframe src="orrery/embed.html?lang=de">', [...EMBED, ...GERMAN, 'languages/de-lab.js']],
  ['[Take it](/orrery/orrery.html)', ['orrery.html']],
  ['[Manual](/orrery/manual/)', [...EMBED, ...GERMAN, ...OTHERS]],
])('a lean copy for %j has what that needs', (page, further) => {
  const at = folderWith({ 'docs/page.md': page, 'node_modules/other/page.md': 'orrery/manual/' });
  expect(copySite(at('orrery'), at('.'), builtSite())).toBeUndefined();
  expect(copied(at('orrery'))).toEqual([...ALWAYS, ...further].sort());
});

it('a whole copy becomes lean and whole again, and a lean one tells its pages and its service worker', () => {
  const at = folderWith({ 'page.md': '' });
  const built = builtSite();
  const read = (path: string): string => readFileSync(at(`orrery/${path}`), 'utf8');
  copySite(at('orrery'), undefined, built);
  copySite(at('orrery'), at('.'), built);
  expect(copied(at('orrery'))).toEqual([...ALWAYS, 'figures/recordings/a.js'].sort());
  expect(read('learn/etcd.html')).toMatch(/<meta name="orrery-lacks" content="manual embed .* de es zh">/);
  expect(read('offline.js')).toContain('"files":["boot.js"]');
  expect(copySite(at('orrery'), undefined, built)).toBeUndefined();
  expect(copied(at('orrery'))).toEqual([...ALL].sort());
  expect(read('learn/etcd.html')).toBe('<head></head>');
});

it('the pages of a lean copy link only to what it has', () => {
  const alternate = (href: string) => `<link rel="alternate" hreflang="x" href="${href}"/>`;
  const kept = `${alternate('etcd.html')}${alternate('de/etcd.html')}<a href="https://example.org/manual/">Other</a>`;
  const dead = `${alternate('zh/etcd.html')}<a href="../manual/index.html">Manual</a>`;
  const built = builtSite();
  writeFileSync(`${built}/learn/etcd.html`, kept + dead);
  const at = folderWith({ 'page.md': '[etcd](/orrery/learn/de/etcd.html)' });
  copySite(at('orrery'), at('.'), built);
  expect(readFileSync(at('orrery/learn/etcd.html'), 'utf8')).toBe(kept);
});
