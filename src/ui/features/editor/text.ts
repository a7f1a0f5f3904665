import english from '../../../languages/en/editor.json';
import { catalogue } from '../../../words/catalogue.ts';
import type { Unreadable } from './decode-text.ts';

const MESSAGES = catalogue('editor', english);

export const TEXT = {
  ...MESSAGES,
  unreadableFile: (name: string, why: Unreadable) =>
    typeof why === 'string'
      ? MESSAGES.encoding[why](name)
      : MESSAGES.encoding.badByte(name, why.line, `0x${why.byte.toString(16).toUpperCase()}`, why.looksLike),
};
