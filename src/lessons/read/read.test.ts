import { expect, it } from 'vitest';
import { sentencesOf, translated } from '../format/overlay.ts';
import { EXAMPLE, lessonOf } from '../homework/test-example.ts';

const COMMAND = 'kubectl delete pod $pod';

it.each([
  ['until:', 'untill:', 'Line 10: There is no field "untill". Did you mean "until"?'],
  ['are: ready', 'are: happy', 'Line 10: "happy" is not valid for "are". Valid values are: ready, unready'],
  ['pods: app=web, are: ready', 'seconds: 5', 'Line 10: A stop waits for something to happen, never for seconds.'],
  ['count: 3', 'count: many', 'Line 10: "many" is not valid for "count". Valid values are: 3, 3..5'],
  ['Each worker', '<img src=x> Each', 'Line 11: Sentences are plain text, and <img src=x> is markup.'],
  ['button: Deploy', 'button: Yes', 'Line 7: Write a text for "button"; here it has true or false. If it is meant'],
  ['right: true', 'right: false', 'Line 19: Exactly one answer has to say "right: true".'],
  ['button: Deploy', 'view: pod/web', 'Line 7: "pod/web" is not valid for "view". Valid values are: map, machines'],
  ['title:', 'tagline:', 'Line 1: "title" is missing in the lesson.'],
  ['lesson: 2', 'lesson: 3', 'Line 1: "3" is not valid for "lesson". Valid values are: 2, 1.'],
  ['workers: 3', 'podSubnet: x', 'Line 3: podSubnet has to be a network'],
  [COMMAND, 'apply: shop.yaml', 'Line 27: There is no file named "shop.yaml".'],
  [COMMAND, 'break: { kind: partition, ms: 1 }', 'Line 27: partition has no option named ms'],
  [COMMAND, '', 'Line 26: Write a text or fields (name: value) for an entry of "do"; here it has nothing.'],
  ['    button', '  button', 'Line 7: This is not YAML: '],
])('%s written as %s is named with its line', (right, wrong, message) => {
  expect(() => lessonOf(EXAMPLE.replace(right, wrong))).toThrow(message);
});

it('what is no lesson, or too large for one, is called so', () => {
  for (const text of ['', 'kind: Pod', '[1]']) expect(() => lessonOf(text)).toThrow('This is not a lesson');
  expect(() => lessonOf('<!doctype html>')).toThrow('this is a web page');
  expect(() => lessonOf(EXAMPLE + '#'.repeat(1e7))).toThrow('1 MB at most');
});

it('a language replaces sentences, and nothing that the engine reads', () => {
  const lesson = lessonOf(EXAMPLE);
  expect(sentencesOf(lesson)).toContain('A pod comes back under its name.');
  const { stops } = translated(lesson, (text) => (['Take one away', COMMAND].includes(text) ? 'Einer weniger' : text));
  expect(stops).toEqual([lesson.stops[0], { ...lesson.stops[1], name: 'Einer weniger' }]);
});
