// @module-tag slow

/** The commands pass over no file, and misread none. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { figuresIn } from '../figures/findings.ts';
import { run as check } from './check.ts';
import { run as figures } from './figures.ts';
import { run as render } from './render.ts';
import { folderWith, printedBy } from './test-command.ts';

const BLOCK = '```orrery\nmanifest: ./missing.yaml\n```\n';
const wide = (text: string): Buffer => Buffer.from(`\ufeff${text}`, 'utf16le');

it.each([
  ['a.md', `1. \`\`\`sh\n   ls\n   \`\`\`\n\n${BLOCK}`, [6]],
  ['a.md', `- ${BLOCK.replace(/\n(?=.)/g, '\n  ')}`, [2]],
  ['a.md', BLOCK.replace(/^(?=.)/gm, '> '), [2]],
  ['a.md', `---\nabout: |\n  \`\`\`\n---\n${BLOCK}`.replaceAll('\n', '\r\n'), [6]],
  ['a.md', `<!--\n${BLOCK}-->\n`, []],
  ['a.md', BLOCK.replace(/^(?=.)/gm, '    '), []],
  ['a.md', BLOCK.replace('orrery', 'orrery{2}'), []],
  ['a.md', 'Text\n\n<kube-orrery figure="a.yaml"></kube-orrery>\n', [3]],
  ['a.mdx', `<Tabs>\n${BLOCK.replace(/^(?=.)/gm, '    ')}</Tabs>\n`, [3]],
])('figures are found where a site would draw them: %s %j', (path, text, lines) => {
  expect(figuresIn(path, text)?.map(({ line }) => line)).toEqual(lines);
});

it('check reads the file that an element names, and fails if there is nothing to check', async () => {
  const at = folderWith({
    'a.html': '<kube-orrery figure="gone.yaml"></kube-orrery>\n<kube-orrery figure="wrong.yaml"></kube-orrery>',
    'wrong.yaml': wide('show: [pods]\nshwo: 1\n'),
    'empty.md': '# No figure\n',
    'latin.md': Buffer.from(`\nGrüße\n${BLOCK}`, 'latin1'),
  });
  const checked = (name: string) => printedBy(() => check({ files: [at(name)] }));
  expect(await checked('a.html')).toMatchObject({
    code: 1,
    err: expect.stringMatching(/a.html:1: There is no file "gone.yaml".*\n.*wrong.yaml:2: There is no field "shwo"/),
  });
  expect(await checked('empty.md')).toMatchObject({ code: 1, err: expect.stringContaining('no figure or lesson') });
  expect((await checked('latin.md')).err).toMatch(/latin.md:2: .*“ü” in Windows-1252/);
});

it('check reads the lessons that a page holds or names', async () => {
  const wrong = 'lesson: 1\ntitle: A\nstops:\n  - { name: A, sya: B. }\n';
  const at = folderWith({
    'a.md': `# A\n\n<kube-orrery lesson="wrong.yaml"></kube-orrery>\n\n<div><kube-orrery>\n${wrong}</kube-orrery></div>\n`,
    'wrong.yaml': wrong,
  });
  const { code, err } = await printedBy(() => check({ files: [at('a.md')] }));
  expect([code, err]).toEqual([
    1,
    expect.stringMatching(/wrong.yaml:4: There is no field "sya".*a.md:9: There is no field "sya"/s),
  ]);
});

it('figures keeps a page in UTF-16 as it is encoded, and leaves one in Windows-1252 alone', async () => {
  const page = '<head></head><p>Grüße</p><kube-orrery scenario=deploy></kube-orrery>';
  const at = folderWith({
    'wide/a.html': wide(page),
    'wide/other.html': Buffer.from('Grüße from an orrery', 'latin1'),
    'latin/a.html': Buffer.from(page, 'latin1'),
  });
  const finished = (site: string) => printedBy(() => figures({ files: [at(site)], script: '/a.js' }));
  expect(await finished('wide')).toMatchObject({ code: 0 });
  expect(readFileSync(at('wide/a.html'))).toEqual(wide(page.replace('</', '<script defer src="/a.js"></script></')));
  expect(await finished('latin')).toMatchObject({ code: 1, err: expect.stringContaining('Windows-1252') });
  expect(readFileSync(at('latin/a.html'), 'latin1')).toBe(page);
});

it('figures keeps the original of a page whose figure was written by hand', async () => {
  const page = '<head></head><kube-orrery>\n  run: kubectl create deployment web --image=nginx\n</kube-orrery>';
  const at = folderWith({ 'index.html': page });
  for (let i = 0; i < 2; i++)
    expect(await printedBy(() => figures({ files: [at('.')], script: '/a.js' }))).toMatchObject({ code: 0 });
  expect(readFileSync(at('index.html'), 'utf8')).toContain('data-figure');
  expect(readFileSync(at('index.html.orig'), 'utf8')).toBe(page);
});

it('figures puts the script on every page once, also on those without a figure', async () => {
  const at = folderWith({
    'a.html': '<head></head><kube-orrery scenario=deploy></kube-orrery>',
    'guides/b.html': '<head></head>Only text',
    'piece.html': 'No page',
  });
  for (let i = 0; i < 2; i++) await printedBy(() => figures({ files: [at('.')], script: '/kube-orrery.js' }));
  expect(readFileSync(at('guides/b.html'), 'utf8')).toBe(
    '<head><script defer src="/kube-orrery.js"></script></head>Only text',
  );
  expect(readFileSync(at('piece.html'), 'utf8')).toBe('No page');
});

it('render draws the output of kubectl get -o yaml, and says what it leaves out', async () => {
  const read = { uid: 'a', resourceVersion: '7', namespace: 'default' };
  const items = [
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { ...read, name: 'kube-root-ca.crt' } },
    { apiVersion: 'v1', kind: 'Service', metadata: { ...read, name: 'dumped' }, spec: { ports: [{ port: 80 }] } },
  ];
  const at = folderWith({ 'dump.json': wide(JSON.stringify({ apiVersion: 'v1', kind: 'List', items })) });
  expect(await printedBy(() => render({ files: [at('dump.json')], out: at('a.svg'), 'no-fonts': true }))).toMatchObject(
    {
      code: 0,
      err: expect.stringContaining('left out: 1 × ConfigMap'),
    },
  );
  expect(readFileSync(at('a.svg'), 'utf8')).toContain('dumped');
});
