/** Parses a figure's manifests and command lines, with the engine's own readers of YAML and of the shell. */
import { parseYaml } from '../engine/api/yaml.ts';
import { type LexPart, lex, type Token } from '../engine/os/shell/lex.ts';
import { type Command, joinParsed, type KubectlCall, type Parsed, valuesOfFlag } from '../model/figures/parsed.ts';
import type { Step } from '../model/steps/steps.ts';
import { isInline } from './files.ts';

/** Of scripts within scripts. What lies deeper says nothing about a figure. */
const DEEPEST = 4;
const NAMESPACE_FLAGS = ['-n', '--namespace'];

export const parseManifests = (texts: readonly string[]): Parsed => ({
  commands: [],
  documents: texts.flatMap((text) => parseYaml(text).documents.map(({ value }) => value)),
});

/** The files that it names are not included. */
export function parseStep(step: Step): Parsed {
  if (typeof step === 'string') return parseScript(step);
  if ('write' in step) return joinParsed(Object.values(step.write).map((text) => parseInner(text)));
  if ('apply' in step && isInline(step.apply)) return parseManifests([step.apply]);
  return parseManifests('act' in step && step.act.act === 'apply' ? [step.act.text] : []);
}

/** A text that a command is given is a manifest or a patch, or else a script, as after `sh -c`. */
function parseInner(text: string, depth = 0): Parsed {
  const data = parseManifests(/^\s*[{[]|\n/.test(text) ? [text] : []);
  return data.documents.some((document) => typeof document === 'object') ? data : parseScript(text, depth);
}

function parseScript(script: string, depth = 0): Parsed {
  const lines: string[][] = [[]];
  const inner: Parsed[] = [];
  for (const { word, operator } of depth > DEEPEST ? [] : tokensOf(script)) {
    if (operator !== undefined) lines.push([]);
    if (word === undefined) continue;
    for (const part of word) if ('s' in part) inner.push(parseScript(part.s, depth + 1));
    const text = word.map(textOf).join('');
    const value = text.replace(/^-[\w-]+=/, '');
    const hasInner = /\s|^\[?\{"/.test(value);
    if (hasInner) inner.push(parseInner(value, depth + 1));
    else lines.at(-1)?.push(text);
  }
  const commands = lines.filter((words) => words.length > 0).map(commandOf);
  return joinParsed([{ commands, documents: [] }, ...inner]);
}

/** A line whose quotes do not end has no words. The shell reports it when the figure is played. */
function tokensOf(script: string): Token[] {
  try {
    return lex(script);
  } catch (error) {
    if (error instanceof Error && error.name === 'ShellLexError') return [];
    throw error;
  }
}

function textOf(part: LexPart): string {
  if ('t' in part) return part.t;
  return 'v' in part ? `$${part.v}` : '';
}

function commandOf(words: readonly string[]): Command {
  const program = words[0] === 'k' ? 0 : words.indexOf('kubectl');
  return program < 0 ? { words } : { words, kubectl: kubectlCallOf(words.slice(program + 1)) };
}

function kubectlCallOf(all: readonly string[]): KubectlCall {
  const own = all.includes('--') ? all.slice(0, all.indexOf('--')) : all;
  const isOfNamespace = (word: string, i: number): boolean =>
    NAMESPACE_FLAGS.includes(word.split('=')[0] ?? '') || NAMESPACE_FLAGS.includes(own[i - 1] ?? '');
  const words = own.filter((word, i) => !isOfNamespace(word, i));
  // A flag in front of the verb is followed by its value, unless it has that after a `=`.
  const verb = words.findIndex((word, i) => !word.startsWith('-') && !/^-[^=]+$/.test(words[i - 1] ?? ''));
  return {
    verb: words[verb] ?? '',
    namespace: valuesOfFlag(own, ...NAMESPACE_FLAGS).at(-1),
    args: words.slice(verb + 1),
  };
}
