import { expect, it } from 'vitest';
import { chosenFiles, droppedFiles, joinFiles, whySkipped } from './folders.ts';

const manifest = (kind: string): string => `apiVersion: v1\nkind: ${kind}\n`;

it('takes the YAML and JSON files of a folder, except hidden ones and dependencies', () => {
  const paths = ['app/k8s/web.YML', 'app/README.md', 'app/.github/ci.yaml', 'app/node_modules/a/b.json', 'app/db.json'];
  const files = paths.map((webkitRelativePath) => ({ webkitRelativePath }) as File);
  expect(chosenFiles(files).map(({ isUnread }) => !isUnread)).toEqual([true, false, false, false, true]);
});

it('takes every file of a chart, an archive in any case, and keeps two charts of one name apart', () => {
  const paths = ['Chart.yaml', 'files/.env', 'files/vendor/a.js', '.git/HEAD'].map((path) => `p/a/chart/${path}`);
  const files = [...paths, 'p/b/chart/Chart.yaml'].map((webkitRelativePath) => ({ webkitRelativePath }) as File);
  expect(chosenFiles([...files, { name: 'UP.TGZ' } as File]).map(({ inChart }) => inChart)).toEqual([
    ...['Chart.yaml', 'files/.env', 'files/vendor/a.js'].map((path) => `p-a-chart/${path}`),
    'p-b-chart/Chart.yaml',
    'UP.TGZ',
  ]);
});

it('skips what kubectl could not apply', () => {
  expect(whySkipped({ path: 'a/kustomization.yaml', text: manifest('Kustomization') })).toBe('kustomize');
  expect(whySkipped({ path: 'a/templates/web.yaml', text: `${manifest('Pod')}{{ .Values }}` })).toBe('template');
  expect(whySkipped({ path: 'a/Chart.yaml', text: 'apiVersion: v2\nname: a' })).toBe('other');
  expect(whySkipped({ path: 'a/web.json', text: '{"apiVersion":"v1","kind":"Pod"}' })).toBeUndefined();
});

it('joins files in the order of their names, with Namespaces first', () => {
  const text = joinFiles([
    { path: '10-web.yaml', text: manifest('Pod').trim() },
    { path: 'namespace.yaml', text: `---\n${manifest('Namespace')}` },
    { path: '2-db.yaml', text: manifest('Service') },
  ]);
  expect(text.split('---\n')).toEqual([
    `# Source: namespace.yaml\n${manifest('Namespace')}`,
    `# Source: 2-db.yaml\n${manifest('Service')}`,
    `# Source: 10-web.yaml\n${manifest('Pod')}`,
  ]);
});

it('a dropped chart is taken whole, under the name of its folder', async () => {
  const entry = (fullPath: string, inside?: readonly object[]): FileSystemEntry => {
    const [name = '', batches] = [fullPath.split('/').at(-1), [inside]];
    return {
      ...{ name, fullPath, isFile: inside === undefined },
      file: (give: (file: File) => void) => give(new File([''], name)),
      createReader: () => ({ readEntries: (give: (batch: unknown) => void) => give(batches.pop() ?? []) }),
    } as unknown as FileSystemEntry;
  };
  const templates = entry('/p/shop/templates', [entry('/p/shop/templates/_a.tpl')]);
  const chart = entry('/p/shop', [
    templates,
    ...['.helmignore', '.env', '.git', 'Chart.yaml'].map((name) => entry(`/p/shop/${name}`)),
  ]);
  const found = await droppedFiles([entry('/p', [chart, entry('/p/pod.yaml'), entry('/p/notes.txt')])]);
  expect(found.map(({ path, inChart, isUnread }) => inChart ?? (isUnread ? `not ${path}` : path))).toEqual([
    'shop/templates/_a.tpl',
    'shop/.helmignore',
    'shop/.env',
    'shop/Chart.yaml',
    'p/pod.yaml',
    'not p/notes.txt',
  ]);
});
