/**
 * The page's words for browser tests, from the catalogues in src/languages, so that rewording a sentence breaks no test.
 * A key is the path of a catalogue and the names that lead to a message: `free-play.deploy`, or `ideas/owners.title`.
 */
import { readFileSync } from 'node:fs';
import compile from 'icu-minify/compile';
import { type Catalogue, catalogue, isGroup, signatureOf, type Value } from '../src/words/catalogue.ts';
import { TYPOGRAPHY } from '../src/words/typography.ts';

type Values = Readonly<Record<string, Value>>;
/** A value that is left out stands for any text. */
type PartialValues = Readonly<Record<string, Value | RegExp>>;

/** A message with all of its values: `say('scene.node.label', { name: 'kind-worker' })`. */
export function say(key: string, values: Values = {}, language = 'en'): string {
  return formatted(messageAt(key, language), values, language);
}

/** The same as a pattern, for when a test does not know or care about some of the values. */
export function like(key: string, values: PartialValues = {}, language = 'en'): RegExp {
  return new RegExp(sourceOf(compile(messageAt(key, language)), values, language));
}

/** A regular expression with texts and patterns in it: pattern`^${say('scene.apiServer.title')}, `. */
export function pattern(source: TemplateStringsArray, ...parts: readonly (Value | RegExp)[]): RegExp {
  return new RegExp(String.raw(source, ...parts.map(escaped)));
}

const files = new Map<string, Catalogue>();

/** The ICU text of a message. It throws if the key leads to none. */
export function messageAt(key: string, language = 'en'): string {
  const [name, ...path] = key.split('.');
  const file = `src/languages/${language}/${name}.json`;
  if (!files.has(file)) files.set(file, JSON.parse(readFileSync(file, 'utf8')));
  let found: string | Catalogue | undefined = files.get(file);
  for (const step of path) {
    const entries: [string, string | Catalogue][] = found !== undefined && isGroup(found) ? Object.entries(found) : [];
    found = entries.find(([own]) => signatureOf(own).name === step)?.[1];
  }
  if (typeof found !== 'string') throw new Error(`${file} has no message ${path.join('.')}.`);
  return found;
}

/** Formats as the page does, including its numbers and plurals. */
function formatted(message: string, values: Values, language: string): string {
  const names = message.match(/(?<=\{\s*)\w+(?=\s*[,}])/g) ?? [];
  const own = { [`text({${names.join(', ')}})`]: message };
  const messages = catalogue('own', own, { code: language, catalogues: { own }, phrases: {}, ...TYPOGRAPHY[language] });
  return (messages as unknown as { text(values: Values): string }).text(values);
}

const ANY = '.*?';
/** How icu-minify compiles a message: text, `#`, or a value with its type and its branches. */
type Part = string | 0 | [name: string, type?: number, branches?: Record<string, unknown>];
const SELECT = 1;
const PLURAL = 2;
const NUMBER = 4;

function sourceOf(compiled: unknown, values: PartialValues, language: string, count = ANY): string {
  const sourceOfPart = (part: Part): string => {
    if (typeof part === 'string') return escaped(part);
    if (part === 0) return count;
    const [name, type, branches = {}] = part;
    const value = values[name];
    const isNumber = typeof value === 'number' && type !== undefined;
    const own = value === undefined ? ANY : escaped(isNumber ? value.toLocaleString(language) : value);
    if (type === undefined || type >= NUMBER) return own;
    const isKnown = value !== undefined && !(value instanceof RegExp);
    const chosen = isKnown ? [branchOf(branches, type, value, language)] : Object.values(branches);
    const sources = chosen.map((branch) => sourceOf(branch, values, language, type === SELECT ? count : own));
    return `(?:${sources.join('|')})`;
  };
  return ((Array.isArray(compiled) ? compiled : [compiled]) as Part[]).map(sourceOfPart).join('');
}

function branchOf(branches: Record<string, unknown>, type: number, value: Value, language: string): unknown {
  if (type === SELECT) return branches[String(value)] ?? branches.other;
  const rules = new Intl.PluralRules(language, { type: type === PLURAL ? 'cardinal' : 'ordinal' });
  return branches[`=${value}`] ?? branches[rules.select(Number(value))] ?? branches.other;
}

function escaped(part: Value | RegExp): string {
  if (part instanceof RegExp) return `(?:${part.source})`;
  const literal = String(part).replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&');
  // An accessible name has a plain space where the message has a no-break space.
  return literal.replaceAll('\u00a0', '\\s');
}
