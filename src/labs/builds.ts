/** Tells which folder a command builds an image from. */
import { programLines } from './shell-text.ts';

const BUILD = /^(?:docker (?:image |buildx |builder )?|minikube (?:-\S+ (?:\S+ )?)*image )build (.*)/;
/** All other options take a value. */
const SWITCH = /^(-q|--(quiet|no-cache|pull|rm|force-rm|load|push|all))$|=/;

/** The build contexts of a command, as paths from the directory in which it is typed. That one is the empty path. */
export const contextsOf = (command: string): string[] =>
  programLines(command).flatMap((line) => {
    const words = BUILD.exec(line)?.[1]?.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? [];
    const isValue = (before = ''): boolean => before.startsWith('-') && !SWITCH.test(before);
    const context = words.find((word, i) => !/^-./.test(word) && !isValue(words[i - 1]));
    return context === undefined || /^-|:/.test(context)
      ? []
      : context.replace(/["']/g, '').replace(/^\.(\/|$)|\/$/g, '');
  });

/** Whether the command builds from a folder that has this file. */
export const buildsFrom = (command: string, path: string): boolean =>
  contextsOf(command).some((folder) => folder === '' || path.replace(/^\.\//, '').startsWith(`${folder}/`));
