import { expect, it } from 'vitest';
import { perform } from '../../cluster.ts';
import { createCluster } from '../../index.ts';

const MAP = '# Mine.\napiVersion: v1\nkind: ConfigMap\nmetadata: { name: mine }';

it('gives the shell the very text that was applied, also before the laptop was first used', () => {
  const cluster = createCluster();
  perform(cluster, { act: 'apply', text: MAP, path: 'mine.yaml' });
  expect(cluster.editedFile('mine.yaml')).toEqual({ text: MAP, saved: MAP });
  cluster.advanceTo(cluster.now + 1_000);
  expect(cluster.laptop().files).toEqual(['mine.yaml']);
  expect(cluster.run('cat mine.yaml').text).toContain(MAP);
  expect(cluster.run('kubectl apply -f mine.yaml').text).toContain('unchanged');
});

it('tells what a command has made of a file from what was saved', () => {
  const cluster = createCluster();
  perform(cluster, { act: 'saveFile', path: 'app/notes.txt', text: 'one\n' });
  cluster.run('sed -i s/one/two/ app/notes.txt');
  expect(cluster.editedFile('app/notes.txt')).toEqual({ text: 'two\n', saved: 'one\n' });
});

it('renames a script, which stays executable', () => {
  const cluster = createCluster();
  cluster.run('echo "echo hello" > a.sh; chmod +x a.sh');
  perform(cluster, { act: 'saveFile', path: 'b.sh', text: 'echo hello\n', from: 'a.sh' });
  expect(cluster.run('./b.sh').text).toContain('hello');
  expect(cluster.laptop().files).toEqual(['b.sh']);
});

it('shows the manifests that the page has applied under a title', () => {
  const cluster = createCluster();
  perform(cluster, { act: 'apply', text: MAP, title: 'mine.yaml' });
  cluster.advanceTo(cluster.now + 1_000);
  const { text } = cluster.editedFile('mine.yaml');
  expect(text).toContain('name: mine');
  cluster.run('true');
  expect(cluster.laptopFile('mine.yaml')).toBe(text);
});

it.each([
  ['examples', 'Is a directory'],
  ['.kube/config/a.yaml', 'Not a directory'],
  ['../a.yaml', 'Invalid argument'],
])('refuses to save or apply %s', (path, why) => {
  const cluster = createCluster();
  const refusal = { error: { message: `${path}: ${why}` } };
  expect(perform(cluster, { act: 'saveFile', path, text: '' })).toEqual(refusal);
  expect(perform(cluster, { act: 'apply', path, text: MAP })).toEqual(refusal);
});
