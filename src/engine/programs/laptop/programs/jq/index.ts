import { parseJson } from '../../../../api/json.ts';
import { EPOCH_SECONDS } from '../../../../api/time.ts';
import { type Options, readOptions } from '../../../shell/tools/options.ts';
import { absolute } from '../../paths.ts';
import { type Invocation, type Run, readFile } from '../../program.ts';
import { check, evaluate } from './evaluate.ts';
import { type Filter, parseFilter } from './parse.ts';
import { compare, fail, isObject, isTrue } from './values.ts';

const MOST_STEPS = 500_000;

/** jq, as far as people use it on what kubectl prints. Source: the jq 1.7 manual */
export function* jq(invocation: Invocation): Run {
  const argv = [...invocation.argv];
  const variables: Record<string, unknown> = { $ENV: invocation.env, $__now: EPOCH_SECONDS + invocation.now() / 1000 };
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
    const inputs = (yield* inputsOf(invocation, options, files)).values();
    const scope = { variables, inputs, budget: { steps: MOST_STEPS } };
    let last: unknown = null;
    for (const value of options.has('n', 'null-input') ? [null] : inputs)
      for ({ value: last } of evaluate(filter, { value }, scope)) invocation.out(printed(last, options));
    return options.has('e', 'exit-status') && !isTrue(last) ? 1 : 0;
  } catch (error) {
    const { message } = error as Error;
    const line = (invocation.input ?? '').split('\n').length - 1;
    invocation.err(
      filter ? `jq: error (at <stdin>:${line}): ${message}\n` : `jq: error: ${message}\njq: 1 compile error\n`,
    );
    return filter ? 5 : 3;
  }
}

function* inputsOf(invocation: Invocation, options: Options, files: readonly string[]): Run<unknown[]> {
  let text = files.length === 0 ? (invocation.input ?? '') : '';
  for (const file of files)
    text += (yield* readFile(absolute(invocation, file))) ?? fail(`Could not open ${file}: No such file or directory`);
  const isWhole = options.has('s', 'slurp');
  if (options.has('R', 'raw-input')) return isWhole ? [text] : text.replace(/\n$/, '').split('\n');
  return isWhole ? [documentsIn(text)] : documentsIn(text);
}

/** JSON values, one after another. */
function documentsIn(text: string): unknown[] {
  const documents: unknown[] = [];
  let [depth, start] = [0, 0];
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
