// @module-tag slow

import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it, vi } from 'vitest';
import { sampleInCi } from '../../engine/testing/effort.ts';
import { blocksInMarkdown } from './blocks.ts';
import { buildBlock } from './build.ts';
import { cached, versionOf } from './cache.ts';
import { readPage } from './html.ts';
import markdownItOrrery from './markdown-it.ts';

const folder = mkdtempSync(join(tmpdir(), 'orrery-figures-'));
const root = join(folder, 'site');
const page = join(root, 'page.md');
const shop = readFileSync('src/figures/gallery/shop.yaml', 'utf8');
mkdirSync(root);
writeFileSync(join(root, 'shop.yaml'), shop);
writeFileSync(join(root, 'broken.yaml'), 'kind: Pod\n  name: [\n');
writeFileSync(join(folder, 'outside.yaml'), shop);
symlinkSync(join(folder, 'outside.yaml'), join(root, 'link.yaml'));
afterAll(() => rmSync(folder, { recursive: true }));

const SHOP = 'manifest: ./shop.yaml\n';

/** Only playing the figure finds these, which takes seconds. */
const FOUND_BY_PLAYING = [
  [`${SHOP}show: [service/shpo]`, ':11: "service/shpo" never exists while the figure runs. Objects of this kind:'],
  [`${SHOP}run: kubectl get pods\ncaptions:\n  pod restarted: No.\nusers: none`, ':13: This caption is never shown'],
  [`${SHOP}run: kubectl get pods\ncaptions:\n  pod ready: No.\nusers: none`, 'holds from the start'],
  [`${SHOP}run:\n  - kubectl get pods\n  - kubectl scale deploy/shpo --replicas=1`, ':13: This command fails'],
  [`${SHOP}task: { text: Do it., until: pod ready, solution: kubectl get pods }`, ':11: This task is done before'],
];

it.each([
  ...sampleInCi(FOUND_BY_PLAYING, 2),
  [`${SHOP}shwo: [pods]`, ':11: There is no field "shwo". Did you mean "show"?'],
  [`${SHOP}show: [pods, gadgets]`, ':11: There is no part "gadgets"'],
  [`${SHOP}traffic: fast`, ':11: The cluster refuses this: there is no Service "fast". The Services are: shop.'],
  [`${SHOP}captions:\n  start: One.\n  pod happy: Two.`, ':13: "pod happy" is not a condition'],
  [`${SHOP}switch: { label: Probe, field: livenessProbe }`, ':11: The manifest has no field "livenessProbe"'],
  [`${SHOP}lang: fr`, ':11: Orrery has no language "fr". Write one of en, de, es, zh.'],
  [`${SHOP}lang: zh-TW`, ':11: Orrery has no language "zh-TW".'],
  [`${SHOP}lang:`, ':11: Orrery has no language "".'],
  ['{ manifest: ./shop.yaml, lang: de }', ':10: Write "lang: de" on a line of its own'],
  ['button: { label: Go, exec: ls }', 'There is no pod for this'],
  ['manifest: ./broken.yaml', ':10: In ./broken.yaml, line 2'],
  ['manifest: ./missing.yaml', ':10: There is no file "./missing.yaml"'],
  ['manifest: ../outside.yaml', "is outside the site's folder"],
  ['manifest: /../outside.yaml', "is outside the site's folder"],
  ['manifest: ./link.yaml', "is outside the site's folder"],
  ['run: kubectl apply -f ./link.yaml', "is outside the site's folder"],
  [shop, ':10: This is a manifest, not a figure'],
])('a mistake is reported by line: %j', (text, message) => {
  expect(() => buildBlock({ text, page, line: 10, root })).toThrow(message);
});

it("an author's sentence stays text, and the page has the first frame", () => {
  const sentence = `</div><img src=x> '{{ a }}' &amp;`;
  const md = { renderer: { rules: { fence: (..._: unknown[]): string => 'code' } } };
  markdownItOrrery(md, { root });
  const render = (info: string): string =>
    md.renderer.rules.fence(
      [{ type: 'fence', info, content: `${SHOP}captions:\n  start: "${sentence}"\n`, map: [0] }],
      0,
      {},
      { path: page },
    );
  expect(render('yaml')).toBe('code');
  const html = render('orrery');
  expect(html.match(/<\/?[\w-]+/g)).toEqual(['<kube-orrery', '<div', '</div', '</kube-orrery']);
  const json = /data-figure='(.*?)'/.exec(html)?.[1]?.replace(/&#(\d+);/g, (_, code) => String.fromCharCode(code));
  expect(JSON.parse(json ?? '').still).toMatchObject({
    caption: sentence,
    wide: { label: expect.stringContaining('3 ready') },
  });
});

it('blocks are found in Markdown and in what generators make of it', () => {
  const markdown = '````md\n```orrery\nexample: 1\n```\n````\n\n- item\n\n  ```orrery\n  show: [pods]\n  ```\n';
  expect(blocksInMarkdown(markdown)).toEqual([{ line: 10, text: 'show: [pods]\n' }]);
  const html =
    '<pre class=orrery><code>run: a &lt; b</code></pre><pre><code class="language-yaml">no: 1</code></pre>\n<kube-orrery>\n  show: [pod]\n</kube-orrery>';
  expect(readPage(html).blocks.map(({ line, text }) => [line, text])).toEqual([
    [1, 'run: a < b'],
    [3, 'show: [pod]\n'],
  ]);
});

it("a figure's own colours are those of Orrery's pages", () => {
  const tokens = readFileSync('src/scene/kit/tokens.css', 'utf8');
  const own = readFileSync('src/ui/pages/figure/figure.css', 'utf8').match(/--[\w-]+: (light-dark|#).*/g) ?? [];
  expect(own.length).toBeGreaterThan(15);
  expect(own.filter((line) => !tokens.includes(line))).toEqual([]);
});

it('a build prints a warning once, by the line of its page', () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  for (let i = 0; i < 2; i++) buildBlock({ text: `${SHOP}look: bananas`, page, line: 10, root });
  const printed = warn.mock.calls.flat();
  warn.mockRestore();
  expect(printed).toEqual([expect.stringContaining('page.md:11: warning: Nothing is highlighted')]);
});

it('the cache computes only what is new or damaged, and does without a folder that cannot be written', () => {
  const cache = { folder: join(folder, 'cache'), version: versionOf(['code']) };
  expect(['a', 'a', 'b'].map((key, i) => cached(cache, key, () => i))).toEqual([0, 0, 2]);
  for (const name of readdirSync(cache.folder)) writeFileSync(join(cache.folder, name), '{');
  expect(cached(cache, 'a', () => 3)).toBe(3);
  expect(cached({ ...cache, folder: join(root, 'shop.yaml') }, 'a', () => 4)).toBe(4);
});

it('the cache never uses what other code has computed, and removes that but no other file', () => {
  const cache = { folder: join(folder, 'versions'), version: versionOf(['engine', 'words']) };
  for (const key of ['a', 'b']) cached(cache, key, () => 'old');
  writeFileSync(join(cache.folder, 'notes.json'), '{}');
  const version = versionOf(['engine', 'other words']);
  expect(cached({ ...cache, version }, 'a', () => 'new')).toBe('new');
  expect(readdirSync(cache.folder).sort()).toEqual([expect.stringContaining(version), 'notes.json']);
});
