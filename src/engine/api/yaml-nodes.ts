/** The nodes of a YAML document, with their places in its text. */
import { COLLECTION_STYLE, EVENT_ID, type Event, getScalarValue, parseEvents, SCALAR_STYLE } from 'js-yaml';
import { YAML_LIMITS } from './yaml.ts';

export interface YamlNode {
  readonly is: 'scalar' | 'mapping' | 'sequence';
  /** Of a scalar with its quotes, and of a collection with its brackets. An empty value has -1 for both. */
  readonly from: number;
  readonly to: number;
  /** It is laid out by indentation. */
  readonly isBlock: boolean;
  readonly children: readonly Child[];
}

export interface Child {
  /** A mapping's key, or a sequence's index. */
  readonly key: string;
  /** Where the key begins, or in a sequence the value. */
  readonly from: number;
  readonly to: number;
  readonly node: YamlNode;
}

/** Undefined for a text that only kubectl's more lenient reader accepts. */
export function nodesOf(text: string): YamlNode | undefined {
  let events: Event[];
  try {
    events = parseEvents(text, { maxDepth: YAML_LIMITS.depth });
  } catch {
    return undefined;
  }
  // The first event is the document itself.
  let index = 1;
  const read = (): YamlNode => {
    const event = events[index++] as Event;
    if (event.type !== EVENT_ID.MAPPING && event.type !== EVENT_ID.SEQUENCE) return scalarOf(text, event);
    const children: Child[] = [];
    for (let next = events[index]; next !== undefined && next.type !== EVENT_ID.POP; next = events[index]) {
      const first = read();
      const node = event.type === EVENT_ID.MAPPING ? read() : first;
      const key = node !== first && next.type === EVENT_ID.SCALAR ? getScalarValue(text, next) : `${children.length}`;
      children.push({ key, from: first.from, to: Math.max(first.to, node.to), node });
    }
    index++;
    const isBlock = event.style === COLLECTION_STYLE.BLOCK;
    const end = Math.max(event.start, children.at(-1)?.to ?? 0);
    const is = event.type === EVENT_ID.MAPPING ? 'mapping' : 'sequence';
    return { is, from: event.start, to: isBlock ? end : afterBracket(text, end), isBlock, children };
  };
  return events.length > 1 ? read() : undefined;
}

function scalarOf(text: string, event: Event): YamlNode {
  const scalar = { is: 'scalar', isBlock: false, children: [] } as const;
  if (event.type === EVENT_ID.ALIAS) return { ...scalar, from: event.anchorStart - 1, to: event.anchorEnd };
  if (event.type !== EVENT_ID.SCALAR) return { ...scalar, from: -1, to: -1 };
  const { style, valueStart: from, valueEnd: to } = event;
  if (style === SCALAR_STYLE.PLAIN) return { ...scalar, from, to };
  if (style === SCALAR_STYLE.SINGLE_QUOTED || style === SCALAR_STYLE.DOUBLE_QUOTED)
    return { ...scalar, from: from - 1, to: to + 1 };
  return { ...scalar, from, to: from + text.slice(from, to).trimEnd().length, isBlock: true };
}

function afterBracket(text: string, from: number): number {
  const closing = /(?:#.*|[^\]}])*./y;
  closing.lastIndex = from;
  return closing.test(text) ? closing.lastIndex : text.length;
}

/** Follows a path as far as the document has it. */
export function childAt(node: YamlNode, [key, ...rest]: readonly string[]): Child | undefined {
  const child = node.children.findLast((one) => one.key === key);
  return child && (childAt(child.node, rest) ?? child);
}
