/** Finds the sentences in the engine's source in which Orrery speaks for itself, and imitates no real program. */

import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { OWN_PREFIX } from '../../src/engine/os/shell/assumptions.ts';

export interface Notes {
  readonly notes: string[];
  /** What is put into notes, such as "the option $name" in "$unknown is not modelled". */
  readonly subjects: string[];
}

/** Any line that names the model is Orrery's own. */
const OF_THE_MODEL = /\bOrrery\b|not modelled|\bth(is|e) model\b/;

/** In these files, further lines are. */
const OWN_LINES: readonly (readonly [file: RegExp, line: RegExp])[] = [
  [/laptop\/programs\/index\.ts$/, /[.:]$|\S {2}/],
  [/(missing-programs|docker\/index|laptop\/(copy-)?files|worker\/free-play)\.ts$/, /\. ?(\$\w+)?$/],
  [/utilities\/python\.ts$/, /^Python |\. ?(\$\w+)?$/],
  [/controllers\/operator\/([\w-]+|sandbox\/index)\.ts$/, /^(?!const )[a-z$]\S* (\S+ ){2}/],
];

/** The functions that build a note, and the fields and constants that they get its words from. */
const TAKES_SUBJECTS = /^(NotModelled|assume|assumeOutput|warn|announce|ignoredLine)$/;
const HOLDS_SUBJECT = /^(unknown|outcome|about|SUCCEEDS)$/;

/** Commands and lists of names have none of these words. */
const PROSE = /(^| )(a|an|the|it|its|is|are|has|of|to|in|on|for|with|without|not|and|or|such|this|use|\w{3,}ing) /i;

/** Subjects stand inside a sentence. A value that begins like a message of its own is a real program's. */
const IMITATED = /^([A-Z][a-z]|SSL |[\d']|your )/;

interface Node {
  readonly type: string;
  readonly [field: string]: unknown;
}

const isNode = (value: unknown): value is Node => typeof (value as Node | null)?.type === 'string';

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

export function notesIn(path: string, source: string): Notes {
  // Vite cannot be bundled into a script, and most users of the catalogues never need it.
  const { parseAst } = createRequire(import.meta.url)('vite') as typeof import('vite');
  const nodes = nodesIn(parseAst(source, { lang: 'ts' }));
  const [, ownLine] = OWN_LINES.find(([file]) => file.test(path)) ?? [];
  const constants = nodes.filter(({ type }) => type === 'VariableDeclarator');
  const holders = nodes.flatMap((node) => {
    if (TAKES_SUBJECTS.test(nameOf(node.callee))) return node.arguments;
    return HOLDS_SUBJECT.test(nameOf(node.key ?? node.id)) ? (node.init ?? node.value) : [];
  });
  const held = new Set(nodesIn(holders));
  const isNote = (line: string): boolean =>
    line.includes(OWN_PREFIX) || OF_THE_MODEL.test(line) || ownLine?.test(line.trim()) === true;
  const written = nodes.filter((node) => !held.has(node) && linesOf(node).some(isNote));
  const values = nodesIn([holders, written.map(({ expressions }) => expressions)]);
  const names = new Set(values.map(nameOf).filter(Boolean));
  const named = nodesIn(constants.filter(({ id }) => names.has(nameOf(id))).map(({ init }) => init));
  const phrasesOf = (lines: readonly string[]): string[] =>
    lines.map((line) => line.split(OWN_PREFIX).at(-1)?.trim() ?? '');
  return {
    notes: phrasesOf(written.flatMap(linesOf).filter(isNote)).filter((one) => /(^| )[a-z]+,? [a-z]+/i.test(one)),
    subjects: phrasesOf([...values, ...named].flatMap(linesOf)).filter(
      (one) => PROSE.test(one) && /[a-z] [a-z]/i.test(one) && !IMITATED.test(one),
    ),
  };
}

const MAY_HAVE_NOTES = /OWN_PREFIX|orrery: |Orrery|modelled|th(is|e) model|assum|warn\(|ignoredLine/i;

export function engineNotes(): Notes {
  const paths = readdirSync('src/engine', { recursive: true, encoding: 'utf8' })
    .map((path) => `src/engine/${path.replaceAll('\\', '/')}`)
    .filter((path) => path.endsWith('.ts') && !/\.test\.ts$|\/(testing|testdata|charts)\//.test(path));
  const all = [...paths.sort(), 'src/worker/free-play.ts'].flatMap((path) => {
    const source = readFileSync(path, 'utf8');
    return MAY_HAVE_NOTES.test(source) || OWN_LINES.some(([file]) => file.test(path)) ? notesIn(path, source) : [];
  });
  const shapes = new Set<string>();
  const isNew = (phrase: string): boolean => shapes.size < shapes.add(phrase.replace(/\$\w+/g, '$')).size;
  return {
    notes: all.flatMap(({ notes }) => notes).filter(isNew),
    subjects: all.flatMap(({ subjects }) => subjects).filter(isNew),
  };
}
