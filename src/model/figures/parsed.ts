/** A figure's actions and manifests as data. Comments, quotes and the order of flags are gone. */
import type { KubernetesObject } from '../api/object.ts';

export interface Command {
  /** Variables stand in them as `$name`. */
  readonly words: readonly string[];
  /** If it runs kubectl, also through another program such as `timeout`. */
  readonly kubectl?: KubectlCall;
}

export interface KubectlCall {
  readonly verb: string;
  readonly namespace: string | undefined;
  /** The words after the verb, up to a container's own command, without the namespace. */
  readonly args: readonly string[];
}

export interface Parsed {
  readonly commands: readonly Command[];
  /** Manifests and patches. They have not been validated. */
  readonly documents: readonly unknown[];
}

export const joinParsed = (all: readonly Parsed[]): Parsed => ({
  commands: all.flatMap(({ commands }) => commands),
  documents: all.flatMap(({ documents }) => documents),
});

export const wordsOf = ({ commands }: Parsed): string[] => commands.flatMap(({ words }) => words);

/** Without verbs, all calls of kubectl. */
export const kubectlCalls = ({ commands }: Parsed, ...verbs: string[]): KubectlCall[] =>
  commands.flatMap(({ kubectl }) => (kubectl && (verbs.length === 0 || verbs.includes(kubectl.verb)) ? kubectl : []));

/** Of a flag that is written as `--name=value` or as `--name value`. */
export function valuesOfFlag(words: readonly string[], ...names: string[]): string[] {
  return words.flatMap((word, i) => {
    if (names.includes(word)) return words[i + 1] ?? '';
    const name = names.find((one) => word.startsWith(`${one}=`));
    return name === undefined ? [] : word.slice(name.length + 1);
  });
}

/** With the items of a List. */
export const objectsOf = ({ documents }: Parsed): Partial<KubernetesObject>[] =>
  documents.flatMap((document) => Object(document).items ?? [document]).map((one) => Object(one));

export const hasKind = (parsed: Parsed, ...kinds: string[]): boolean =>
  objectsOf(parsed).some(({ kind = '' }) => kinds.includes(kind));
