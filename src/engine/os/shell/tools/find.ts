import { isAssumed } from '../assumptions.ts';
import { Failure } from '../failure.ts';
import { matchesPattern } from '../regex.ts';
import { quoted } from '../state.ts';
import type { Io, Outcome } from '../world.ts';
import { baseName, exists, isDirectory, linkOf, NO_SUCH_FILE, tree, writtenAt } from './io.ts';

type Test = (path: string, value: string, io: Io, follows: boolean) => boolean;

const age =
  (unitMs: number): Test =>
  (path, value, io) => {
    const units = Math.floor((io.world.wallNow - writtenAt(io, path)) / unitMs);
    return Math.sign(units - Math.abs(Number(value))) === (value.startsWith('+') ? 1 : value.startsWith('-') ? -1 : 0);
  };

const TESTS: Readonly<Record<string, Test>> = {
  '-name': (path, pattern) => matchesPattern(baseName(path), pattern),
  '-iname': (path, pattern) => matchesPattern(baseName(path).toLowerCase(), pattern.toLowerCase()),
  '-path': matchesPattern,
  '-type': (path, type, io, follows) =>
    type === (!follows && linkOf(io, path) ? 'l' : isDirectory(io, path) ? 'd' : 'f'),
  '-mmin': age(60_000),
  '-mtime': age(86_400_000),
};

/** Finds files by name, type and age, and prints them, deletes them or runs a command for them. */
export function find([, ...words]: readonly string[], io: Io): Outcome {
  const tops: string[] = [];
  const follows = words[0] === '-L' && words.shift() !== undefined;
  while (/^[^-!(]/.test(words[0] ?? '')) tops.push(words.shift() as string);
  const missing = tops.find((top) => !exists(io, top) && !isAssumed(io, top));
  if (missing !== undefined) throw new Failure(`${missing}: ${NO_SUCH_FILE}`);
  const choices: ((path: string) => boolean)[][] = [[]];
  const depths = { '-mindepth': 0, '-maxdepth': Infinity };
  let action = ['echo', '{}', ';'];
  while (words.length > 0) {
    const isNegated = /^(!|-not)$/.test(words[0] as string) && words.shift() !== undefined;
    const word = words.shift() ?? '';
    if (Object.hasOwn(TESTS, word)) {
      const value = words.shift() ?? '';
      choices.at(-1)?.push((path) => TESTS[word]?.(path, value, io, follows) !== isNegated);
    } else if (word === '-mindepth' || word === '-maxdepth') depths[word] = Number(words.shift());
    else if (word === '-o') choices.push([]);
    else if (word === '-delete') action = ['rm', '-rf', '{}', '+'];
    else if (word === '-print0') action = ['printf', '%s\\0', '{}', '+'];
    else if (word === '-exec') action = words.splice(0, words.findIndex((end) => end === ';' || end === '+') + 1);
    else if (!/^(-print|-a|-xdev)$/.test(word)) throw new Failure(`unrecognized: ${word}`);
  }
  const found = (tops.length > 0 ? tops : ['.']).flatMap((top) => {
    const tooHigh = depths['-mindepth'] > 0 ? tree(io, top, depths['-mindepth'] - 1, follows) : [];
    const fits = (path: string): boolean => choices.some((tests) => tests.every((test) => test(path)));
    return tree(io, top, depths['-maxdepth'], follows).filter((path) => !tooHigh.includes(path) && fits(path));
  });
  const groups = action.pop() === '+' && found.length > 0 ? [found] : found.map((path) => [path]);
  const callFor = (paths: string[]): string =>
    quoted(action.flatMap((word) => (word === '{}' ? paths : word.split('{}').join(paths[0]))));
  return { script: [...groups.map(callFor), ':'].join('\n'), name: 'find' };
}
