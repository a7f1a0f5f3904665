/** The author of a figure can replace words of a picture. That happens before they are fitted into their room. */
import { shortHost } from '../../../model/machines/short-host.ts';

export type Rewording = (text: string) => string;

let current: Rewording | undefined;

export const reworded: Rewording = (text) => current?.(text) ?? text;

export function withWords<T>(rewording: Rewording | undefined, draw: () => T): T {
  const before = current;
  current = rewording;
  try {
    return draw();
  } finally {
    current = before;
  }
}

/** Replaces whole words and phrases, the longest first, and tells `onUse` which. A node's name stands for its short form too. */
export function rewordingOf(words: Readonly<Record<string, string>>, onUse: (key: string) => void): Rewording {
  const written = Object.keys(words);
  const keys = new Map([
    ...written.map((key) => [shortHost(key), key] as const),
    ...written.map((key) => [key, key] as const),
  ]);
  const escaped = [...keys.keys()]
    .sort((one, other) => other.length - one.length)
    .map((key) => key.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&').replaceAll(' ', '\\s'));
  const pattern = new RegExp(`(?<![\\p{L}\\d-])(?:${escaped.join('|')})(?![\\p{L}\\d])`, 'gu');
  return (text) =>
    text.replace(pattern, (found) => {
      const key = keys.get(found.replace(/\s/g, ' ')) as string;
      onUse(key);
      return words[key] as string;
    });
}
