import type { Step } from '../../../model/steps/steps.ts';

/** The commands that an example consists of; undefined if it is YAML or JavaScript, or only a part of a command. */
export function commandsIn(example: string): string[] | undefined {
  const text = example.trim();
  const isCommand = (line: string): boolean =>
    /^[a-z][\w.-]*( |$)/.test(line) && !/^(const|let|return|function) /.test(line);
  // What follows a here-document's first line belongs to it.
  const commands = text.includes('<<') ? [text] : text.replace(/\s*\\\n\s*/g, ' ').split(/\n+/);
  return commands.every(isCommand) ? commands : undefined;
}

/** It has a word such as NAME, `<pod>` or `…`, which the reader has to replace. */
export const hasPlaceholder = (command: string): boolean => /…|<[\w -]+>|[ /=](NAME|POD|NODE)\b(?!=)/.test(command);

/** Fewer words in common, such as `kubectl get`, do not make one command the model of another. */
const LEAST_SHARED_WORDS = 4;

/** The solution does not run this command, but one that is made from it by adding words or changing one. */
export function needsAdapting(command: string, solution: readonly Step[]): boolean {
  const lines = solution.flatMap((step) => (typeof step === 'string' ? [step.trim(), ...step.split(/; */)] : []));
  const words = command.split(' ');
  const sharedWith = (line: string): number => words.filter((word) => line.split(' ').includes(word)).length;
  return (
    !lines.includes(command) && lines.some((line) => sharedWith(line) >= Math.max(LEAST_SHARED_WORDS, words.length - 1))
  );
}
