import { expect, it } from 'vitest';
import type { Act } from '../../../model/protocol/act.ts';
import type { InputResult } from '../../session/cluster.ts';
import { createTestSession } from '../../testing/session.ts';
import { applyText, editorStore, remarksOf } from './editor-store.ts';

const status = { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure' } as const;

it('says what is wrong with a text at its line, and nothing more', () => {
  expect(remarksOf({ error: { message: 'bad indentation', line: 4, column: 7 } })).toEqual([
    { line: 4, column: 7, severity: 'error', message: 'bad indentation' },
  ]);
  expect(remarksOf({ error: { message: 'no objects passed to apply' } })).toEqual([]);
});

it('puts each refusal and each warning at the line of its object', () => {
  const remarks = remarksOf({
    results: [
      { verb: 'created', warnings: ['unknown field "spec.foo"'] },
      { verb: 'unchanged' },
      { verb: 'failed', status: { ...status, message: 'Deployment.apps "web" is invalid\n@@ -1,2 +1,2 @@' } },
    ],
    lines: [3, 12, 20],
  });
  expect(remarks).toEqual([
    { line: 3, severity: 'warning', message: 'unknown field "spec.foo"' },
    { line: 20, severity: 'error', message: 'Deployment.apps "web" is invalid' },
  ]);
});

it('applies what is asked for meanwhile as soon as the first is answered, the newest text only', async () => {
  const answers: ((result: InputResult) => void)[] = [];
  const asked: string[] = [];
  const input = (given: Act): Promise<InputResult> => {
    asked.push(given.act === 'apply' ? given.text : given.act);
    return new Promise((resolve) => answers.push(resolve));
  };
  const session = createTestSession({ input });
  const done = applyText(session, { text: 'one', path: 'a.yaml' });
  await applyText(session, { text: 'two', path: 'a.yaml' });
  await applyText(session, { text: 'three', path: 'a.yaml' });
  expect(asked).toEqual(['one']);
  answers[0]?.({});
  await Promise.resolve();
  expect(asked).toEqual(['one', 'three']);
  expect(editorStore(session).getState()).toMatchObject({ isApplying: true, next: undefined });
  answers[1]?.({ results: [] });
  await done;
  expect(editorStore(session).getState()).toMatchObject({ isApplying: false, outcome: { results: [] } });
});

it('does not wait in the past for an answer that comes later', async () => {
  const answers: ((result: InputResult) => void)[] = [];
  const session = createTestSession({ input: () => new Promise((resolve) => answers.push(resolve)) });
  const first = applyText(session, { text: 'one', path: 'a.yaml' });
  session.playback.setState({ frameNow: 1, newest: 5 });
  const second = applyText(session, { text: 'two', path: 'a.yaml' });
  expect(answers).toHaveLength(2);
  answers[1]?.({ results: [] });
  await second;
  answers[0]?.({ error: { message: 'of another future' } });
  await first;
  expect(editorStore(session).getState()).toMatchObject({ isApplying: false, outcome: { results: [] } });
});
