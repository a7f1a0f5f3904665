/** Finds what a reader has to replace in a command. */

const GENERATED = '[bcdfghjklmnpqrstvwxz2456789]';
const WORD_START = `(?<![^\\s=/'"])`;
const WORD_END = `(?![^\\s:/'"])`;

const FORMS: readonly RegExp[] = [
  /(?<!<)<[A-Za-z](?:[\w .:/|-]*[\w])?>/g,
  new RegExp(
    `${WORD_START}(\\[[A-Za-z]+[_ -][\\w -]*\\w\\]|\\[[A-Z]{3,}\\]|\\{[A-Za-z]+[_-][\\w-]+\\})${WORD_END}`,
    'g',
  ),
  new RegExp(
    `${WORD_START}(YOUR_\\w+|your[-_][\\w-]+|[\\w-]*-(x{4,}|X{4,})[\\w-]*|[\\w-]+-(\\.\\.\\.|…))${WORD_END}`,
    'g',
  ),
  // The name of a Deployment's pod in the author's cluster, which no reader's pod has.
  new RegExp(`${WORD_START}[a-z\\d][a-z\\d-]*-${GENERATED}{8,10}-${GENERATED}{5}${WORD_END}`, 'g'),
  // So is the address of a pod, or of a Service that is not the API server's or CoreDNS's.
  /\b(?!10\.96\.0\.(0|10?)\b)10\.(244|96)\.\d+\.\d+\b(?!\/\d)/g,
];

/** A word such as POD_NAME, where kubectl expects a name. In other places it is usually a variable's name. */
const CAPITALS =
  /(?<=^\s*(?:kubectl|helm) (?:(?!-- |[|;'"]|set env ).)*\s)[A-Z]+(?:[_-][A-Z]+)*[_-](?:NAME|ID|IP)(?!\S)/g;

const NAMING_VERBS = 'get|describe|delete|logs|exec|edit';

/** A whole word of that `form` among kubectl's own arguments, after one of those `verbs`. */
const nameAfter = (verbs: string, form: string): RegExp =>
  new RegExp(String.raw`(?<=^\s*kubectl (?:${verbs}) (?:(?!-- |[|;]).)*)(?<=[ /])${form}(?!\S)`, 'g');

/** A word such as `pod_name`. Apart from roles and their bindings, no object's name can have an underscore. */
const UNDERSCORED = nameAfter(`${NAMING_VERBS}|scale`, `(?<!['"].*)[A-Za-z]+(?:_[A-Za-z]+)*_name`);

/** The pod of a ReplicaSet, a DaemonSet or a Job in the author's cluster. Its digit tells it from a word such as `https`. */
const GENERATED_NAME = nameAfter(
  `${NAMING_VERBS}|label|attach|port-forward`,
  String.raw`[a-z][a-z\d-]*-(?:\d{8,10}-[a-z\d]{5}|(?=[a-z]*\d)(?=\d*[a-z])${GENERATED}{5})`,
);

/** The beginning of a generated name. After `label` and `taint`, such a word removes something instead. */
const UNFINISHED = nameAfter(NAMING_VERBS, String.raw`[a-z\d][a-z\d-]*-`);

const isMarkup = (found: string, command: string): boolean =>
  found.startsWith('<') && (command.includes(`</${/\w+/.exec(found)}>`) || /^<(br|hr|p|html|none)>$/.test(found));

export interface Placeholder {
  readonly text: string;
  readonly at: number;
}

/** The first one in a line of a command. */
export function placeholderIn(line: string, command: string = line): Placeholder | undefined {
  const code = line.replace(/(^|\s)#[^'"]*$/, '');
  return [...FORMS, CAPITALS, UNDERSCORED, GENERATED_NAME, UNFINISHED]
    .flatMap((form) => [...code.matchAll(form)])
    .filter(([text]) => !isMarkup(text, command))
    .map((found) => ({ text: found[0], at: found.index }))
    .sort((one, other) => one.at - other.at)[0];
}

export const hasPlaceholder = (command: string): boolean =>
  command.split('\n').some((line) => placeholderIn(line, command) !== undefined);
