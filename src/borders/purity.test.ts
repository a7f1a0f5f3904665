// @module-tag slow

import { describe, expect, it } from 'vitest';
import { GUEST } from './test-engine-rules.ts';
import { isForTests, isNode, readSource, sourceFiles, syntax } from './test-imports.ts';

/** The wall clock, chance, and everything that answers later or outside the engine. */
const FORBIDDEN_NAMES = new Set([
  'Date',
  'Promise',
  'console',
  'fetch',
  'globalThis',
  'performance',
  'queueMicrotask',
  'setImmediate',
  'setInterval',
  'setTimeout',
]);

/** Members that are a function of their arguments alone. */
const PURE_DATE_MEMBERS = new Set(['UTC', 'parse']);

describe('the engine and the model', () => {
  it('use no clock, no random numbers and no promises', () => {
    const files = sourceFiles().filter(
      (file) => /^(engine|model)\//.test(file) && !isForTests(file) && !file.startsWith(GUEST),
    );
    const found = files.flatMap((file) => impureWords(file, readSource(file)).map((word) => `${file}: ${word}`));
    // The page's interface to an engine is asynchronous. It is only a type, and the engine does not use it.
    // The CEL library holds a timestamp as a Date. The package's entry warns a program of a removed option.
    expect([...new Set(found)].sort()).toEqual([
      'engine/api/kinds/cel/values.ts: Date',
      'engine/released/warnings.ts: console',
      'model/channel/calls.ts: Promise',
      'model/channel/source.ts: Promise',
    ]);
  });

  it('take shortcuts only in files that are named for them', () => {
    const isReducer = (file: string): boolean => /^engine\/(api|os|components)\//.test(file) && !isForTests(file);
    const usesShortcut = (file: string): boolean =>
      /\b(env|context)\.(heartbeats|backlog|shortcuts)\b|\b(heartbeats|backlog)\?\./.test(readSource(file));
    const users = sourceFiles().filter(isReducer).filter(usesShortcut);
    expect(users).toContain('engine/components/kubelet/shortcuts/probes.ts');
    expect(users.filter((file) => !/\/shortcuts(\/|\.ts)/.test(file))).toEqual([]);
  });

  it.each([
    'const now = Date.now();',
    'const today = new Date(0);',
    'const chance = Math.random();',
    'const { random } = Math;',
    'setTimeout(next, 0);',
    'setInterval(next, 0);',
    'let answer: Promise<void>;',
    'async function answer() {}',
    'const answer = async () => 1;',
    'async function read() { for await (const line of lines) {} }',
    "console.log('here');",
    "globalThis['setTimeout'](next, 0);",
  ])('would be caught at: %s', (source) => {
    expect(impureWords('engine/kernel/queue.ts', source).length).toBeGreaterThan(0);
  });

  it.each([
    "// Not Date.now(): a node's clock may be wrong.",
    "const help = 'a Promise to await, a Date, console';",
    'const at = Date.UTC(2026, 0, 1);',
    'const { Date: date } = pod.async.Promise; const labels = { console: 1 };',
    'const root = Math.sqrt(2);',
  ])('may say: %s', (source) => {
    expect(impureWords('engine/kernel/queue.ts', source)).toEqual([]);
  });
});

function impureWords(file: string, source: string): string[] {
  const words: string[] = [];
  const ignored = new Set<unknown>();
  for (const node of syntax(file, source)) {
    const { object, property, key, computed } = node;
    if (node.type === 'MemberExpression' && isNode(property) && computed !== true) {
      ignored.add(property);
      if (isNode(object) && object.name === 'Date' && PURE_DATE_MEMBERS.has(String(property.name))) ignored.add(object);
      if (property.name === 'random' && isNode(object) && object.name === 'Math') words.push('Math.random');
    }
    if (node.type === 'VariableDeclarator' && isNode(node.init) && node.init.name === 'Math') words.push('Math');
    if (isNode(key) && computed !== true) ignored.add(key);
    if (node.type === 'Identifier' && !ignored.has(node) && FORBIDDEN_NAMES.has(String(node.name)))
      words.push(String(node.name));
    if (node.async === true) words.push('async');
    if (node.type === 'AwaitExpression' || node.await === true) words.push('await');
  }
  return words;
}
