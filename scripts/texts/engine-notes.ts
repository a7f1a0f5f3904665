/**
 * Finds the sentences in the engine's source in which Orrery speaks for itself, and imitates no real program. They begin
 * with `OWN_PREFIX`, name the model, or go to a function such as `assume`. A comment marks any other where it is written:
 * see docs/contributors/translations.md.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { OWN_PREFIX } from '../../src/engine/os/shell/assumptions.ts';

export interface Notes {
  readonly notes: string[];
  /** What is put into notes, such as "the option $name" in "$unknown is not modelled". */
  readonly subjects: string[];
}

/** Applies to what follows the comment, or to the whole file if that is an import. Of two marks, the inner one counts. */
const MARK = /@translate (notes|subjects|nothing)\b.*?\*\//gs;

/** Any line that names the model is Orrery's own. */
const OF_THE_MODEL = /\bOrrery\b|not modelled|\b(this|the|a) model\b/;

/** The functions that build a note, and the fields and constants that they get its words from. */
const TAKES_SUBJECTS = /^(NotModelled|assume|assumeOutput|announce|ignoredLine|unknown)$/;
const IMPORTS_WARN = /\bwarn\b[^;]* from '[^']*assumptions\.ts'/;
const HOLDS_SUBJECT = /^(unknown|outcome|SUCCEEDS)$/;

/** Other files may use those names for something else. */
const MAY_HAVE_NOTES = /OWN_PREFIX|orrery: |Orrery|model(led)?\b(?!\/)|assum|ignoredLine|@translate/i;

interface Node {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly [field: string]: unknown;
}

const isNode = (value: unknown): value is Node => typeof (value as Node | null)?.type === 'string';

/** Each node comes before those inside it. */
const nodesIn = (value: unknown): Node[] =>
  typeof value === 'object' && value !== null
    ? [...(isNode(value) ? [value] : []), ...Object.values(value).flatMap(nodesIn)]
    : [];

const nameOf = (node: unknown): string => (isNode(node) && node.type === 'Identifier' ? String(node.name) : '');

/** The lines of a string or a template, with a `$name` for each value. */
function linesOf(node: Node): string[] {
  if (node.type === 'Literal') return typeof node.value === 'string' ? node.value.split('\n') : [];
  if (node.type !== 'TemplateLiteral') return [];
  const taken: string[] = [];
  const placeholderOf = (expression: unknown): string => {
    if (nameOf(expression) === 'OWN_PREFIX') return OWN_PREFIX;
    const named = isNode(expression) && expression.type === 'MemberExpression' ? expression.property : expression;
    const name = nameOf(named).toLowerCase() || 'value';
    const count = taken.push(name) && taken.filter((one) => one === name).length;
    return `$${name}${count > 1 ? count : ''}`;
  };
  const values = (node.expressions as Node[]).map(placeholderOf);
  const text = (node.quasis as { value: { cooked: string } }[]).map(({ value }, i) => value.cooked + (values[i] ?? ''));
  // Nothing would tell where the first of two adjacent values ends.
  return text
    .join('')
    .replace(/(\$\w+)(\$\w+)+/g, '$1')
    .split('\n');
}

/** What a mark says of each node that it applies to. */
function marksIn(source: string, nodes: readonly Node[]): Map<Node, string | undefined> {
  const marks = new Map<Node, string | undefined>();
  for (const { 0: comment, 1: kind, index } of source.matchAll(MARK)) {
    const next = nodes.find(({ type, start }) => type !== 'Program' && start >= index + comment.length);
    for (const node of next?.type === 'ImportDeclaration' ? nodes : nodesIn(next)) marks.set(node, kind);
  }
  // Nobody reads the strings that code only compares or looks up.
  const compared = nodes.map((node) => {
    if (node.operator === '===' || node.type === 'TSLiteralType') return node;
    return node.type === 'SwitchCase' ? node.test : node.key;
  });
  for (const node of nodesIn(compared)) if (marks.has(node)) marks.set(node, 'nothing');
  return marks;
}

const phraseOf = (line: string): string => line.split(OWN_PREFIX).at(-1)?.trim() ?? '';
const hasWord = (phrase: string): boolean => /(^| )[A-Za-z][a-z]+( |$)/.test(phrase);
/** A single word between values would match too many lines, unless it is a label. */
const isSentence = (phrase: string): boolean => /(^| )[a-z]+,? [a-z]+/i.test(phrase) || /^[A-Z][a-z]+: /.test(phrase);

/** In a longer text, the values may belong to lines that are not ours. */
const isShort = (node: Node): boolean => linesOf(node).filter(Boolean).length <= 2;

export function notesIn(source: string): Notes {
  // Vite cannot be bundled into a script, and most users of the catalogues never need it.
  const { parseAst } = createRequire(import.meta.url)('vite') as typeof import('vite');
  const nodes = nodesIn(parseAst(source, { lang: 'ts' }));
  const marks = marksIn(source, nodes);
  const marked = (kind: keyof Notes): Node[] => nodes.filter((node) => marks.get(node) === kind);
  const isUnmarked = (node: Node): boolean => !marks.has(node);
  const holders = nodes.flatMap((node) => {
    const callee = nameOf(node.callee);
    if (TAKES_SUBJECTS.test(callee) || (callee === 'warn' && IMPORTS_WARN.test(source))) return node.arguments;
    return HOLDS_SUBJECT.test(nameOf(node.key ?? node.id)) ? (node.init ?? node.value) : [];
  });
  const held = new Set(nodesIn(holders));
  const isNote = (line: string): boolean => line.includes(OWN_PREFIX) || OF_THE_MODEL.test(line);
  const written = nodes.filter((node) => isUnmarked(node) && !held.has(node) && linesOf(node).some(isNote));
  const notes = [...written.flatMap(linesOf).filter(isNote), ...marked('notes').flatMap(linesOf)];
  const values = nodesIn([
    holders,
    [...written, ...marked('notes')].filter(isShort).map(({ expressions }) => expressions),
  ]);
  const names = new Set(values.map(nameOf).filter(Boolean));
  const constants = nodes.filter(({ type, id }) => type === 'VariableDeclarator' && names.has(nameOf(id)));
  const subjects = [...values, ...nodesIn(constants.map(({ init }) => init))].filter(isUnmarked).flatMap(linesOf);
  return {
    notes: notes.map(phraseOf).filter(isSentence),
    subjects: [
      ...subjects.map(phraseOf).filter((one) => one.includes(' ')),
      ...marked('subjects').flatMap(linesOf).map(phraseOf),
    ].filter(hasWord),
  };
}

/** The files of the code that runs in a worker and may have notes, by their paths. */
export function sourcesOfNotes(): Map<string, string> {
  const paths = ['src/engine', 'src/runs', 'src/worker']
    .flatMap((folder) => readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((path) => `${folder}/${path}`))
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => path.endsWith('.ts') && !/\.test\.ts$|\/(testing|testdata|charts)\//.test(path))
    .sort();
  const sources = paths.map((path) => [path, readFileSync(path, 'utf8')] as const);
  // Outside the engine, most text goes through the catalogues.
  return new Map(
    sources.filter(([path, source]) => source.search(/^src\/engine/.test(path) ? MAY_HAVE_NOTES : MARK) >= 0),
  );
}

export function engineNotes(): Notes {
  const all = [...sourcesOfNotes().values()].map(notesIn);
  const shapes = new Set<string>();
  const isNew = (phrase: string): boolean => shapes.size < shapes.add(phrase.replace(/\$\w+/g, '$')).size;
  return {
    notes: all.flatMap(({ notes }) => notes).filter(isNew),
    subjects: all.flatMap(({ subjects }) => subjects).filter(isNew),
  };
}
