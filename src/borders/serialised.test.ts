// @module-tag slow

/** Behaviour follows from typed data. The result of `JSON.stringify` may be compared, stored or shown, but not searched. */
import { expect, it } from 'vitest';
import { isForTests, isNode, readSource, type SyntaxNode, sourceFiles, syntax } from './test-imports.ts';

/** The methods of a text that search it, and those of a pattern that search their argument. */
const OF_TEXT = [
  'includes',
  'indexOf',
  'startsWith',
  'endsWith',
  'search',
  'match',
  'matchAll',
  'replace',
  'replaceAll',
];
const OF_PATTERN = ['test', 'exec'];

/** These write JSON as another program or format spells it, and decide nothing by it. */
const WRITERS = [
  'engine/api/go-json.ts',
  'engine/api/go-value.ts',
  'engine/api/status.ts',
  'engine/components/apiserver/openapi/documents.ts',
  'engine/components/runtime/templates.ts',
  'engine/programs/node-tools/etcd-output.ts',
  'single-file/contents.ts',
];

/** The calls that search JSON: directly, or through a variable or a short function of the same file. */
function searchesIn(file: string, source: string): string[] {
  const textOf = ({ start, end }: SyntaxNode): string => source.slice(Number(start), Number(end));
  const makers = new Set(['JSON.stringify']);
  const variables: { readonly name: string; readonly block: SyntaxNode }[] = [];
  const isInside = (node: SyntaxNode, { start, end }: SyntaxNode): boolean =>
    Number(start) <= Number(node.start) && Number(node.end) <= Number(end);
  const isJson = (node: unknown): boolean => {
    if (!isNode(node)) return false;
    if (node.type === 'CallExpression') return makers.has(textOf(node.callee as SyntaxNode));
    return variables.some(
      ({ name, block }) => node.type === 'Identifier' && node.name === name && isInside(node, block),
    );
  };
  const nodes = syntax(file, source);
  const blocks = nodes.filter(({ type }) => type === 'Program' || type === 'BlockStatement');
  for (const node of nodes.filter(({ type }) => type === 'VariableDeclarator')) {
    const name = String((node.id as SyntaxNode).name);
    const block = blocks.findLast((one) => isInside(node, one)) as SyntaxNode;
    if (isJson(node.init)) variables.push({ name, block });
    else if (isNode(node.init) && isJson(node.init.body)) makers.add(name);
  }
  return nodes.flatMap((node) => {
    if (node.type !== 'CallExpression') return [];
    const { object, property } = node.callee as SyntaxNode;
    const method = isNode(property) ? String(property.name) : '';
    const [argument] = node.arguments as unknown[];
    const searches = OF_PATTERN.includes(method) ? isJson(argument) : OF_TEXT.includes(method) && isJson(object);
    return searches ? `${file}: ${textOf(node)}` : [];
  });
}

it('nothing searches serialised JSON', () => {
  const files = sourceFiles().filter(
    (file) => !isForTests(file) && !file.includes('/released/') && !WRITERS.includes(file),
  );
  const found = files.flatMap((file) => {
    const source = readSource(file);
    return source.includes('JSON.stringify') ? searchesIn(file, source) : [];
  });
  expect(found).toEqual([]);
});

it.each([
  ["JSON.stringify(steps).includes('users');", 1],
  ['/paused/.test(JSON.stringify(steps));', 1],
  ["const text = JSON.stringify(steps); text.replaceAll('a', 'b');", 1],
  ['const textOf = (one) => JSON.stringify(one); pattern.exec(textOf(task));', 1],
  ['JSON.stringify(one) === JSON.stringify(other);', 0],
  ['known.includes(JSON.stringify(one));', 0],
  ["{ const text = JSON.stringify(one); } text.includes('a');", 0],
])('in `%s` it finds %i', (source, count) => {
  expect(searchesIn('example.ts', source)).toHaveLength(count);
});
