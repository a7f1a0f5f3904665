import { spoken } from '../words/spoken.ts';

const TYPES: Readonly<Record<string, string>> = {
  object: 'fields (name: value)',
  array: 'a list',
  string: 'a text',
  number: 'a number',
  integer: 'a whole number',
  boolean: 'true or false',
  null: 'nothing',
};

/** What is said of mistakes in a lesson. */
export const TEXT = spoken('lessons', {
  at: (line: number, what: string) => `Line ${line}: ${what}`,
  whole: 'the lesson',
  entry: (list: string) => `an entry of ${list}`,
  tooLong: (most: number) => `This file is too large for a lesson, which may have ${most / 1e6} MB at most.`,
  notYaml: (why: string) => `This is not YAML: ${why}.`,
  noLesson: 'This is no lesson. A lesson begins with "lesson: 1", and has a title and stops.',
  oneDocument: 'A lesson is one document. Put manifests under "files", or indent them below "apply: |".',
  type: (name: string, wanted: readonly string[], given: string) =>
    `Write ${wanted.map((type) => TYPES[type]).join(' or ')} for ${name}; here it has ${TYPES[given]}.${
      wanted.includes('string') && given !== 'null' && given !== 'array'
        ? ' If it is meant as a text, put it in quotes.'
        : ''
    }`,
  unknown: (field: string, name: string, known: readonly string[]) =>
    `There is no field "${field}" in ${name}. It may have: ${known.join(', ')}.`,
  misspelt: (field: string, meant: string) => `There is no field "${field}". Did you mean "${meant}"?`,
  noSeconds:
    'A stop waits for something to happen, never for seconds. Write what, as in { pods: app=web, are: ready }.',
  missing: (field: string, name: string, about = '') => `"${field}" is missing in ${name}. ${about}`.trim(),
  oneOf: (name: string, fields: readonly string[]) => `Give ${name} exactly one of: ${fields.join(', ')}.`,
  value: (given: unknown, name: string, known: readonly unknown[]) =>
    `"${String(given).slice(0, 60)}" will not do for ${name}. Right would be: ${known.join(', ')}.`,
  between: (name: string, type: string, least: number, most: number) =>
    `Write ${TYPES[type]} from ${least} to ${most} for ${name}.`,
  entries: (name: string, least: number, most: number) =>
    `Give ${name} ${least === most ? least : `${least} to ${most}`} entries.`,
  long: (name: string, most: number) => `Shorten ${name} to ${most} characters.`,
  markup: (tag: string) =>
    `Sentences are plain text, and ${tag} is markup. Leave it out, or put it between \`backticks\` to show it as code.`,
  misconception: (name: string) =>
    `No misconception is named "${name}". Take one that the editor offers, or write the belief as a sentence.`,
  oneRight: 'Exactly one answer has to say "right: true".',
  noFile: (name: string) =>
    `There is no file named "${name}". Add it under "files", or write the manifest below "apply: |".`,
  fileName: (name: string) =>
    `"${name}" will not do as the name of a file. Use letters, digits, dots and dashes, as in web.yaml.`,
  asked: 'This stop has a question: say with "asked" which value of the control it is about.',
  alone: (field: string, other: string) =>
    `A stop with "${field}" has no "${other}". Make two stops of it, or use "prepare".`,
  slider: '"to" has to be more than "from".',
} as const);
