/** The aliases and default flags of a kuberc file. Source: staging/src/k8s.io/kubectl/pkg/kuberc/kuberc.go */
import { parseYaml } from '../../api/yaml.ts';
import type { ShellWorld } from '../../os/shell/world.ts';
import { absolute } from '../laptop/paths.ts';
import { type Invocation, type Run, readFile } from '../laptop/program.ts';
import { commandOf } from './commands.ts';
import { Failure } from './failure.ts';
import type { Flags } from './flags.ts';

/** An alias, or without a name the defaults of a command. */
export interface Preference {
  readonly name?: string;
  readonly command: string;
  readonly options?: readonly { readonly name: string; readonly default: string }[] | null;
  readonly prependArgs?: readonly string[];
  readonly appendArgs?: readonly string[];
}

export interface Preferences {
  readonly aliases?: readonly Preference[] | null;
  readonly defaults?: readonly Preference[] | null;
  /** The name of `defaults` in v1alpha1. */
  readonly overrides?: readonly Preference[] | null;
}

const unusable = (reason: string): Failure => new Failure(`error occurred while applying preferences ${reason}`);

/** The file that `--kuberc` or `KUBERC` names. It is needed before the flags can be parsed. */
function namedKuberc({ argv, env }: Invocation): string | undefined {
  const at = argv.findIndex((word) => /^--$|^--kuberc(=|$)/.test(word));
  return (argv[at] === '--kuberc' ? argv[at + 1] : argv[at]?.split('=')[1]) || env.KUBERC || undefined;
}

export const kubercPath = (invocation: Invocation): string =>
  absolute(invocation, namedKuberc(invocation) ?? `${invocation.env.HOME ?? ''}/.kube/kuberc`);

/** Undefined if there is no file, or if it is not to be used. With `world`, a missing file costs no system call. */
export function* readPreferences(invocation: Invocation, world?: ShellWorld): Run<Preferences | undefined> {
  const { env } = invocation;
  const named = namedKuberc(invocation);
  if (env.KUBERC === 'off' || env.KUBECTL_KUBERC === 'false') return undefined;
  const path = kubercPath(invocation);
  const text = world && world.readFile(path) === undefined ? undefined : yield* readFile(path);
  if (text === undefined && named) throw unusable(`kuberc error kuberc: open ${named}: no such file or directory`);
  if (!text) return undefined;
  const value = parseYaml(text).documents[0]?.value as (Preferences & { kind?: string }) | undefined;
  if (value?.kind === 'Preference' && [value.aliases, value.defaults, value.overrides].every(isSection)) return value;
  invocation.err(`kuberc: no preferences loaded from ${path}\n`);
  return undefined;
}

const isSection = (section: Preferences['aliases']): boolean =>
  !section || (Array.isArray(section) && section.every((one) => typeof one?.command === 'string'));

interface CommandLine {
  readonly command: string;
  readonly rest: readonly string[];
  readonly preference: Preference | undefined;
}

/** Expands an alias, or finds the defaults of a built-in command. */
export function commandLineOf({ argv, version }: Invocation, preferences: Preferences = {}): CommandLine {
  const { command, rest } = commandOf(argv.slice(1), version);
  const targetOf = (one: Preference): string => commandOf(one.command.split(' '), version).command;
  const at = rest.findIndex((word) => !word.startsWith('-'));
  const alias = command === '' && preferences.aliases?.find(({ name }) => name === rest[at]);
  if (!alias) {
    const defaults = preferences.defaults ?? preferences.overrides;
    return { command, rest, preference: defaults?.find((one) => targetOf(one) === command) };
  }
  const words = [rest.slice(0, at), alias.prependArgs ?? [], rest.slice(at + 1), alias.appendArgs ?? []];
  return { command: targetOf(alias), rest: words.flat().map(String), preference: alias };
}

/** Sets the flags that were not typed. */
export function applyDefaults(flags: Flags, { command, options }: Preference): void {
  for (const option of options?.filter(({ name }) => !flags.has(name)) ?? []) {
    const flag = flags.known.find(({ name }) => name === option.name);
    if (flag === undefined) throw unusable(`invalid flag ${option.name} for command ${command}`);
    flags.give(flag, String(option.default), `--${flag.name}`);
  }
}
