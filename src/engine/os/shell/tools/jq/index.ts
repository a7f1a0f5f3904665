import { parseJson } from '../../../../api/json.ts';
import { EPOCH_SECONDS } from '../../../../api/time.ts';
import { NotModelled } from '../../assumptions.ts';
import type { Io } from '../../world.ts';
import { read } from '../io.ts';
import { type Options, readOptions } from '../options.ts';
import { check, evaluate } from './evaluate.ts';
import { type Filter, parseFilter } from './parse.ts';
import { compare, fail, isObject, isTrue } from './values.ts';

const MOST_STEPS = 500_000;

/** jq, as far as people use it on what kubectl prints. Source: the jq 1.7 manual */
export function jq(words: readonly string[], io: Io): number {
  const argv = [...words];
  const $ENV = Object.fromEntries(io.env().map((entry) => entry.split(/=(.*)/s, 2)));
  const variables: Record<string, unknown> = { $ENV, $__now: EPOCH_SECONDS + io.world.wallNow / 1000 };
  const input = io.isPiped ? io.input() : '';
  let filter: Filter | undefined;
  try {
    for (let at = argv.length - 1; at >= 0; at--) {
      if (argv[at] !== '--arg' && argv[at] !== '--argjson') continue;
      const [how, name, text = ''] = argv.splice(at, 3);
      variables[`$${name}`] = how === '--arg' ? text : documentsIn(text)[0];
    }
    const options = readOptions(argv, 'indent');
    const [source = '.', ...files] = options.operands;
    const program = parseFilter(source);
    check(program);
    filter = program;
    const inputs = inputsOf(io, options, files).values();
    const scope = { variables, inputs, budget: { steps: MOST_STEPS } };
    let last: unknown = null;
    for (const value of options.has('n', 'null-input') ? [null] : inputs)
      for ({ value: last } of evaluate(filter, { value }, scope)) io.out(printed(last, options));
    return options.has('e', 'exit-status') && !isTrue(last) ? 1 : 0;
  } catch (error) {
    if (error instanceof NotModelled) throw error;
    const { message } = error as Error;
    const line = input.split('\n').length - 1;
    io.errText(
      filter ? `jq: error (at <stdin>:${line}): ${message}\n` : `jq: error: ${message}\njq: 1 compile error\n`,
    );
    return filter ? 5 : 3;
  }
}

function inputsOf(io: Io, options: Options, files: readonly string[]): unknown[] {
  let text = files.length === 0 ? read(io) : '';
  for (const file of files)
    text += io.world.readFile(io.path(file)) ?? fail(`Could not open ${file}: No such file or directory`);
  const isWhole = options.has('s', 'slurp');
  if (options.has('R', 'raw-input')) return isWhole ? [text] : text.replace(/\n$/, '').split('\n');
  return isWhole ? [documentsIn(text)] : documentsIn(text);
}

/** JSON values, one after another. */
function documentsIn(text: string): unknown[] {
  const documents: unknown[] = [];
  let depth = 0;
  let start = 0;
  for (const { 0: token, index } of text.matchAll(/"[^"\\]*(?:\\.[^"\\]*)*"|[[\]{}]|[^\s"[\]{}]+/g)) {
    depth += token === '[' || token === '{' ? 1 : token === ']' || token === '}' ? -1 : 0;
    if (depth > 0) continue;
    const read = parseJson(text.slice(start, index + token.length));
    documents.push('value' in read ? read.value : fail(`the input is not JSON near ${token.slice(0, 40)}`));
    start = index + token.length;
  }
  return depth > 0 ? fail('Unfinished JSON term at EOF') : documents;
}

function printed(value: unknown, { has, value: option }: Options): string {
  const end = has('j', 'join-output') ? '' : '\n';
  if (typeof value === 'string' && has('r', 'raw-output', 'j', 'join-output')) return value + end;
  const sorted = (_key: string, one: unknown): unknown =>
    isObject(one) ? Object.fromEntries(Object.entries(one).sort(compare)) : one;
  const indent = has('c', 'compact-output') ? 0 : Number(option('indent') ?? 2);
  return JSON.stringify(value, has('S', 'sort-keys') ? sorted : undefined, indent) + end;
}
