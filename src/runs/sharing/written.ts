/** What a text says to be private. A replay misses this where a command has failed or a manifest was never applied. */
import type { Private } from '../../model/runs/sharing.ts';
import type { Site, Text } from './texts.ts';

export interface Written {
  readonly of: Private;
  readonly value: string;
  /** Where the value stands, plainly or as base64. */
  readonly within: Site;
}

/** A word of a shell. */
export const WORD = String.raw`(?:"(?:\\.|\$\([^)\n]*\)|[^"\\\n])*"|'[^'\n]*'|\$\([^)\n]*\)|\\.|[^\s;|&<>()'"\\])+`;

/** The site of a group, for a pattern with the flag `d` that was matched against the text at `outer`. */
export function groupAt(outer: Site, match: RegExpMatchArray, group = 1): Site {
  const [start, end] = match.indices?.[group] ?? [0, 0];
  return { of: outer.of, start: outer.start + start, end: outer.start + end };
}

/** The first group of each match. */
export const groupsIn = (outer: Site, pattern: RegExp): Site[] =>
  [...outer.of.text.slice(outer.start, outer.end).matchAll(pattern)].map((match) => groupAt(outer, match));

/** The lines of a text. A backslash at the end continues one. */
export const linesOf = (of: Text): Site[] =>
  groupsIn({ of, start: 0, end: of.text.length }, /^((?:[^\n]*\\\r?\n)*[^\n]*)/dgm);
