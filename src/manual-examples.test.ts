// @module-tag slow

/**
 * Runs the examples of the manual. A fenced block says in its info string how:
 *
 * - `file=NAME`: a file for the other examples of its page.
 * - `sh terminal`: typed into the terminal of the page's cluster, or with `terminal=bare` into that of new, bare
 *   machines. `on=NODE` logs in there first. Each command succeeds, unless it ends in `# fails`.
 * - `sh run`: its `npx kube-orrery` lines run among the page's files, and with `repository` in a small repository.
 * - `js run`: a part of the page's one program, which imports the package.
 *
 * Lessons are checked, and flags and addresses are read, without a mark. The build checks the figures.
 */
import { readFileSync } from 'node:fs';
import { fromMarkdown } from 'mdast-util-from-markdown';
import { describe, expect, it, onTestFinished } from 'vitest';
import { readArguments } from '../bin/arguments.mjs';
import { manualPages } from '../scripts/manual/contents.ts';
import * as library from './engine/index.ts';
import { run as check } from './server/commands/check.ts';
import { run as drill } from './server/commands/drill.ts';
import { run as grade } from './server/commands/grade.ts';
import { run as render } from './server/commands/render.ts';
import { folderWith, printedBy } from './server/commands/test-command.ts';
import { TOUR } from './ui/kit/first-visit.ts';
import { startOptions } from './ui/kit/start.ts';
import { embedOptions } from './ui/pages/embed/options.ts';

interface Block {
  readonly text: string;
  /** Those without a value have the empty one. */
  readonly marks: Readonly<Partial<Record<string, string>>>;
}

interface MarkdownNode {
  readonly type: string;
  readonly value?: string;
  readonly lang?: string | null;
  readonly meta?: string | null;
  readonly children?: readonly MarkdownNode[];
}

function blocksIn({ type, value, lang, meta, children = [] }: MarkdownNode): Block[] {
  if (type !== 'code') return children.flatMap(blocksIn);
  return [
    {
      text: `${value}\n`,
      marks: Object.fromEntries(new URLSearchParams(`${lang} ${meta ?? ''}`.replaceAll(' ', '&'))),
    },
  ];
}

/** A command goes on after a backslash, and up to the end of a here-document. */
const commandsIn = (text: string): string[] =>
  text.match(/^(?!#|$)(?:.*\\\n)*(?:.*<<-? ?['"]?(\w+)[\s\S]*?^\1$|.*)/gm) ?? [];

/** The arguments of each `kube-orrery` that a line runs. */
const callsIn = (text: string): string[][] =>
  [...text.replaceAll('\\\n', ' ').matchAll(/(?:^|npx |&& |\| )kube-orrery(?= |$)([^#|&>)\n]*)/gm)].map(
    ([, rest = '']) =>
      [...rest.matchAll(/'([^']*)'|"([^"]*)"|(\S+)/g)].map(([, single, double, bare = '']) => single ?? double ?? bare),
  );

const COMMANDS: Readonly<Record<string, (given: never) => Promise<number> | number>> = { check, drill, render, grade };

const APP = readFileSync('src/figures/gallery/web.yaml', 'utf8');
const REPOSITORY = {
  'k8s/web.yaml': APP,
  'deploy/base/web.yaml': APP,
  'deploy/base/kustomization.yaml': 'resources: [web.yaml]\n',
  'deploy/overlays/staging/kustomization.yaml': 'resources: [../../base]\nnamePrefix: staging-\n',
  'chart/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
  'chart/templates/web.yaml': APP,
  'chart/values-prod.yaml': 'replicas: 3\n',
};

/** Relative paths among the arguments are those of `files`. */
async function expectToRun(calls: readonly string[][], files: Readonly<Record<string, string>>): Promise<void> {
  const inFolder = folderWith(files);
  const before = process.cwd();
  onTestFinished(() => process.chdir(before));
  process.chdir(inFolder());
  for (const call of calls) {
    const given = readArguments(call);
    const run = COMMANDS[given.command] ?? expect.unreachable(`This test cannot run kube-orrery ${given.command}.`);
    const { code, err } = await printedBy(() => run({ ...given, ...(run === check && { seeds: 1 }) } as never));
    expect(code, `kube-orrery ${call.join(' ')}\n${err}`).toBe(0);
  }
}

function expectToType(blocks: readonly Block[], files: Readonly<Record<string, string>>): void {
  let cluster = library.createCluster({ seed: 1 });
  for (const [name, text] of Object.entries(files)) cluster.run(`cat > ${name} <<'END_OF_FILE'\n${text}END_OF_FILE`);
  for (const { text: script, marks } of blocks) {
    if (marks.terminal === 'bare') cluster = library.createCluster({ seed: 1, bare: true });
    for (const command of commandsIn(marks.on ? `ssh ${marks.on}\n${script}exit` : script)) {
      const { status, text } = cluster.run(command);
      expect(status === 0, `${command}\n${text}`).toBe(!command.endsWith('# fails'));
      cluster.settle();
    }
  }
}

async function runProgram(source: string): Promise<void> {
  const body = source.replace(/^import (\{.*?\}) from 'kube-orrery';/gms, 'const $1 = library;');
  await new Function('library', 'console', `'use strict'; return (async () => {${body}\n})()`)(library, { log() {} });
}

const PAGES = manualPages().map(({ source, text }) => ({ source, text, blocks: blocksIn(fromMarkdown(text)) }));

for (const { source, blocks } of PAGES) {
  const marked = (...names: string[]): Block[] => blocks.filter(({ marks }) => names.every((name) => name in marks));
  const joined = (...names: string[]): string => marked(...names).reduce((all, { text }) => all + text, '');
  const files = Object.fromEntries(marked('file').map(({ marks, text }) => [marks.file, text]));
  const calls = callsIn(joined('sh', 'run'));
  const isChecked = ({ marks }: Block): boolean =>
    calls.some(([name, file]) => name === 'check' && file === marks.file);
  for (const lesson of marked('yaml').filter((block) => /^lesson: 2$/m.test(block.text) && !isChecked(block)))
    it(`${source}: the lesson “${/^title: (.*)/m.exec(lesson.text)?.[1]}” has no mistakes`, () =>
      expectToRun([['check', 'lesson.yaml']], { 'lesson.yaml': lesson.text }));
  if (joined('repository')) Object.assign(files, REPOSITORY);
  if (calls.length > 0) it(`${source}: its commands run`, () => expectToRun(calls, files));
  if (joined('terminal'))
    it(`${source}: its commands work in the terminal`, () => expectToType(marked('terminal'), files));
  if (joined('js', 'run')) it(`${source}: its program runs`, () => runProgram(joined('js', 'run')));
}

it('every command line has flags that exist', () => {
  const calls = PAGES.flatMap(({ blocks }) =>
    blocks.flatMap(({ marks, text }) => ('sh' in marks ? callsIn(text) : [])),
  );
  expect(calls.length).toBeGreaterThan(5);
  for (const call of calls) expect(() => readArguments(call), call.join(' ')).not.toThrow();
});

it('every address has options that exist', () => {
  const addresses = PAGES.flatMap(({ text }) => [...text.matchAll(/(?<!learn\/)\b(index|embed)\.html\?([^"\s`)#]+)/g)])
    // Capitals and an ellipsis stand for what the reader fills in.
    .filter(([, , search = '']) => search !== TOUR && !/\b[A-Z]{3,}\b|…/.test(search));
  expect(addresses.length).toBeGreaterThan(2);
  for (const [address, page, search = ''] of addresses)
    expect((page === 'embed' ? embedOptions : startOptions)(search).problems, address).toEqual([]);
});

describe('this test', () => {
  it('reads commands of several lines', () => {
    const commands = ['a \\\n  b', "cat <<'EOF' | c\nd\n\nEOF", 'e # fails'];
    expect(commandsIn(`# A comment\n\n${commands.join('\n')}\n`)).toEqual(commands);
    expect(callsIn("hugo && npx kube-orrery render a --title 'A b' # c\nnpm install kube-orrery\n")).toEqual([
      ['render', 'a', '--title', 'A b'],
    ]);
  });

  it('fails for an example that does not work', async () => {
    expect(() => expectToType([{ text: 'kubectl get pod none\n', marks: {} }], {})).toThrow(/not found/);
    await expect(expectToRun([['check', 'a.yaml']], { 'a.yaml': 'lesson: 1\n' })).rejects.toThrow(/is missing/);
    await expect(runProgram("import { none } from 'kube-orrery';\nnone();")).rejects.toThrow(/not a function/);
  });
});
