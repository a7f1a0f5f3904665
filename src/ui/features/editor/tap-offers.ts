/** What a touch screen offers for a line of YAML, so that it does not have to be typed. */
import type { ClusterState } from '../../../model/state/cluster-state.ts';
import { keysAtEnd } from '../../../model/text/yaml-keys.ts';
import { isPlaceholder } from '../../kit/task-words.ts';
import { type Definitions, fieldAt, fieldOffersAt } from './fields.ts';

export interface TapOffer {
  readonly label: string;
  /** The line as it is afterwards. */
  readonly line: string;
}

export interface OfferSources {
  readonly definitions: Definitions | undefined;
  readonly objects: readonly object[];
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
export const objectsIn = (state: Pick<ClusterState, 'keysOfKind' | 'object'>): object[] =>
  KINDS.flatMap((kind) => state.keysOfKind(kind))
    .filter((key) => !OF_THE_SYSTEM.test(key) && !/\/(kubernetes|kube-root-ca\.crt)$/.test(key))
    .flatMap((key) => state.object(key) ?? [])
    .map((one) => ({
      kind: one.kind,
      metadata: { name: one.metadata.name, labels: one.metadata.labels },
      spec: (one as { spec?: unknown }).spec,
    }));

/** Every field with a plain value, at any depth, and the key of its mapping. */
function fieldsIn(value: unknown, parent = ''): { parent: string; key: string; value: string }[] {
  if (Array.isArray(value)) return value.flatMap((entry) => fieldsIn(entry, parent));
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) =>
    typeof inner === 'object' || inner === undefined ? fieldsIn(inner, key) : [{ parent, key, value: String(inner) }],
  );
}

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
  return offers.filter(({ label }, i) => offers.findIndex((one) => one.label === label) === i).slice(0, MOST_OFFERS);
}

function valuesFor(before: string, after: string, key: string, value: string, sources: OfferSources): string[] {
  const { definitions, objects, code, numbers } = sources;
  const text = before + after;
  const listed = definitions ? fieldOffersAt(definitions, text, before.length).map(({ label }) => label) : [];
  const { type, properties } = (definitions && fieldAt(definitions, text, before.length)?.schema) ?? {};
  if (type === 'object' || type === 'array' || properties) return [];
  if (listed.length > 0) return [...listed.filter((one) => code.includes(one)), ...listed];
  const isPort = (name: string): boolean => /^(port|number)$|(target|container)Port$/.test(name);
  const pairs = code.flatMap((one) => {
    const [, name, told] = /^(?:- )?([\w./-]+)(?:: |=)(.+)$/.exec(one) ?? [];
    return name === key && told ? told : [];
  });
  const parent = keysAtEnd(before).keys.at(-2) ?? '';
  const inUse = fieldsIn(objects)
    .filter((one) =>
      isPort(key) ? isPort(one.key) : one.key === key && (key !== 'name' || [parent, 'metadata'].includes(one.parent)),
    )
    .map((one) => one.value)
    .sort();
  if (isPort(key))
    return [...pairs, ...numbers, ...[...inUse, ...USUAL_PORTS].sort((one, other) => Number(one) - Number(other) || 0)];
  if (type === 'integer') {
    const count = Number(value) || 0;
    return [...pairs, ...numbers, ...[count - 1, count + 1].filter((one) => one >= 0).map(String), ...inUse];
  }
  // A word that is a key in the file was named as a field.
  const words = code.filter((one) => /^\w[^\s=]*[^\s:]$/.test(one) && one !== 'kubectl' && !text.includes(`${one}:`));
  return [...pairs, ...words.flatMap((word) => asValueOf(key, value, word)), ...inUse];
}

/** What a word of the task would make of a field's value, if its form suits that field. */
function asValueOf(key: string, value: string, word: string): string[] {
  if (/\.(ya?ml|json|js)$/.test(word)) return [];
  const isTag = /^v?\d[\w.-]*$/.test(word);
  if (key === 'image' && isTag) return value === '' ? [] : [`${value.replace(/:[\w.-]*$/, '')}:${word}`];
  if (key === 'image') return /[:/]/.test(word) ? [word] : [];
  const isVariable = /^[A-Z][A-Z_\d]+$/.test(word);
  return isVariable && key !== 'name' && key !== 'key' ? [] : [word];
}

function fieldsFor(text: string, at: number, line: string, { definitions, objects, code }: OfferSources): TapOffer[] {
  const [, indent, begun = ''] = /^((?: |- )*)([\w./-]*)$/.exec(line) ?? [];
  if (indent === undefined) return [];
  const labels = LABELS.test(keysAtEnd(text.slice(0, at)).keys.at(-1) ?? '')
    ? fieldsIn(objects)
        .filter(({ parent, key }) => parent === 'labels' && !key.endsWith('-hash'))
        .map(({ key, value }) => `${key}: ${value}`)
        .sort()
    : [];
  const fields = definitions ? fieldOffersAt(definitions, text, at) : [];
  const inUse = new Set(fieldsIn(objects).flatMap(({ parent, key }) => [parent, key]));
  const weightOf = ({ label, isRequired, description }: (typeof fields)[number]): number =>
    8 * Number(code.some((one) => one.split(/\W+/).includes(label))) +
    4 * Number(isRequired === true) +
    2 * Number(description !== undefined) +
    Number(inUse.has(label));
  return [
    ...fields.toSorted((one, other) => weightOf(other) - weightOf(one)),
    ...(fields.length > 0 ? [] : labels.map((label) => ({ label, text: label }))),
  ]
    .filter(({ label }) => label.startsWith(begun))
    .map(({ label, text: written }) => ({
      label,
      line: indent + written.replace('\n', `\n${' '.repeat(indent.length)}`),
    }));
}
