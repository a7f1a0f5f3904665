import { load, type YAMLException } from 'js-yaml';
import { expect, it } from 'vitest';
import { slipIn } from './slips.ts';
import { TEXT } from './text.ts';

function slipOf(text: string): unknown {
  try {
    return load(text);
  } catch (error) {
    const { mark, message } = error as YAMLException;
    return slipIn(text, { line: (mark?.line ?? 0) + 1, severity: 'error', message });
  }
}

it.each([
  ['command', 'kubectl apply -f shop.yaml\n', 4],
  ['colon', '  labels\n    app: shop\n', 4],
  ['colon', 'spec\n\n  containers: []\n', 4],
  ['code', 'data:\n  controller.js: |\n    let a;\nconst b = {\n  kind: 1,\n};\n', 7],
  ['space', '  labels:\n    app: shop\n    tier:web\n    a: b\n', 6],
  ['tab', '\tlabels: {}\n', 4],
  ['quote', '  namespace: "shop\nspec:\n  a: b\n', 4],
  ['indentation', '   labels: {}\n', 4],
  ['indentation', ' labels: {}\n', 4],
] as const)('finds the slip "%s" in its line', (slip, rest, line) => {
  expect(slipOf(`kind: Pod\nmetadata:\n  name: shop\n${rest}`)).toMatchObject({ line, message: TEXT.slips[slip] });
});

it('leaves other errors as they are', () => {
  expect(slipOf('a: 1\na: 2\n')).toMatchObject({ message: expect.stringContaining('duplicated') });
});
