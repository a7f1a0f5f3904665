/** Mike Farah's yq, with its common operators. Compared with version 4.53. */
import { parseYaml } from '../../../api/yaml.ts';
import { NotModelled } from '../../../os/shell/assumptions.ts';
import { Failure } from '../../../os/shell/failure.ts';
import { exists, orInput, print, readWhole, write } from '../../../os/shell/tools/io.ts';
import { type CommandLine, MANY, readCommandLine, type Usage } from '../../../os/shell/tools/usage.ts';
import type { Io } from '../../../os/shell/world.ts';
import { check, evaluate } from './evaluate.ts';
import { isTrue, type Node, plain, readDocuments, scalar } from './nodes.ts';
import { parseExpression, Unknown } from './parse.ts';
import { jsonOf, yamlOf } from './print.ts';

const USAGE: Usage = {
  options:
    'i|inplace o|output-format= p|input-format= I|indent= n|null-input e|exit-status N|no-doc r|unwrapScalar P|prettyPrint V|version',
  implied: 'M|no-colors',
  ignored: 'C|colors',
  operands: MANY,
};
const FORMATS = /^(y|yaml|j|json|a|auto)$/;
const MOST_STEPS = 500_000;

export function yq(argv: readonly string[], io: Io): number {
  const line = readCommandLine(argv, io, USAGE);
  if (line.has('version')) return print(io, ['yq (a model of https://github.com/mikefarah/yq/) version v4.53.2']);
  if (/^(ea|eval-all)$/.test(line.operands[0] ?? '')) throw new NotModelled('yq eval-all');
  if (!FORMATS.test(line.value('o') ?? 'yaml')) throw new NotModelled(`yq -o ${line.value('o')}`);
  if (!FORMATS.test(line.value('p') ?? 'yaml')) throw new NotModelled(`yq -p ${line.value('p')}`);
  try {
    return run(io, line);
  } catch (error) {
    if (!(error instanceof Failure) || error instanceof NotModelled) throw error;
    io.err(`Error: ${error.message}`);
    return 1;
  }
}

function run(io: Io, line: CommandLine): number {
  const { has } = line;
  const operands = line.operands.slice(/^(e|eval)$/.test(line.operands[0] ?? '') ? 1 : 0);
  const isFile = (word: string): boolean => word === '-' || io.world.readFile(io.path(word)) !== undefined;
  const [expression = '.', ...files] = operands[0] && isFile(operands[0]) ? ['.', ...operands] : operands;
  const [first] = files;
  if (has('inplace') && first === undefined)
    throw new Failure('write in place flag only applicable when giving an expression and at least one file');
  const texts = has('null-input') ? [] : orInput(files).map((file) => textOf(io, file));
  const documents = texts.flatMap((text, n) => [...documentsIn(text, files[n] ?? '-').entries()]);
  const results = (documents.length > 0 ? documents : [[0, plain('')] as const])
    .map(([index, document]) => ({ document, nodes: resultsOf(io, expression, document, index) }))
    .filter(({ nodes }) => nodes.length > 0);
  const isJson = line.value('o')?.startsWith('j') ?? first?.endsWith('.json') ?? false;
  const separator = isJson || has('no-doc') ? '' : '---\n';
  const isPretty = has('prettyPrint') || line.value('p')?.startsWith('j') === true || first?.endsWith('.json') === true;
  const output = results
    .map(({ nodes }) => nodes.map((node) => printed(node, isJson, isPretty, line)).join(''))
    .join(separator);
  const keepsStart = texts[0]?.startsWith('---') && results[0]?.nodes[0] === documents[0]?.[1];
  // A file is left as it is if nothing has matched.
  if (has('exit-status') && !results.some(({ nodes }) => nodes.some(isTrue))) {
    if (!has('inplace')) io.out(output);
    throw new Failure('no matches found');
  }
  write(io, has('inplace') ? (first as string) : '/dev/stdout', (keepsStart ? separator : '') + output);
  return 0;
}

function textOf(io: Io, file: string): string {
  if (file !== '-' && !exists(io, file) && !io.world.mayHave(io.path(file)))
    throw new Failure(`open ${file}: no such file or directory`);
  return readWhole(io, file);
}

function documentsIn(text: string, file: string): Node[] {
  const { error } = parseYaml(text);
  if (error) throw new Failure(`bad file '${file}': yaml: ${error.message}`);
  try {
    return readDocuments(text.replaceAll('\r\n', '\n'));
  } catch {
    // kubectl's reader repairs a few things, and takes JSON objects that follow each other.
    throw new NotModelled('this YAML in yq');
  }
}

function resultsOf(io: Io, expression: string, document: Node, documentIndex: number): readonly Node[] {
  try {
    const parsed = parseExpression(expression);
    check(parsed);
    const variable = (name: string): Node[] => [variableOf(io, name)];
    return evaluate(parsed, [document], { variable, documentIndex, budget: { steps: MOST_STEPS } });
  } catch (error) {
    if (!(error instanceof Unknown || error instanceof RangeError)) throw error;
    throw new NotModelled(`the expression ${expression} of yq (${error.message})`);
  }
}

function variableOf(io: Io, written: string): Node {
  const [, isText, name] = /^(str)?env\((\w+)\)/.exec(written) ?? [];
  if (name === undefined) throw new Unknown(written);
  const text = io
    .env()
    .find((entry) => entry.startsWith(`${name}=`))
    ?.slice(name.length + 1);
  if (isText) return scalar(text ?? '');
  if (!text) throw new Failure(`value for env variable '${name}' not provided in env()`);
  return documentsIn(text, name)[0] ?? plain(null);
}

function printed(node: Node, isJson: boolean, isPretty: boolean, line: CommandLine): string {
  if (node.kind === 'scalar' && (!isJson || line.has('r'))) return `${node.value}\n`;
  const indent = Number(line.value('indent') ?? 2);
  if (isJson && indent >= 0 && indent <= 10) return `${jsonOf(node, indent)}\n`;
  if (indent !== 2) throw new NotModelled('YAML with another indentation than 2');
  return yamlOf(node, { indent, isPretty });
}
