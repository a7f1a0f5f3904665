import { indentOf, keysAtEnd } from '../../../model/text/yaml-keys.ts';

/** A line of a manifest that selects pods by labels: a whole selector, or one of its labels. */
export interface SelectorLine {
  /** From 1. */
  readonly line: number;
  readonly namespace: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly isWhole: boolean;
}

const LABEL = /([\w./-]+): +["']?([\w.-]*)/g;
const labelsIn = (text: string): [string, string][] =>
  [...text.replace(/#.*/, '').matchAll(LABEL)].map(([, key = '', value = '']) => [key, value]);

/** The lines of a text that select pods. The text need not parse. */
export function selectorLines(text: string): SelectorLine[] {
  let first = 1;
  return text.split(/^(?=---)/m).flatMap((own) => {
    const lines = own.split('\n');
    const found = lines.flatMap((_, i) => selectorAt(own, lines, i, first));
    first += lines.length - 1;
    return found;
  });
}

function selectorAt(own: string, lines: readonly string[], index: number, first: number): SelectorLine[] {
  const line = lines[index] ?? '';
  const [head, key, inline = ''] = /^[ -]*(selector|matchLabels):(.*)/.exec(line) ?? [];
  if (head === undefined) return [];
  const { keys } = keysAtEnd([...lines.slice(0, index), line.slice(0, indentOf(line))].join('\n'));
  const kind = /^kind: *["']?(\w+)/m.exec(own)?.[1];
  const isOfPods =
    key === 'selector'
      ? kind === 'Service' && keys.join() === 'spec'
      : (keys.join() === 'spec,selector' && kind !== 'PersistentVolumeClaim') ||
        // Beside a namespaceSelector it is about the pods of other namespaces.
        (keys.at(-1) === 'podSelector' && (keys.length === 2 || !own.includes('namespaceSelector')));
  if (!isOfPods || own.includes('matchExpressions')) return [];
  const end = lines.findIndex((one, i) => i > index && one.trim() !== '' && indentOf(one) <= indentOf(line));
  const namespace = /^metadata:.*\n(?:\s.*\n)*? {1,4}namespace: *["']?([\w-]+)/m.exec(own)?.[1] ?? 'default';
  const entries = lines
    .slice(index + 1, end < 0 ? undefined : end)
    .map((one, i) => ({
      line: first + index + 1 + i,
      namespace,
      labels: Object.fromEntries(labelsIn(one)),
      isWhole: false,
    }))
    .filter(({ labels }) => Object.keys(labels).length > 0);
  const labels = Object.assign(Object.fromEntries(labelsIn(inline)), ...entries.map((entry) => entry.labels));
  return Object.keys(labels).length === 0
    ? []
    : [{ line: first + index, namespace, labels, isWhole: true }, ...entries];
}
