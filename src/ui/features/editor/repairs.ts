/** Finds the first mistake in a manifest that has one evident correction. */
import { areOneTypoApart } from '../../../model/text/typos.ts';
import { lookalikeInYaml, textOfLookalike } from '../coach/lookalikes.ts';
import { COMMAND } from './command-line.ts';
import { type Definitions, kindsOf, topValue } from './fields.ts';
import { columnIn, hasField, type Place, placed, placesFor, type Shapes, shapesOf } from './placing.ts';
import { TEXT } from './repair-text.ts';
import { endOf, nodesIn, shifted, treeOf, type YamlNode } from './yaml-tree.ts';

export interface Repair {
  /** From 0. */
  readonly line: number;
  readonly message: string;
  /** Of its button. */
  readonly label: string;
  /** The whole text after the correction. */
  readonly lines: readonly string[];
}

export function repairOf(definitions: Definitions, text: string): Repair | undefined {
  // A template of Helm is not YAML yet.
  if (/: *\{\{|^\s*\{\{|^\s*\t/m.test(text)) return undefined;
  const all = text.split('\n');
  // A stray command is the first thing to mend. In a block of text, it is a script's.
  if (!/[|>][+-]?$/m.test(text) && all.some((line) => COMMAND.test(line))) return undefined;
  const punctuation = ofPunctuation(all);
  if (punctuation) return punctuation;
  const ends = [...all.flatMap((line, i) => (line.startsWith('---') ? i : [])), all.length];
  for (const [i, end] of ends.entries()) {
    const start = (ends[i - 1] ?? -1) + 1;
    const repair = repairIn(definitions, all.slice(start, end));
    if (repair)
      return { ...repair, line: start + repair.line, lines: all.toSpliced(start, end - start, ...repair.lines) };
  }
  return undefined;
}

function ofPunctuation(lines: readonly string[]): Repair | undefined {
  const found = lookalikeInYaml(lines);
  if (found === undefined) return undefined;
  const { line, at, typed, plain } = found;
  const text = lines[line] ?? '';
  let rest = text.slice(at + typed.length);
  // A full-width sign has its own gap, and a quote has a partner.
  if (/^[:-]$/.test(plain)) rest = rest.replace(/^(?=\S)/, ' ');
  if (/[“‘]/.test(typed)) rest = rest.replace(/[”’"']/, plain);
  return {
    line,
    message: textOfLookalike(found),
    label: TEXT.correct,
    lines: lines.with(line, text.slice(0, at) + plain + rest),
  };
}

function repairIn(definitions: Definitions, lines: readonly string[]): Repair | undefined {
  const shapes = shapesOf(definitions, lines.join('\n'));
  const root = treeOf(lines);
  // These are two manifests, between which the separator is missing.
  if (root.children.filter(({ key }) => key === 'kind').length > 1) return undefined;
  let repair = ofType(definitions, lines, root);
  for (const node of nodesIn(root).slice(1)) {
    repair ??= ofOneLine(shapes, lines, node);
    repair ??= ofNotation(shapes, lines, node);
    repair ??= isMisplaced(shapes, node) ? ofPlace(shapes, lines, node) : ofRepetition(lines, node);
  }
  return repair;
}

/** Writes something else from a node's column on. */
function rewritten(lines: readonly string[], { line, column }: YamlNode, message: string, ...texts: string[]): Repair {
  const written = texts.map((text, i) => (i === 0 ? lines[line]?.slice(0, column) : ' '.repeat(column)) + text);
  return { line, message, label: TEXT.correct, lines: lines.toSpliced(line, 1, ...written) };
}

/** The name that differs only in capitals, or else in one letter. */
function meantBy(word: string, names: readonly string[]): string | undefined {
  const own = word.toLowerCase();
  return (
    names.find((name) => name.toLowerCase() === own) ??
    names.find((name) => word.length > 2 && areOneTypoApart(name.toLowerCase(), own))
  );
}

function ofType(definitions: Definitions, lines: readonly string[], root: YamlNode): Repair | undefined {
  const [kind, version] = ['kind', 'apiVersion'].map((key) => topValue(lines.join('\n'), key));
  const [kindNode, versionNode] = ['kind', 'apiVersion'].map((key) => root.children.find((one) => one.key === key));
  const known = kindsOf(definitions);
  if (!kind || !kindNode || !version || !versionNode) return undefined;
  // It may be a custom resource that is not installed yet.
  if (version.includes('.') && !known.some(({ apiVersion }) => apiVersion === version)) return undefined;
  const versions = known.flatMap((one) => (one.kind === kind ? one.apiVersion : []));
  const [wanted] = versions;
  if (versions.includes(version)) return undefined;
  if (wanted) return rewritten(lines, versionNode, TEXT.version(kind, wanted), `apiVersion: ${wanted}`);
  const names = known.map((one) => one.kind);
  const meant = meantBy(kind, names);
  return meant ? rewritten(lines, kindNode, TEXT.spelling(kind, meant), `kind: ${meant}`) : undefined;
}

const asText = (value: string): string => (/^([\d.]+|true|false|yes|no)$/.test(value) ? `"${value}"` : value);

const variableLines = (name: string, value: string): string[] => [`- name: ${name}`, `  value: ${asText(value)}`];

/** A variable or a label that stands in the line of its field, as in `env: GREETING=hi`. */
function ofOneLine(shapes: Shapes, lines: readonly string[], node: YamlNode): Repair | undefined {
  const pair = node.value
    .replace(/^\[([^,]*)\]$/, '$1')
    .trim()
    .replace(/^(["'])(.*)\1$/, '$2');
  const [, name, value] = /^([\w./-]+)(?:=|: )([^=]+)$/.exec(pair) ?? [];
  if (node.type !== 'key' || name === undefined || value === undefined) return undefined;
  const { holds } = shapes({ ...node, value: '' });
  if (node.key === 'env' && holds === 'entries' && name !== 'name')
    return rewritten(lines, node, TEXT.variable(name), 'env:', ...shifted(variableLines(name, value), 2));
  const right = `${name}: ${asText(value)}`;
  return holds === 'map'
    ? rewritten(lines, node, TEXT.ownLine(right, node.key), `${node.key}:`, `  ${right}`)
    : undefined;
}

/** What is written as on a command line or in a Compose file. */
function ofNotation(shapes: Shapes, lines: readonly string[], node: YamlNode): Repair | undefined {
  const { type, parent = node } = node;
  const { holds, fields } = shapes(parent);
  const [, key = node.key, sign, value = node.value] =
    (type === 'key' ? null : /^([\w./-]+) *([=:]) *(\S.*)$/.exec(node.value.replace(/^"(.*)"$/, '$1'))) ?? [];
  if (key === '' || value === '') return undefined;
  if (parent.key === 'env' && holds === 'entries' && !hasField({ fields }, key) && (sign || /^[A-Z]/.test(key)))
    return rewritten(lines, node, TEXT.variable(key), ...variableLines(key, value));
  if (sign === undefined || !(holds === 'map' || (holds === 'fields' && type === 'text'))) return undefined;
  const right = `${key}: ${value}`;
  return rewritten(lines, node, sign === '=' ? TEXT.equals(right) : TEXT.space(right), right);
}

function isMisplaced(shapes: Shapes, node: YamlNode): boolean {
  const { type, key, column, parent = node } = node;
  if (type === 'text') return false;
  if (parent.value !== '' || column !== columnIn(parent) || type !== parent.children[0]?.type) return true;
  const shape = shapes(parent);
  if (shape.holds === undefined) return false;
  const isStranger = (one: YamlNode): boolean => shape.fields !== undefined && !hasField(shape, one.key);
  if (type === 'entry')
    return shape.holds !== 'entries' || (node.children.length > 1 && node.children.every(isStranger));
  // A second block of the same name is merged with the first.
  if (node.value === '' && node.children.length > 0 && parent.children.find((one) => one.key === key) !== node)
    return true;
  if (shape.holds === 'map') return node.value === '' && node.children.length > 0 && shapes(node).holds === 'value';
  return shape.holds !== 'fields' || !hasField(shape, key);
}

/** Compose's names for what a container has too. */
const COMPOSE_KEYS = new Map([['environment', 'env']]);

function ofPlace(shapes: Shapes, lines: readonly string[], node: YamlNode): Repair | undefined {
  const { type, key, line, column, parent = node } = node;
  const shape = shapes(parent);
  const isFirst = parent.value === '' && parent.children[0] === node;
  const hasEntries = parent.children.some((one) => one.type === 'entry');
  if (isFirst && !hasEntries && shape.holds === 'entries' && hasField(shape, key)) {
    const [first = '', ...rest] = shifted(lines.slice(line, endOf(parent)), 2);
    const entry = [`${' '.repeat(column)}- ${first.trimStart()}`, ...rest];
    const message = TEXT.dash(parent.key);
    return { line, message, label: TEXT.correct, lines: lines.toSpliced(line, entry.length, ...entry) };
  }
  const inner = node.children[0];
  if (isFirst && type === 'entry' && inner && (shape.holds === 'map' || hasField(shape, inner.key))) {
    const own = lines.slice(line, endOf(parent)).map((text) => text.replace(new RegExp(`^( {${column}})- `), '$1  '));
    const message = TEXT.noDash(parent.key);
    return { line, message, label: TEXT.correct, lines: lines.toSpliced(line, own.length, ...shifted(own, -2)) };
  }
  const move = parent.line === line ? undefined : moveOf(shapes, lines, node);
  const names = shape.holds === 'fields' && !hasField(shape, key) ? Object.keys(shape.fields ?? {}) : [];
  const meant = names.find((name) => name === COMPOSE_KEYS.get(key)) ?? meantBy(key, names);
  if (meant === undefined || (move?.place.isHere && !move.place.isMap)) return move?.repair;
  return rewritten(lines, node, TEXT.spelling(key, meant), meant + lines[line]?.slice(column + key.length));
}

/** Takes along the misplaced neighbours that follow a node, as far as they fit the same place. */
function moveOf(
  shapes: Shapes,
  lines: readonly string[],
  node: YamlNode,
): { readonly place: Place; readonly repair: Repair } | undefined {
  const { line, column, type, parent = node } = node;
  const following = parent.children.slice(parent.children.indexOf(node));
  const other = following.findIndex((one) => one.column !== column || one.type !== type || !isMisplaced(shapes, one));
  for (const last of following.slice(0, other < 0 ? undefined : other).reverse()) {
    // A key that is indented too little seems to own the lines that follow it.
    const own = last.children.filter((one) => last.value === '' && one.column <= columnIn(last));
    const end = endOf({ ...last, children: own });
    const fragment = shifted(lines.slice(line, end), -column);
    const rest = lines.toSpliced(line, end - line);
    const [place] = placesFor(shapes, rest, fragment, line);
    if (place === undefined) continue;
    const moved = placed(rest, fragment, place).lines;
    if (moved.join('\n') === lines.join('\n')) return undefined;
    const label = place.isHere ? TEXT.indent : TEXT.move;
    return { place, repair: { line, message: sentenceOf(node, place), label, lines: moved } };
  }
  return undefined;
}

function sentenceOf({ type, key }: YamlNode, { node, isHere }: Place): string {
  if (type === 'entry') return TEXT.inList(node.key);
  const list = node.type === 'entry' ? node.parent?.key : undefined;
  if (list && /containers$/i.test(list)) return TEXT.inContainer(key);
  const neighbour = node.children[0]?.key;
  if (neighbour && (isHere || !node.parent)) return TEXT.beside(key, neighbour);
  return list ? TEXT.inEntry(key, list) : TEXT.below(key, node.key);
}

/** Of two values for one key, the later one is usually the one that the reader has just added. */
function ofRepetition(lines: readonly string[], node: YamlNode): Repair | undefined {
  const { key, line, column, parent = node } = node;
  const first = parent.children.find((one) => one.key === key) ?? node;
  const isPlain = (one: YamlNode): boolean => one.value !== '' && endOf(one) === one.line + 1;
  if (key === '' || first === node || !isPlain(first) || !isPlain(node) || first.line === parent.line) return undefined;
  if (key === 'apiVersion') return undefined;
  const { lines: kept } = rewritten(lines.toSpliced(line, 1), first, '', lines[line]?.slice(column) ?? '');
  return { line, message: TEXT.twice(key), label: TEXT.keep, lines: kept };
}
