import { expect, it } from 'vitest';
import { repositoryOf } from '../import/open.ts';
import { droppedFiles } from './folders.ts';

it('of a dropped folder only the files are opened that an import needs, and one that is gone is named', async () => {
  const opened: string[] = [];
  const entry = (fullPath: string, inside?: readonly object[]): FileSystemEntry => {
    const [name = '', batches] = [fullPath.split('/').at(-1), [inside]];
    const file = (give: (file: File) => void, fail: (error: Error) => void): void => {
      opened.push(name);
      if (name === 'gone.yaml') fail(new DOMException('It was moved.'));
      else give(new File([name], name));
    };
    const createReader = () => ({ readEntries: (give: (batch: unknown) => void) => give(batches.pop() ?? []) });
    return { name, fullPath, isFile: inside === undefined, file, createReader } as unknown as FileSystemEntry;
  };
  const git = entry('/shop/.git', [entry('/shop/.git/a.yaml')]);
  const files = ['pod.yaml', 'gone.yaml', 'main.go'].map((name) => entry(`/shop/${name}`));
  expect(await repositoryOf(await droppedFiles([entry('/shop', [git, ...files])]))).toEqual({
    name: 'shop',
    files: { 'pod.yaml': 'pod.yaml' },
    code: {},
    named: [],
    unread: [{ why: 'unreadable', path: 'gone.yaml', detail: 'It was moved.' }],
  });
  expect(opened).toEqual(['pod.yaml', 'gone.yaml']);
});
