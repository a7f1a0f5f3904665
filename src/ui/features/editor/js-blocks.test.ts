import { expect, it } from 'vitest';
import { blocksIn, indentedFor } from './js-blocks.ts';

const file = (line: string) =>
  `apiVersion: v1\ndata:\n  controller.js: |\n    function sync() {\n      const a = 1;\n${line}\n    }\n`;

it.each([
  ['^', 'const b = {\n  c: 1,\n};', 'const b = {\n    c: 1,\n  };'],
  ['      ^', 'const b = {\n  c: 1,\n};', 'const b = {\n    c: 1,\n  };'],
  ['^', '        b();\n        c();', 'b();\n  c();'],
  ['      ^return 1;', 'b();\n', 'b();\n  return 1;'],
  ['      f(^);', '{\n          c: 1,\n        }', 'f({\n    c: 1,\n  });'],
])('code that is pasted at %j stays inside the ConfigMap', (line, pasted, code) => {
  const text = file(line.replace('^', ''));
  const at = file(line).indexOf('^');
  const after = text.slice(0, at) + indentedFor(text, blocksIn(text)[0]!, at, pasted) + text.slice(at);
  expect(blocksIn(after)[0]?.code).toBe(`function sync() {\n  const a = 1;\n  ${code}\n}\n`);
});
