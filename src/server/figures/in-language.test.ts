// @module-tag slow

import { execFileSync, spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { cataloguesOf } from '../../../scripts/texts/catalogues.ts';
import { sampleInCi } from '../../engine/testing/effort.ts';
import { languageNamedIn } from '../../model/figures/language.ts';
import { folderWith } from '../commands/test-command.ts';

const WEB = 'prepare: kubectl create deployment web --image=nginx:1.27\n';
const CHINESE = /[\u4e00-\u9fff]/;

const orrery = (...args: string[]): string =>
  execFileSync(process.execPath, ['bin/kube-orrery.mjs', ...args], { encoding: 'utf8' });

it.each([
  ['lang: zh', 'zh'],
  ['title: A\r\nlang : "de-AT" # Austria\r\n', 'de'],
  ['lang: ES', 'es'],
  ['lang: en-GB', undefined],
  ['# lang: de\nwords:\n  lang: de', undefined],
])('the language of %j is found without a parser', (text, code) => {
  expect(languageNamedIn(text)).toBe(code);
});

it('a site has figures in several languages, and its lean copy has those languages', { tags: 'long' }, () => {
  const blocks = ['lang: zh-CN\n', '', 'lang: de\n'].map((line) => `<pre class="orrery">${line}${WEB}</pre>`);
  const at = folderWith({ 'index.html': `<!doctype html><title>Docs</title>${blocks.join('')}` });
  orrery('figures', at('.'), '--lean');
  const figures = [...readFileSync(at('index.html'), 'utf8').matchAll(/data-figure='(.*?)'/g)].map(([, json = '']) =>
    JSON.parse(json.replace(/&#(\d+);/g, (_, code) => String.fromCodePoint(code))),
  );
  expect(figures.map(({ still }) => still.caption)).toEqual(
    ['zh', 'en', 'de'].map((code) => cataloguesOf(code).figures?.calm),
  );
  expect(new Set(figures.map(({ recorded }) => recorded)).size).toBe(3);
  expect(readdirSync(at('orrery/languages')).filter((name) => name.endsWith('.js'))).toEqual(
    ['de', 'zh'].flatMap((code) => [`${code}-engine.js`, `${code}-figure.js`, `${code}.js`]),
  );
});

it('`render` draws a figure in its language, and names Chinese fonts', () => {
  const at = folderWith({ 'figure.yaml': `lang: zh\n${WEB}` });
  const svg = orrery('render', at('figure.yaml'), '--no-fonts');
  expect(svg).toMatch(CHINESE);
  expect(svg).toContain('Noto Sans CJK SC');
});

it.each(sampleInCi(['check', 'render'], 1))(
  '`%s` reports by line what goes wrong in a translated figure',
  (command) => {
    const at = folderWith({ 'figure.yaml': `lang: de\n${WEB}run: kubectl scale deploy/wbe --replicas=2\n` });
    const { status, stderr } = spawnSync(process.execPath, ['bin/kube-orrery.mjs', command, at('figure.yaml')]);
    expect([status, String(stderr)]).toEqual([1, expect.stringMatching(/figure\.yaml:3: .*wbe/)]);
  },
);
