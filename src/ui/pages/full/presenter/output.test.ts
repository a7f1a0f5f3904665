import { expect, it } from 'vitest';
import { allRowsOf, inPages, isBrief, onlyConfirms, rowsOf, typedLines } from './output.ts';

const printed = (command: string, ...lines: string[]) => [
  { text: command, isCommand: true },
  ...lines.map((text) => ({ text })),
];

it('a table gets narrower, and without a mark the rows that tell of trouble stand out', () => {
  const rows = rowsOf(
    printed('sleep 30; kubectl get pods', 'NAME    STATUS    AGE', 'a       Running   1m', 'b       Pending   5s'),
  );
  expect(rows.map(({ kind, text, isMarked }) => `${kind} ${text}${isMarked ? ' !' : ''}`)).toEqual([
    'later 30',
    'command kubectl get pods',
    'output NAME  STATUS   AGE',
    'output a     Running  1m',
    'output b     Pending  5s !',
  ]);
  expect(isBrief(rows)).toBe(false);
  expect(isBrief(rowsOf(printed('kubectl delete pod a', 'pod "a" deleted')))).toBe(true);
});

it('long output keeps its command and its marked line, and says how much is left out', () => {
  const lines = Array.from({ length: 80 }, (_, i) => `line ${i}.`);
  const rows = rowsOf(printed('kubectl describe pod a', ...lines), 'line 60.');
  expect(rows.length).toBeLessThanOrEqual(18);
  expect(rows[0]?.text).toBe('kubectl describe pod a');
  expect(rows.filter(({ isMarked }) => isMarked).map(({ text }) => text)).toEqual(['line 60.']);
  expect(rows.reduce((sum, { kind, text }) => sum + (kind === 'more' ? Number(text) : 1), 0)).toBe(81);
});

it('the pages of a typed command have all of its output', () => {
  const lines = Array.from({ length: 40 }, (_, i) => `line ${i}.`);
  const pages = inPages(allRowsOf(printed('kubectl describe pod a', ...lines)));
  expect(pages.map((rows) => [rows[0]?.kind, rows.length])).toEqual([18, 18, 9].map((count) => ['command', count]));
  expect(pages.flat().flatMap(({ kind, text }) => (kind === 'output' ? text : []))).toEqual(lines);
});

it('a command gets only its own output', () => {
  const terminal = '$ ls\na.yaml\n$ kubectl get ns\nNAME\ndefault\n$ ';
  expect(typedLines('kubectl get ns', terminal).map(({ text }) => text)).toEqual(['kubectl get ns', 'NAME', 'default']);
  expect(typedLines('ls', terminal)).toHaveLength(1);
  expect(typedLines('kubectl scale', terminal)).toHaveLength(1);
});

it.each([
  ['kubectl drain a', true, ['node/a cordoned', 'evicting pod default/web', 'pod/web evicted', 'node/a drained'], true],
  ['kubectl drain a', true, ['node/a cordoned', 'error: unable to drain node "a"'], false],
  ['kubectl delete pod web --dry-run=server', false, ['pod "web" deleted (server dry run)'], false],
  ['kubectl get pods', false, ['NAME   READY', 'web    1/1'], false],
])('whether the picture stays after "%s" (a change: %s) has printed %j is %s', (command, hasWritten, output, stays) => {
  const terminal = ['', `$ ${command}`, ...output, '$ '].join('\n');
  expect(onlyConfirms(rowsOf(typedLines(command, terminal, { hasWritten, errors: [] })))).toBe(stays);
});

it('what a failed command has written to standard error is marked, whatever its words', () => {
  const lines = typedLines('ls a b', '$ ls a b\na\nls: b is missing\n$ ', {
    hasWritten: false,
    errors: ['ls: b is missing'],
  });
  expect(rowsOf(lines).flatMap(({ text, isMarked }) => (isMarked ? text : []))).toEqual(['ls: b is missing']);
});
