/** Checks the instructions, and groups them into stages. Source: moby/buildkit frontend/dockerfile/instructions/parse.go */
import { areOneTypoApart } from '../../../../model/text/typos.ts';
import { wordsOf } from '../../../os/shell/tools/io.ts';
import { BuildError, blaming, inQuotes, parseError } from './build-error.ts';
import { type Dockerfile, execForm, type Instruction, splitWords } from './dockerfile.ts';

export interface Stage {
  /** What follows `AS`, in lower case. */
  readonly name: string | undefined;
  readonly from: Instruction;
  readonly instructions: Instruction[];
}

export interface Stages {
  /** Those before the first FROM. */
  readonly globalArgs: readonly Instruction[];
  readonly stages: readonly Stage[];
}

/** Every instruction, with its flags. */
const FLAGS: Readonly<Record<string, string>> = {
  ADD: 'chown chmod link keep-git-dir checksum unpack exclude',
  ARG: '',
  CMD: '',
  COPY: 'chown from chmod link exclude parents',
  ENTRYPOINT: '',
  ENV: '',
  EXPOSE: '',
  FROM: 'platform',
  HEALTHCHECK: 'interval timeout start-period start-interval retries',
  LABEL: '',
  MAINTAINER: '',
  ONBUILD: '',
  RUN: 'mount network security device',
  SHELL: '',
  STOPSIGNAL: '',
  USER: '',
  VOLUME: '',
  WORKDIR: '',
};

export function readStages({ instructions, escapeCharacter }: Dockerfile): Stages {
  const globalArgs: Instruction[] = [];
  const stages: Stage[] = [];
  for (const one of instructions) {
    const problem = blaming(one.lines, () => problemOf(one, escapeCharacter));
    if (problem) throw parseError(one.lines, problem);
    const stage = stages.at(-1);
    if (one.name === 'FROM') stages.push({ name: wordsOf(one.rest)[2]?.toLowerCase(), from: one, instructions: [] });
    else if (stage) stage.instructions.push(one);
    else if (one.name === 'ARG') globalArgs.push(one);
    else throw new BuildError('no build stage in current context', one.lines);
  }
  if (stages.length === 0) throw new BuildError('dockerfile contains no stages to build');
  return { globalArgs, stages };
}

export function suggestion(word: string, known: readonly string[]): string {
  const close = known.find((one) => areOneTypoApart(word, one));
  return close ? ` (did you mean ${close}?)` : '';
}

function problemOf(instruction: Instruction, escapeCharacter: string): string | undefined {
  const { name, text, flags, rest } = instruction;
  if (!Object.hasOwn(FLAGS, name))
    return `unknown instruction: ${wordsOf(text)[0]}${suggestion(name, Object.keys(FLAGS))}`;
  const known = wordsOf(FLAGS[name] as string);
  for (const [flag, value] of flags) {
    if (!known.includes(flag)) return `unknown flag: --${flag}${suggestion(flag, known)}`;
    if (value === undefined && !/^(link|parents|unpack|keep-git-dir)$/.test(flag))
      return `missing a value on flag: --${flag}`;
  }
  const words = wordsOf(rest);
  switch (name) {
    case 'FROM':
      if (words.length === 1) return undefined;
      if (words.length !== 3 || words[1]?.toUpperCase() !== 'AS') return 'FROM requires either one or three arguments';
      return /^[a-z][\w.-]*$/i.test(words[2] as string)
        ? undefined
        : `invalid name for build stage: ${inQuotes(words[2] as string)}, name can't start with a number or contain symbols`;
    case 'COPY':
    case 'ADD':
      return pathsOf(instruction).length < 2
        ? `${name} requires at least two arguments, but only one was provided. Destination could not be determined`
        : undefined;
    case 'RUN':
    case 'CMD':
    case 'ENTRYPOINT':
      return void execForm(rest);
    case 'SHELL':
      return execForm(rest)?.length ? undefined : 'SHELL requires the arguments to be in JSON form';
    case 'HEALTHCHECK':
      return healthCheckProblem(words);
    case 'WORKDIR':
    case 'USER':
    case 'STOPSIGNAL':
    case 'MAINTAINER':
      return rest === '' ? `${name} requires exactly one argument` : undefined;
    default:
      if (rest === '') return `${name} requires at least one argument`;
      return /^(ENV|LABEL)$/.test(name) && pairsOf(instruction, escapeCharacter).some(([key]) => key === '')
        ? `${name} names can not be blank`
        : undefined;
  }
}

function healthCheckProblem([first, ...command]: readonly string[]): string | undefined {
  const type = first?.toUpperCase();
  if (type === undefined) return 'HEALTHCHECK requires at least one argument';
  if (type === 'NONE') return command.length > 0 ? 'HEALTHCHECK NONE takes no arguments' : undefined;
  if (type !== 'CMD') return `Unknown type ${inQuotes(type)} in HEALTHCHECK (try CMD)`;
  return command.length === 0 ? 'Missing command after HEALTHCHECK CMD' : undefined;
}

/** The operands of COPY, ADD and VOLUME. Only the JSON form can have blanks in them. */
export const pathsOf = ({ rest }: Instruction): string[] => execForm(rest) ?? wordsOf(rest.replace(/(<<-?)\s+/g, '$1'));

export const flagOf = ({ flags }: Instruction, name: string): string | undefined =>
  flags.findLast(([flag]) => flag === name)?.[1];

/** Whether ENV or LABEL has one name, and its value after a blank. */
export const isLegacyPair = ({ rest }: Instruction, escapeCharacter: string): boolean =>
  !splitWords(rest, escapeCharacter)[0]?.includes('=');

/** The names and values of ENV or LABEL, with their quotes. */
export function pairsOf(instruction: Instruction, escapeCharacter: string): [key: string, value: string][] {
  const { name, rest } = instruction;
  if (isLegacyPair(instruction, escapeCharacter)) {
    const [key = '', value] = rest.split(/\s+(.*)/s);
    if (!value) throw new BuildError(`${name} must have two arguments`);
    return [[key, value]];
  }
  return splitWords(rest, escapeCharacter).map((word) => {
    const [key = '', value] = word.split(/=(.*)/s);
    if (value === undefined)
      throw new BuildError(`Syntax error - can't find = in ${inQuotes(word)}. Must be of the form: name=value`);
    return [key, value];
  });
}
