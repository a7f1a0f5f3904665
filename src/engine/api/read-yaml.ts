/** Reads the YAML that people bring to a command or to the page. The model's own programs word their errors themselves. */
import type { TextMistake } from '../../model/text/mistake.ts';
import { COMMENT, readJson } from '../../model/text/read-json.ts';
import { strayLineIn } from '../../model/text/stray-lines.ts';
import { parseYaml, YAML_LIMITS, type YamlDocument, type YamlError } from './yaml.ts';

export interface ReadYaml {
  /** Those before the mistake. */
  readonly documents: readonly YamlDocument[];
  readonly mistake?: TextMistake;
}

/** An object or a list of objects as JSON writes them, perhaps after a comment. */
const JSON_START = /^\s*(\/[/*]|(\[\s*)?\{\s*(["“]|\/[/*]))/;

export function readYaml(text: string): ReadYaml {
  const { documents, error } = parseYaml(text);
  const ofJson = mistakeAsJson(text);
  const isRefused = error !== undefined && documents.length === 0 && !isTooDeep(error);
  if (ofJson && (isRefused || isMisread(text, ofJson))) return { documents: [], mistake: ofJson };
  // A prompt before `---` is a document of its own, which consists of one text.
  const lone = documents.findIndex((one) => strayIn(one) !== undefined);
  if (lone >= 0) return { documents: documents.slice(0, lone), mistake: strayIn(documents[lone] as YamlDocument) };
  return error ? { documents, mistake: strayLineIn(text, error.line) ?? mistakeOf(error) } : { documents };
}

function mistakeAsJson(text: string): TextMistake | undefined {
  if (text.length > YAML_LIMITS.bytes || !JSON_START.test(text)) return undefined;
  const json = readJson(text);
  return 'mistake' in json ? { ...json.mistake, isCertain: true } : undefined;
}

/** YAML takes a comment that begins with a slash for a part of the next key or of the last value. */
const isMisread = (text: string, { line, column, cause }: TextMistake): boolean =>
  cause === COMMENT &&
  text
    .split('\n', line)
    .at(-1)
    ?.charAt(column - 1) === '/';

function strayIn({ value, text, line }: YamlDocument): TextMistake | undefined {
  const stray = typeof value === 'string' ? strayLineIn(text) : undefined;
  return stray && { ...stray, line: line + stray.line - 1 };
}

const isTooDeep = ({ message }: YamlError): boolean => message.includes('maxDepth');

function mistakeOf(error: YamlError): TextMistake {
  const { line, column, message } = error;
  if (isTooDeep(error))
    return { line, column, cause: `the values are nested more than ${YAML_LIMITS.depth} levels deep`, isCertain: true };
  const cause = message.replace(/^line [^:]*: |\.$/g, '').replace(/^The/, 'the');
  // Where the cause is known, the parser's own complaint follows in brackets.
  const [known = cause, complaint] = cause.split(/ \(line \d+, column /);
  const isCertain = complaint !== undefined || /^tab characters|excessive aliasing$/.test(cause);
  return { line, column, cause: known, ...(isCertain && { isCertain }) };
}
