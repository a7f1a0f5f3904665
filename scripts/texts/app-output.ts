/** Finds the English in what the apps of lessons print or serve, and in the comments of their files. */

import { COURSE_IMAGES, SHOP_VERSIONS } from '../../src/engine/components/runtime/course-images.ts';
import type { Lesson } from '../../src/lessons/format/lesson.ts';
import { translated } from '../../src/lessons/format/overlay.ts';

/** Text in quotes, or up to where a shell or YAML ends it. */
const VALUE = /(?:"([^"\n]+)"|'([^'\n]+)'|([^"'\n;|&>}\]]+))/.source;

/** What stands before a text that a reader will see. */
const LEADS = [
  /\becho(?: |', )(?!done\b)/,
  /\bGREETING(?:=|: |":|","value":|,?\s+value: )/,
  /\b(?:greeting|body|description): /,
  /-text=(?='|\w+ )/,
  /--from-literal=[$\w.]+=(?=')/,
  /\btouch \/(?!tmp\/)\w+\//,
].map(({ source }) => new RegExp(source + VALUE, 'g'));

/** An admission policy's objection, which ends with a value. */
const MESSAGE_IN_CEL = /messageExpression: "'([^']+)' \+.*/g;

const COMMENT = /(?:^|\s)(?:#|\/\/) +(.+)/gm;
/** The shop ends its page with this, and the sign leaves it out. */
const SIGNATURE = / \(version \S+, pod \S+\)/;

const stringsIn = (value: unknown, except: readonly string[]): string[] =>
  typeof value === 'string'
    ? [value]
    : Object.entries(value ?? {}).flatMap(([key, item]) => (except.includes(key) ? [] : stringsIn(item, except)));

/** A lesson's strings without its sentences, and without some of its fields. */
export const codeIn = (lesson: Lesson, except: readonly string[]): string[] =>
  stringsIn(
    translated(lesson, () => ''),
    except,
  );

/** Values that the shell or an image fills in become `$names`. */
const asPhrase = (text: string): string =>
  text
    .replace(SIGNATURE, '')
    .replace(/\$\([^)]*\)/g, () => '$value')
    .replace(/\{(?:env\.)?(\w+)[^}]*\}/g, (_, name: string) => `$${name.toLowerCase()}`)
    .replace(/^\$time |(, \w+: | -\w).*/g, '')
    .trim();

/** Words, and not a password, a path or a piece of YAML. */
const isProse = (phrase: string): boolean =>
  /(^| )[A-Za-z][a-z]{3,}(-[a-z]+)?([ !,.]|$)| [a-z]+ [a-z]+ /.test(phrase) && !/[[{]|^\S*\.\S*$/.test(phrase);

function printedBy(code: string): string[] {
  const plain = code.replace(MESSAGE_IN_CEL, 'body: "$1$$value"');
  const texts = LEADS.flatMap((lead) => [...plain.matchAll(lead)].map((match) => match.slice(1).join('')));
  return texts.map(asPhrase).filter(isProse);
}

/** A list of names is left as it is. */
const commentsIn = (code: string): string[] =>
  [...code.matchAll(COMMENT)].map(([, comment = '']) => comment.trim()).filter((one) => /[a-z] [a-z]/i.test(one));

/** A clue may point at a pod, as in "Ask the baker". Backticks make a translation keep that name. */
function withNamesMarked(phrase: string, pods: readonly string[]): string {
  return phrase.replace(/(?<=\bthe )\w+/gi, (word) => (pods.includes(word) ? `\`${word}\`` : word));
}

export const outputOfFile = (code: string): string[] => [...printedBy(code), ...commentsIn(code)];

export function outputOfLesson(lesson: Lesson): string[] {
  // A `mark` only quotes a piece of a line.
  const codes = codeIn(lesson, ['mark']);
  const speakerIn = (code: string): string | undefined => /^kubectl run (\S+) .*\becho /.exec(code)?.[1];
  const speakers = codes.flatMap((code) => speakerIn(code) ?? []);
  return codes.flatMap((code) =>
    outputOfFile(code).map((phrase) => (speakerIn(code) ? withNamesMarked(phrase, speakers) : phrase)),
  );
}

export const outputOfImages = (): string[] =>
  [...Object.values(COURSE_IMAGES), ...SHOP_VERSIONS.values()]
    .flatMap(({ logs = [], routes = [] }) => [...logs, ...routes.map(({ body = '' }) => body)])
    .map((text) => asPhrase(text.replace(/^\{env\.\w+\|([^}]+)\}/, '$1')))
    .filter(isProse);
