import { expect, it } from 'vitest';
import type { LaptopFile } from '../../../model/laptop.ts';
import { type FileTab, NO_DRAFTS } from '../../session/drafts.ts';
import { kindOfFile } from './file-kinds.ts';
import { asSaved, following, freePath, isInConflict, pathFor, typedInto, withClosed, withOpened } from './tabs.ts';

const path = 'web.yaml';
const saved = asSaved({ path, text: 'mine' });
const after = (tab: FileTab, ...files: readonly LaptopFile[]): FileTab => files.reduce(following, tab);
const CHANGED = { text: 'sed', saved: 'mine' };

it('follows a command that changes a saved file, and its undo', () => {
  expect(after(saved, CHANGED).text).toBe('sed');
  expect(after(saved, CHANGED, { text: 'mine', saved: 'mine' })).toEqual(saved);
});

it('keeps unsaved typing when a command changes the file, and asks', () => {
  const tab = after(typedInto(saved, 'more'), CHANGED);
  expect(tab.text).toBe('more');
  expect(isInConflict(tab, CHANGED)).toBe(true);
});

it.each<LaptopFile>([{}, { text: 'older' }, { text: 'older', saved: 'older' }])(
  'has the typed text as a draft again when its save is undone, and the file is %j',
  (file) => {
    for (const tab of [after(saved, file, file), after(saved, CHANGED, file, file)]) {
      expect(tab.text).toBe('mine');
      expect(isInConflict(tab, file)).toBe(false);
      expect(after(tab, CHANGED).text).toBe('sed');
    }
  },
);

it('shows the file in place of an untouched example of the same name', () => {
  expect(after({ path, text: 'example', isUntouched: true }, { text: 'theirs' }).text).toBe('theirs');
});

it('keeps newer typing through an undo', () => {
  expect(after(typedInto(saved, 'more'), { text: 'older', saved: 'older' }, {}).text).toBe('more');
});

it('lets the user go back to their own text after a command has changed it', () => {
  expect(after(typedInto(after(saved, CHANGED), 'mine'), CHANGED).text).toBe('mine');
});

it('keeps every unsaved text whose tab is closed, but no example', () => {
  let drafts = withClosed(withOpened(NO_DRAFTS, { path, text: 'example', isUntouched: true }), path);
  for (let i = 0; i < 50; i++) drafts = withClosed(withOpened(drafts, { path, text: `${i}` }), path);
  expect(drafts.tabs).toEqual([]);
  expect(drafts.closed).toHaveLength(50);
});

it('opens a file in place of an untouched example, and beside everything else', () => {
  const example = { path: 'nginx.yaml', text: 'example', isUntouched: true };
  expect(withOpened(withOpened(NO_DRAFTS, example), saved).tabs).toEqual([saved]);
  expect(withOpened(withOpened(NO_DRAFTS, typedInto(example, 'changed')), saved).tabs).toHaveLength(2);
});

it('finds names for files', () => {
  expect(freePath(path, (one) => [path, 'web-2.yaml'].includes(one))).toBe('web-3.yaml');
  expect(freePath('.env', (one) => one === '.env')).toBe('.env-2');
  expect(pathFor('kind: Pod\nmetadata:\n  name: shop\n')).toBe('shop.yaml');
  expect(pathFor('kind: Pod', 'voting-app')).toBe('voting-app.yaml');
  expect(pathFor('FROM node', 'Dockerfile')).toBe('Dockerfile');
  expect(pathFor('', '..')).toBe('manifest.yaml');
});

it.each([
  ['k8s/web.yml', '', 'yaml'],
  ['manifest', '# Mine\napiVersion: v1\n', 'yaml'],
  ['deploy.sh', '#!/bin/sh\nkubectl apply -f - <<EOF\napiVersion: v1\n', 'text'],
  ['app/Dockerfile', '', 'dockerfile'],
  ['server.js', '', 'javascript'],
  ['package.json', '{ "name": "hello" }', 'json'],
  ['pod.json', '{ "apiVersion": "v1" }', 'yaml'],
  ['index.html', '', 'html'],
  ['app.py', 'kind: str', 'python'],
  ['main.go', '', 'go'],
])('knows what kind of file %s is', (name, text, kind) => {
  expect(kindOfFile(name, text)).toBe(kind);
});
