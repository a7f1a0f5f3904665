/** What a touch screen offers for a line of YAML, so that it does not have to be typed. */
import type { KubernetesObject } from '../../../model/api/object.ts';
import { lastApplied } from '../../../model/dump/written.ts';
import type { ClusterState } from '../../../model/state/cluster-state.ts';
import { indentOf, keysAtEnd } from '../../../model/text/yaml-keys.ts';
import { isPlaceholder } from '../../kit/task-words.ts';
import { type Definitions, type FieldOffer, fieldAt, fieldOffersAt, siblingsAt } from './fields.ts';

export interface TapOffer {
  readonly label: string;
  /** The line as it is afterwards. */
  readonly line: string;
}

export interface OfferSources {
  readonly definitions: Definitions | undefined;
  readonly objects: readonly object[];
  /** The same as they were written, without the server's defaults. */
  readonly manifests: readonly object[];
  /** The code and the numbers in the task's text. */
  readonly code: readonly string[];
  readonly numbers: readonly string[];
}

const MOST_OFFERS = 30;
const USUAL_PORTS = ['80', '443', '3000', '8000', '8080', '9090'];
const LABELS = /^(selector|matchLabels|labels|nodeSelector)$/;
const OF_THE_SYSTEM = /^\w+\/(kube-[\w-]+|local-path-storage|ingress-nginx)\//;
const KINDS = 'Pod Service Deployment StatefulSet ConfigMap Secret PersistentVolumeClaim ServiceAccount Role'.split(
  ' ',
);

/** The reader's objects. Of a Secret only the name can be seen. */
export function objectsIn(
  state: Pick<ClusterState, 'keysOfKind' | 'object'>,
): Pick<OfferSources, 'objects' | 'manifests'> {
  const own = KINDS.flatMap((kind) => state.keysOfKind(kind))
    .filter((key) => !OF_THE_SYSTEM.test(key) && !/\/(kubernetes|default|kube-root-ca\.crt)$/.test(key))
    .flatMap((key) => state.object(key) ?? []);
  const brief = ({ kind, metadata: { name, generateName, labels } }: KubernetesObject, version: unknown): object => ({
    kind,
    // Nobody refers to a generated name.
    metadata: { name: generateName ? undefined : name, labels },
    spec: (version as { spec?: unknown }).spec,
  });
  return {
    objects: own.map((one) => brief(one, one)),
    manifests: own.map((one) => brief(one, lastApplied(one) ?? one)),
  };
}

interface PlainField {
  /** Its own key is the last. */
  readonly keys: readonly string[];
  readonly value: string;
}

/** Every field with a plain value, at any depth. */
function fieldsIn(value: unknown, keys: readonly string[] = []): PlainField[] {
  if (Array.isArray(value)) return value.flatMap((entry) => (typeof entry === 'object' ? fieldsIn(entry, keys) : []));
  if (typeof value !== 'object') return value === undefined ? [] : [{ keys, value: String(value) }];
  return Object.entries(value ?? {}).flatMap(([key, inner]) => fieldsIn(inner, [...keys, key]));
}

/** Code such as `app: shop` or `app=shop`. */
const pairsIn = (code: readonly string[]): { key: string; value: string }[] =>
  code.flatMap((one) => {
    const [, key, value] = /^(?:- )?([\w./-]+)(?:: |=)(.+)$/.exec(one) ?? [];
    return key && value ? { key, value } : [];
  });

/** `at` is the end of the line. */
export function tapOffersAt(text: string, at: number, sources: OfferSources): TapOffer[] {
  const line = text.slice(text.lastIndexOf('\n', at - 1) + 1, at);
  // A comment on a line of its own stands in for what is missing there.
  const comment = /^ *(#.*)$/.exec(line)?.[1];
  if (comment) return tapOffersAt(text.slice(0, at - comment.length) + text.slice(at), at - comment.length, sources);
  const [, head, key = '', value = ''] = /^([ -]*([\w./-]+):)(?: +(.*))?$/.exec(line) ?? [];
  const offers =
    head === undefined
      ? fieldsFor(text, at, line, sources)
      : valuesFor(`${text.slice(0, at - line.length)}${head} `, text.slice(at), key, value, sources)
          .filter((one) => one !== value && !isPlaceholder(one))
          .map((label) => ({ label, line: `${head} ${label}` }));
  // Whoever is writing at the end of the file goes on in a new line, once this one is whole.
  const goesOn = value === '' && text.slice(at).trim() === '';
  const withNextLine = (written: string): string =>
    goesOn && /: \S+$/.test(written) ? `${written}\n${' '.repeat(indentOf(written))}` : written;
  return offers
    .filter(({ label }, i) => offers.findIndex((one) => one.label === label) === i)
    .slice(0, MOST_OFFERS)
    .map(({ label, line: written }) => ({ label, line: withNextLine(written) }));
}

function valuesFor(before: string, after: string, key: string, value: string, sources: OfferSources): string[] {
  const { definitions, objects, code, numbers } = sources;
  const text = before + after;
  const listed = definitions ? fieldOffersAt(definitions, text, before.length).map(({ label }) => label) : [];
  const { type, properties } = (definitions && fieldAt(definitions, text, before.length)?.schema) ?? {};
  if (type === 'object' || type === 'array' || properties) return [];
  if (listed.length > 0) {
    const alike = listed.filter((one) => value !== '' && one.startsWith(value.slice(0, 2)));
    return [...listed.filter((one) => code.includes(one)), ...alike, ...listed];
  }
  const isPort = (name = ''): boolean => /^(port|number)$|(target|container)Port$/.test(name);
  const pairs = pairsIn(code);
  const told = pairs.filter((one) => one.key === key).map((one) => one.value);
  const parents = [keysAtEnd(before).keys.at(-2), 'metadata'];
  const inUse = fieldsIn(objects)
    .filter(({ keys }) =>
      isPort(key) ? isPort(keys.at(-1)) : keys.at(-1) === key && (key !== 'name' || parents.includes(keys.at(-2))),
    )
    .map((one) => one.value)
    .sort();
  if (isPort(key))
    return [...told, ...numbers, ...[...inUse, ...USUAL_PORTS].sort((one, other) => Number(one) - Number(other) || 0)];
  if (type === 'integer') {
    const count = Number(value) || 0;
    const near = value === '' ? [1, 2, 3] : [count - 1, count + 1].filter((one) => one >= 0);
    return [...told, ...numbers, ...near.map(String), ...inUse];
  }
  // A word that is a key in the file was named as a field.
  const words = [...code, ...pairs.map((one) => one.value), ...numbers].filter(
    (one) => /^[\w/][^\s=]*[^\s:]$/.test(one) && one !== 'kubectl' && !text.includes(`${one}:`),
  );
  const all = [...told, ...suitedTo(value, inUse, words), ...inUse];
  return all.map((one) => (type === 'string' && /^\d+(\.\d+)?$/.test(one) ? `'${one}'` : one));
}

/** The schema calls all of these strings. A word has the first form that it matches. */
const FORMS = {
  path: /^\//,
  address: /[:/]/,
  file: /\.(ya?ml|json|js)$/,
  number: /^["']?v?\d/,
  variable: /^[A-Z][A-Z_\d]+$/,
  word: /^/,
};

const formOf = (word: string): string | undefined => Object.entries(FORMS).find(([, form]) => form.test(word))?.[0];

/** The words that have the form of a value that the field has, here or in the cluster. A number may also replace a tag. */
function suitedTo(value: string, inUse: readonly string[], words: readonly string[]): string[] {
  const forms = [value, ...inUse].filter((one) => one !== '' && !isPlaceholder(one)).map(formOf);
  const beforeTag = /^.+:(?=v?\d[\w.-]*$)/.exec(value)?.[0];
  return words.flatMap((word) => {
    const form = formOf(word);
    if (beforeTag && form === 'number') return beforeTag + word;
    return (forms.length > 0 ? forms.includes(form) : form !== 'file') ? word : [];
  });
}

/** First what the line's mapping probably lacks, then what the mappings around it do, and then its other fields. */
function fieldsFor(text: string, at: number, line: string, sources: OfferSources): TapOffer[] {
  const [, indent, begun = ''] = /^((?: |- )*)([\w./-]*)$/.exec(line) ?? [];
  if (indent === undefined) return [];
  const above = text.slice(0, at - line.length);
  const below = text.slice(at);
  const [own = [], ...outer] = [indent, ...(line.trim() === '' ? outerIndents(above, indent, below) : [])].map((one) =>
    choicesAfter(above, one, below, sources).filter(({ label }) => label.startsWith(begun)),
  );
  const lacking = outer.flat().filter(({ isExpected }) => isExpected);
  return [
    ...own.filter(({ isExpected }) => isExpected),
    ...lacking.map((one) => ({ ...one, label: `← ${one.label}` })),
    ...own.filter(({ isExpected }) => !isExpected),
  ];
}

/** The indentation of the mappings around an empty line, from the inside out, as far as the line can end them. */
function outerIndents(above: string, indent: string, below: string): string[] {
  const filled = (text: string): string[] => text.split('\n').filter((line) => !/^\s*(#|$)/.test(line));
  const least = indentOf(filled(below)[0] ?? '');
  const depths = filled(above).map(indentOf);
  // A mapping that has just been opened needs a field first.
  if (/:\s*$/.test(above)) return [];
  return depths
    .filter((depth, i) => depth >= least && depth < indent.length && depths.slice(i + 1).every((one) => one > depth))
    .reverse()
    .map((depth) => ' '.repeat(depth));
}

interface Choice extends TapOffer {
  /** The task names it, the schema requires it, or it is a common field that the reader's objects have in this place. */
  readonly isExpected: boolean;
}

/** The fields or labels that a line with this indentation can have, the likeliest first. */
function choicesAfter(above: string, indent: string, below: string, sources: OfferSources): Choice[] {
  const { definitions, objects, manifests, code } = sources;
  const before = above + indent;
  const { keys } = keysAtEnd(before);
  const fields = definitions ? fieldOffersAt(definitions, before + below, before.length) : [];
  if (fields.length === 0 && LABELS.test(keys.at(-1) ?? '')) {
    const labels = fieldsIn(objects)
      .filter((one) => one.keys.at(-2) === 'labels' && !one.keys.at(-1)?.endsWith('-hash'))
      .map((one) => `${one.keys.at(-1)}: ${one.value}`);
    const told = pairsIn(code).map(({ key, value }) => `${key}: ${value}`);
    const written = siblingsAt(before + below, before.length);
    return [...told, ...labels.sort()]
      .filter((label) => !isPlaceholder(label.replace(': ', '=')) && !written.includes(label.split(':')[0] ?? ''))
      .map((label) => ({ label, line: indent + label, isExpected: written.length === 0 || told.includes(label) }));
  }
  const inUse = fieldsIn(manifests)
    .filter((one) => keys.every((key, i) => one.keys[i] === key))
    .map((one) => one.keys[keys.length]);
  const weightOf = ({ label, isRequired, description }: FieldOffer): number =>
    8 * Number(code.some((one) => one.split(/\W+/).includes(label))) +
    4 * Number(isRequired === true) +
    2 * Number(description !== undefined) +
    Number(inUse.includes(label));
  return fields
    .toSorted((one, other) => weightOf(other) - weightOf(one))
    .map((field) => ({
      label: field.label,
      line: indent + field.text.replace('\n', `\n${' '.repeat(indent.length)}`),
      isExpected: weightOf(field) > 2,
    }));
}
