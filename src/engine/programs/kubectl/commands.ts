import { hasFeature } from '../../../model/versions/features.ts';
import { ALIASES, COMMANDS } from './flag-table.ts';

const exists = (command: string, version: string | undefined): boolean =>
  Object.hasOwn(COMMANDS, command) && (command !== 'kuberc' || hasFeature(version, 'KubectlKuberc'));

/** The command that the first words name, however many it has; flags may stand before it. */
export function commandOf(
  words: readonly string[],
  version: string | undefined,
): { command: string; rest: readonly string[] } {
  const rest = [...words];
  let command = '';
  for (let at = 0; at < rest.length; ) {
    const word = rest[at] as string;
    if (word === '--') break;
    if (word.startsWith('-')) {
      // Only flags of every command can stand here, and these take a value.
      at += /^(-[ns]|--[\w-]+)$/.test(word) && !/^--(help|insecure-|match-|warnings-|disable-)/.test(word) ? 2 : 1;
      continue;
    }
    const longer = `${command} ${word}`.trimStart();
    const known = ALIASES[longer] ?? longer;
    if (!exists(known, version)) break;
    command = known;
    rest.splice(at, 1);
  }
  return { command, rest };
}

/** The words that may follow a command and make a longer one. */
export const commandsUnder = (command: string, version: string | undefined): string[] =>
  Object.keys(COMMANDS)
    .filter((name) => name.replace(/ ?\S+$/, '') === command && exists(name, version))
    .map((name) => name.slice(command.length).trimStart());
