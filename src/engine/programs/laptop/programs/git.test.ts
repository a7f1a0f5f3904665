import { expect, it } from 'vitest';
import { perform } from '../../../cluster.ts';
import { typist } from '../../../testing/typist.ts';

const { cluster, run } = typist();
const LINKS = { 'link.yaml': 'c/Chart.yaml', 'c/shared': '../shared', 'out.yaml': '../../etc/passwd' };
const FILES: Readonly<Record<string, string>> = {
  'c/Chart.yaml': 'apiVersion: v2\nname: c\nversion: 1.0.0\n',
  'c/files/init.lua': 'return 1',
  'c/templates/CM.YAML':
    'kind: ConfigMap\ndata: {a: {{ .Files.Get "files/init.lua" }}, b: {{ .Files.Get "shared/b" }}}',
  'c/huge.bin': 'x'.repeat(600_000),
  'shared/b': 'linked',
  'main.go': 'package main',
  ...LINKS,
};
const tree = Object.entries(FILES).map(([path, text]) => ({
  path,
  type: 'blob',
  size: text.length,
  mode: path in LINKS ? '120000' : '100644',
}));

type Answer = readonly [status: number, text: string];
const github = (url: string): Answer => [200, FILES[url.split('/HEAD/')[1] ?? ''] ?? JSON.stringify({ tree })];

/** What the clone prints, and how many requests it makes. */
function clone(name: string, answer = github, hasUrls = true): { text: string; requests: number } {
  const { from } = cluster.terminal('1', Number.MAX_SAFE_INTEGER);
  let requests = 0;
  cluster.submitTyped('1', `git clone https://github.com/some/${name}\n`);
  for (cluster.advance(300); cluster.terminal('1').download; cluster.advance(300), requests++) {
    const url = cluster.terminal('1').download as string;
    const [status, text] = answer(url);
    perform(cluster, { act: 'download', terminal: '1', status, text, ...(hasUrls && { url }) });
  }
  return { text: cluster.terminal('1', from).text, requests };
}

it('a clone has the whole of a chart, follows links, and names what it lacks', () => {
  const { text } = clone('a');
  expect(text).toMatch(/may be needed.*: c\/huge.bin\.\n.*left out: main.go\./);
  expect(run('helm template x a/c')).toContain('data: {a: return 1, b: linked}');
  expect(run('readlink a/link.yaml; cat a/link.yaml')).toMatch(/^c\/Chart.yaml\n.*name: c/s);
});

it('a run that was saved with fewer answers is asked for no more', () => {
  const { text, requests } = clone('b', github, false);
  expect([requests, text]).toEqual([4, expect.stringMatching(/may be needed.*c\/files\/init.lua/)]);
});

it.each<[string, (url: string) => Answer]>([
  ['60 requests an hour', () => [403, '{"message":"API rate limit exceeded"}']],
  ["more files than GitHub's API lists", () => [200, JSON.stringify({ tree, truncated: true })]],
  ['too many requests', (url) => (url.includes('api.') ? github(url) : [429, ''])],
  ['refused the request (429)', () => [429, '']],
  ['(403), because too many', (url) => (url.includes('api.') ? github(url) : [403, ''])],
  ['status 200, and no list', () => [200, '<html>Sign in to this network</html>']],
  ['status 502', () => [502, '']],
  ['cannot be reached', () => [0, '']],
])('a clone that fails says why: %s', (why, answer) => {
  expect(clone('failed', answer).text).toContain(why);
});
