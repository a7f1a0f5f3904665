import { expect, it } from 'vitest';
import { IndexFilter } from '../../../model/helm/chart-index.ts';
import { fromUtf8 } from '../../../model/text/utf8.ts';
import { typist } from '../../testing/typist.ts';
import { gunzip, gzip, pack } from './archive.ts';
import { bytesOf, readDict, textOf } from './encoding.ts';

const { cluster, run } = typist();
const CHART = {
  'Chart.yaml': 'apiVersion: v2\nname: c\nversion: 1.0.0\n',
  'values.yaml': 'word: Grüße\n',
  'values.schema.json': '{"required": ["word"]}',
  'templates/a.yaml': 'kind: ConfigMap\ndata: {ü: {{ .Values.word }}}\n',
};

const saved = (text: string, encoding: BufferEncoding): string => fromUtf8(Buffer.from(text, encoding));

function rendered(changed: Readonly<Record<string, string>>, flags = ''): string {
  const files = Object.entries({ ...CHART, ...changed }).map(([name, text]) => [`c/${name}`, text]);
  cluster.submitFiles('1', Object.fromEntries(files));
  cluster.advance(100);
  return run(`helm template x ./c ${flags}`);
}

it.each(Object.entries(CHART))('%s is read in UTF-16', (name, text) => {
  expect(rendered({ [name]: saved(`\ufeff${text}`, 'utf16le') })).toContain('data: {ü: Grüße}');
});

it('Helm and kubectl read UTF-16, and name another encoding', () => {
  const pod = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {word: Tschüß}\n';
  const files = { wide: saved('\ufeffword: Tschüß', 'utf16le'), narrow: saved('\nword: Tschüß', 'latin1') };
  expect(rendered(files, '-f c/wide')).toContain('data: {ü: Tschüß}');
  expect(rendered(files, '-f c/narrow')).toMatch(/failed to parse c\/narrow.*line 2.*Windows-1252/);
  expect(rendered({ 'templates/a.yaml': saved(CHART['templates/a.yaml'], 'latin1') })).toContain('Windows-1252');
  rendered({ wide: saved(`\ufeff${pod}`, 'utf16le'), narrow: saved(pod, 'latin1') });
  expect(run('kubectl create -f c/wide -o jsonpath={.data.word}')).toBe('Tschüß');
  expect(run('kubectl create -f c/narrow')).toMatch(/line 4.*Windows-1252/);
});

it('values may have many aliases, but no more than a text can hold', () => {
  const aliases = (text: string): string =>
    `a: &a ${text}\nword: *a\n${Array.from({ length: 1000 }, (_, i) => `s${i}: *a\n`).join('')}`;
  expect(rendered({ 'values.yaml': aliases('often') })).toContain('data: {ü: often}');
  expect(rendered({ 'values.yaml': aliases('x'.repeat(100_000)) })).toContain('excessive aliasing');
});

it('a link in an archive is not passed over', () => {
  const bytes = gunzip(bytesOf(pack('c', new Map([['templates/link.yaml', ''], ...Object.entries(CHART)]))));
  bytes.set(bytesOf('2'), 156);
  cluster.submitFiles('1', { 'c.tgz': textOf(gzip(bytes)) });
  cluster.advance(100);
  expect(run('helm template x c.tgz')).toContain('"c/templates/link.yaml" is a link');
  expect(run('tar xzf c.tgz')).toContain('c/templates/link.yaml is a link');
});

it('of a large index the newest versions are kept, in whatever order it lists them', () => {
  const filter = new IndexFilter(undefined);
  const versions = ['1.2.0', '1.9.0', '"1.100.0"', '2.0.0-rc.1', '1.10.0', '1.0.0', '2.0.0-rc.2'];
  const entries = versions.map((version) => `  - description: It is ${version}.\n    version: ${version}\n\n# Next\n`);
  for (const line of `apiVersion: v1\nentries:\n\n  web:\n${entries.join('')}`.split('\n')) filter.add(line);
  expect(readDict(filter.result())).toMatchObject({
    partial: true,
    entries: {
      web: [
        { version: '2.0.0-rc.2' },
        { version: '1.100.0', description: 'It is "1.100.0".' },
        { version: '1.10.0' },
        { version: '1.9.0' },
      ],
    },
  });
});

it('a chart that is too large is refused before it is parsed, and a release before it is compressed', () => {
  expect(rendered({ 'templates/_a.tpl': '{{.}}'.repeat(1_000_000) })).toContain('more than 6 million units of work');
  rendered({ 'templates/a.yaml': '', ...Object.fromEntries([1, 2, 3].map((i) => [`files/${i}`, 'x'.repeat(4.5e6)])) });
  expect(run('helm install x ./c')).toContain('the release is larger than 16777216 bytes');
});
