import { load } from 'js-yaml';
import { expect, it } from 'vitest';
import { lessonAt } from '../../../../scripts/texts/lesson-files.ts';
import { createCluster } from '../../../engine/cluster.ts';
import { loadAllParts } from '../../../engine/parts.ts';
import { COURSE } from '../../../lessons/course/course.ts';
import type { Step } from '../../../model/steps/steps.ts';
import type { Definitions } from './fields.ts';
import { withPasted } from './placing.ts';
import { repairOf } from './repairs.ts';

loadAllParts();
const { body } = createCluster({ workers: 0 }).request({ method: 'GET', path: '/openapi/v2' });
const { definitions } = body as { definitions: Definitions };

/** Presses the button for as long as there is one. */
function repaired(text: string, presses = 5): string {
  const repair = repairOf(definitions, text);
  return repair && presses > 0 ? repaired(repair.lines.join('\n'), presses - 1) : text;
}

const HEAD = 'apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\n  labels:\n    app: a\n';
const POD = `${HEAD}spec:\n  containers:\n    - name: a\n      image: b\n`;
const ENV = `${POD}      env:\n        - name: A\n          value: b\n`;
const LABELLED = POD.replace('app: a\n', 'app: a\n    track: stable\n');

it.each([
  ['`pod` is written `Pod`', POD.replace('Pod', 'pod'), POD],
  ['needs `apiVersion: v1`', POD.replace('v1', 'apps/v1'), POD],
  ['`Pot` is written `Pod`', POD.replace('Pod', 'Pot'), POD],
  ['`imgae` is written `image`', POD.replace('image', 'imgae'), POD],
  ['`environment` is written `env`', ENV.replace('env', 'environment'), ENV],
  ['`env` belongs to a container', `${POD}env:\n  - name: A\n    value: b\n`, ENV],
  ['`env` belongs to a container', `${POD}    env:\n      - name: A\n        value: b\n`, ENV],
  ['`image` belongs to a container', ENV.replace('      image', '  image'), ENV],
  ['`image` belongs to a container', ENV.replace('image', ' image'), ENV],
  ['same column as `name`', ENV.replace('value', '    value'), ENV],
  ['same column as `name`', ENV.replace('  value', 'value'), ENV],
  ['takes two lines', `${POD}      env:\n        - A=b\n`, ENV],
  ['takes two lines', `${POD}      env:\n        A: b\n`, ENV],
  ['takes two lines', `${POD}      env: A=b\n`, ENV],
  ['takes two lines', `${POD}      env: ["A=b"]\n`, ENV],
  ['line of its own', POD.replace('\n    app: a', ' app=a'), POD],
  ['`containers` is a list', `${HEAD}spec:\n  containers:\n    name: a\n    image: b\n`, POD],
  ['`labels` is not a list', POD.replace('app', '- app'), POD],
  ['with a colon: `track: stable`', LABELLED.replace('track: ', 'track='), LABELLED],
  ['space after the colon', LABELLED.replace('track: ', 'track:'), LABELLED],
  ['same column as `app`', LABELLED.replace('  track', 'track'), LABELLED],
  ['typed `：`', POD.replace('image: ', 'image：'), POD],
  ['typed `－`', POD.replace('- ', '－'), POD],
  ['full-width space', POD.replace('image: ', 'image:\u3000'), POD],
  ['typed `“`', ENV.replace('value: b', 'value: “80”'), ENV.replace('value: b', 'value: "80"')],
  ['is here twice', `${POD}      image: c\n`, POD.replace('image: b', 'image: c')],
])('says "%s", and corrects it at one press', (sentence, wrong, right) => {
  const repair = repairOf(definitions, `${POD}---\n${wrong}`);
  expect(repair?.message).toContain(sentence);
  expect(repair?.lines.join('\n')).toBe(`${POD}---\n${right}`);
});

it('indents a pasted fragment, and does not repeat the lines that show its place', () => {
  const pasted = withPasted(definitions, POD, POD.length - 1, 'image: b\nenv:\n  - name: A\n    value: b\n');
  expect(pasted).toEqual({ text: ENV, cursor: ENV.length - 1 });
  expect(withPasted(definitions, POD, POD.length - 2, 'nginx')).toBeUndefined();
  expect(withPasted(definitions, POD, POD.length, POD)).toBeUndefined();
});

const lessons = COURSE.basics.map((name) => lessonAt(`src/lessons/course/basics/${name}.yaml`));
const writtenBy = (steps: readonly Step[] = []): [string, string][] =>
  steps.flatMap((step) => (typeof step === 'object' && 'write' in step ? Object.entries(step.write) : []));

it('finds nothing to correct in the solutions of the first course', () => {
  const tasks = lessons.flatMap(({ stops }) => stops.flatMap(({ tasks = [] }) => tasks));
  const texts = tasks.flatMap(({ solution }) => writtenBy(solution)).map(([, text]) => text);
  expect(texts.length).toBeGreaterThan(20);
  expect(texts.flatMap((text) => repairOf(definitions, text)?.message ?? [])).toEqual([]);
});

it('brings a fragment to its place, after whichever line it is pasted', () => {
  for (const { index } of POD.matchAll(/\n/g)) {
    const pasted = withPasted(definitions, POD, index, 'env:\n  - name: A\n    value: b\n');
    expect(load(repaired(pasted?.text ?? '', 1))).toEqual(load(ENV));
  }
});

it('adds a pasted entry to the list that has its fields', () => {
  const paths = `kind: Ingress\nspec:\n  rules:\n    - http:\n        paths:\n          - path: /\n`;
  const entry = '          - path: /api\n            pathType: Prefix\n';
  expect(withPasted(definitions, paths, paths.length, '- path: /api\n  pathType: Prefix')?.text).toBe(paths + entry);
  expect(repaired(`${paths}- path: /api\n  pathType: Prefix\n`, 1)).toBe(paths + entry);
});
