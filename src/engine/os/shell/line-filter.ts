import type { Op, Word } from './instructions.ts';

/** Uses of tools in which what becomes of a line does not depend on any other. */
const LINE_BY_LINE = [
  /^(cat$|cut |tee )/,
  /^tr (?!-\w*s)/,
  /^e?grep( -[ivEFow]+| --line-buffered| --color\S*)* (?!-|.* -)/,
  /^sed( -[Eeru]+)* s(?!.*(;| -)).*$/,
  /^awk (?!.*(BEGIN|END|NR|exit|=|\+\+|--|\/,)).*\{.*\}$/,
];

/** The words of a stage of a pipeline, if it can take its input a line at a time. */
export function lineFilterOf([op, ...more]: readonly Op[]): readonly Word[] | undefined {
  if (op?.op !== 'run' || more.length > 0) return undefined;
  const { words, assigns, redirects } = op.command;
  const line = words.map((word) => word.map((part) => ('t' in part ? part.t : '?')).join('')).join(' ');
  const isPlain = assigns.length + redirects.length === 0 && words[0]?.every((part) => 't' in part && !part.q);
  return isPlain && LINE_BY_LINE.some((use) => use.test(line)) ? words : undefined;
}
