// @module-tag slow

import { expect, it } from 'vitest';
import { readArguments, usageOf } from '../../../bin/arguments.mjs';
import { EXAMPLE } from '../../lessons/homework/test-example.ts';
import { textAt } from './files.ts';
import { findingsOf } from './lesson-findings.ts';

it.each([
  ['until:', 'untill:', 10, 'There is no field "untill". Did you mean "until"?'],
  ['count: 3', 'count: 4', 10, 'does not happen within 15 simulated minutes: the count ends at 3. Change'],
  ['pods: app=web, take', 'pods: app=shop, take', 16, 'Nothing in the cluster matches $pod.'],
  ['are: new, count: 1', 'are: new, count: 2', 22, 'does not happen. Change its "happens"'],
])('%s written as %s is found once, with its line', (right, wrong, line, what) => {
  expect(findingsOf(EXAMPLE.replace(right, wrong), { seeds: 2 })).toEqual([
    { line, what: expect.stringContaining(what) },
  ]);
});

it('a file that cannot be read is a finding', () => {
  expect(textAt('no-such.yaml', 1e6)).toEqual({ what: 'There is no such file.' });
  expect(textAt('docs', 1e6)).toEqual({ what: 'This is a folder. Name a file.' });
});

it('commands take their own flags and files, and explain themselves', () => {
  expect(readArguments(['check', 'a', '--seeds', '3', 'b'])).toEqual({ command: 'check', files: ['a', 'b'], seeds: 3 });
  expect(readArguments(['serve', '--speed', '1.5'])).toMatchObject({ command: 'serve', speed: 1.5 });
  expect(readArguments(['--no-api', '--port', '0'])).toMatchObject({ 'no-api': true, port: 0 });
  expect(() => readArguments(['check'])).toThrow('needs a file');
  expect(() => readArguments(['check', 'a', '--seeds', '0'])).toThrow('from 1 to');
  expect(() => readArguments(['check', 'a', '--port', '1'])).toThrow('--port');
  expect(() => readArguments(['constructor'])).toThrow('There is no command');
  expect(usageOf(['check', '--help'])).toMatch(/^Usage: kube-orrery check FILE.*--seeds +how many/s);
  expect(usageOf(['--help'])).toContain('kube-orrery check FILE');
});

const CHALLENGE = `lesson: 1
title: No answer
cluster: { workers: 1 }
stops:
  - name: No answer
    prepare:
      - kubectl create deployment shop --image=nginx:1.27
      - kubectl expose deployment shop --port=80
      - users: { to: Service/default/shop }
    goal:
      text: All requests are answered
      hints: [{ text: One }, { text: Two }, { text: Three }]
      solution: [kubectl scale deployment shop --replicas=2]
`;

it('a goal that cannot be met says why, and a hint that is plain text says which field it lacks', () => {
  expect(findingsOf(CHALLENGE, { seeds: 1 })).toEqual([
    { line: 13, what: expect.stringMatching(/from outside the cluster.*NodePort/) },
  ]);
  expect(findingsOf(CHALLENGE.replace('{ text: Two }', 'Two'), { seeds: 1 })).toEqual([
    { line: 12, what: expect.stringMatching(/"text" is missing in an entry of "hints".*"text: Two/) },
  ]);
});
