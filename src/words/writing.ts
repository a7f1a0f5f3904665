/**
 * Lengths, sentences and line breaks. Each function follows the text and not the page's language, because an author may
 * write a lesson or a caption in Chinese for an English page, and a Chinese page quotes English.
 */

/** The characters of Chinese, Japanese and Korean and their punctuation, which are twice as wide as a letter. */
const WIDE = /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff01-\uff60\u{20000}-\u{3fffd}]/gu;

/** The cells that a text takes in a terminal. It is also the length to compare with a limit in letters. */
export const cellsIn = (text: string): number => [...text].length + (text.match(WIDE)?.length ?? 0);

/** So many characters say as much as an English word, and are read in the same time. */
const CHARACTERS_PER_WORD = 1.7;

export const wordCount = (text: string): number =>
  (text.replace(WIDE, ' ').match(/\S+/g)?.length ?? 0) +
  Math.round((text.match(/[\u3040-\ud7a3]/g)?.length ?? 0) / CHARACTERS_PER_WORD);

/** A line may end after a space and beside a Chinese character, but never after opening or before closing punctuation. */
const BREAK =
  /(?<= )(?!——)|(?<![([“‘（《「【])(?:(?<=[\u3001-\u9fff！-？])|(?=[\u3001-\u9fff（]))(?![ ,.:;!?%)\]”’…—、。，：；！？）》」】])/;

/** The pieces between which a line may break. Each keeps the space that follows it. */
export const unbreakable = (text: string): string[] => text.split(BREAK);

const BETWEEN_PHRASES = new RegExp(`(?!(?<=[\\u4e00-\\u9fff])[\\u4e00-\\u9fff])(?:${BREAK.source})`);

/** The same, but only at spaces and punctuation, where no Chinese word can be split. */
export const phrasesIn = (text: string): string[] => text.split(BETWEEN_PHRASES);

/** Divides a text after each full stop and colon. */
export const clausesIn = (text: string): string[] => text.split(/(?<=[.:]) |(?<=[。：])(?![”）]|$) ?/);

export const sentencesIn = (text: string): string[] =>
  text.split(/(?<=\.) (?=[A-Z\u4e00-\u9fff])|(?<=。)(?![”）]|$) ?/);

/** What stands between a sentence and the next one. Full-width punctuation has its own gap. */
export const spaceAfter = (sentence: string): string => (/[。：；！？][”）]?$/.test(sentence) ? '' : ' ');

/** Sentences one after another, without the empty ones. */
export const paragraphOf = (sentences: readonly (string | false | undefined)[]): string =>
  sentences.reduce<string>((all, next) => (all && next ? all + spaceAfter(all) + next : all || next || ''), '');

const isChinese = (text: string): boolean => /[\u4e00-\u9fff]/.test(text);

/** Ends a sentence with the full stop of its script, unless it has an ending. */
export const withStop = (text: string): string =>
  /[.!?…。！？][”“»]?$/.test(text) ? text : text + (isChinese(text) ? '。' : '.');

/** For a text that stands inside a sentence, which has its own full stop. */
export const withoutStop = (text: string): string => text.replace(/[.。\s]+$/, '');

/**
 * A pattern that matches only whole words: `web` is no word inside `web-7c9f5`, `web.yaml` or `/web`. Chinese marks no
 * boundaries between its words, so its characters never prevent a match.
 */
export const asWord = (pattern: string): string => `(?<![\\wÀ-ÿ/.-])(?:${pattern})(?![\\wÀ-ÿ/-]|\\.\\w)`;
