/** YAML as yq holds it: a tree that remembers how each value was written, with its comments and the order of its keys. */
import {
  CHOMPING_MODE,
  COLLECTION_STYLE,
  EVENT_ID,
  type Event,
  getScalarValue,
  parseEvents,
  SCALAR_STYLE,
  type ScalarEvent,
} from 'js-yaml';
import { NotModelled } from '../../../os/shell/assumptions.ts';

export interface Node {
  kind: 'scalar' | 'map' | 'seq' | 'alias';
  /** Of a scalar, without its quotes; of an alias, the anchor's name. */
  value: string;
  /** `str`, `int`, `float`, `bool` or `null`. */
  type: string;
  /** The items of a list, or the values of a map. */
  items: Node[];
  keys: Node[];
  /** The quote of a scalar, or `flow`. */
  style: string;
  /** A scalar's lines as they were written, until it is changed. */
  written?: readonly string[] | undefined;
  /** Its anchor and its tag. */
  properties?: string | undefined;
  target?: Node | undefined;
  above?: readonly string[] | undefined;
  beside?: string | undefined;
  /** The comments at the end of a document. */
  below?: readonly string[] | undefined;
}

/** YAML 1.2, in which `yes` is a string. */
export function typeOfPlain(text: string): string {
  if (/^(|~|null|Null|NULL)$/.test(text)) return 'null';
  if (/^(true|True|TRUE|false|False|FALSE)$/.test(text)) return 'bool';
  if (/^[-+]?(\d[\d_]*|0x[\da-fA-F]+|0o[0-7]+)$/.test(text)) return 'int';
  return /^[-+]?((\d+\.?\d*|\.\d+)([eE][-+]?\d+)?|\.(inf|Inf|INF))$|^\.(nan|NaN|NAN)$/.test(text) ? 'float' : 'str';
}

export const scalar = (value: string, type = 'str'): Node => ({
  kind: 'scalar',
  value,
  type,
  items: [],
  keys: [],
  style: '',
});
export const plain = (value: string | number | boolean | null): Node => scalar(`${value}`, typeOfPlain(`${value}`));
export const seq = (items: Node[]): Node => ({ ...scalar('', 'seq'), kind: 'seq', items });
export const map = (keys: Node[], items: Node[]): Node => ({ ...scalar('', 'map'), kind: 'map', keys, items });
export const copyOf = (node: Node): Node => ({ ...node, keys: node.keys.map(copyOf), items: node.items.map(copyOf) });
export const resolved = (node: Node): Node => node.target ?? node;
export const isTrue = ({ type, value }: Node): boolean => type !== 'null' && !(type === 'bool' && /^f/i.test(value));

/** With those that `<<` brings. */
export function entriesOf({ keys, items }: Node): [Node, Node][] {
  const all = keys.flatMap((key, i): [Node, Node][] => {
    const item = items[i] as Node;
    if (key.value !== '<<') return [[key, item]];
    const merged = (item.kind === 'seq' ? item.items : [item]).flatMap((one) => entriesOf(resolved(one)));
    return merged.filter(([{ value }]) => !keys.some((own) => own.value === value));
  });
  return all;
}

/** The text has to be valid YAML. */
export function readDocuments(text: string): Node[] {
  const reader = new Reader(text);
  const documents: Node[] = [];
  while (reader.hasMore) documents.push(reader.document());
  const last = documents.at(-1);
  if (last !== undefined) last.below = reader.commentsUpTo(text.length, true);
  return documents;
}

class Reader {
  private readonly text: string;
  private readonly events: readonly Event[];
  private readonly anchors = new Map<string, Node>();
  private next = 0;
  /** Where the last thing that was read ends. */
  private at = 0;
  private last: Node | undefined;

  constructor(text: string) {
    this.text = text;
    this.events = parseEvents(text, {});
  }

  get hasMore(): boolean {
    return this.next < this.events.length;
  }

  document(): Node {
    this.next++;
    const node = this.isAtEnd() ? plain('') : this.node();
    this.next++;
    return node;
  }

  /** A comment on the line of the last node goes to that node. */
  commentsUpTo(end: number, keepsIndent = false): string[] {
    const [first = '', ...rest] = this.text.slice(this.at, end).split('\n');
    const commentIn = (line: string): string[] => {
      const comment = /(?:^|\s)(#.*)/.exec(line)?.[1]?.trimEnd();
      return comment === undefined ? [] : [keepsIndent && /^\s*#/.test(line) ? line.trimEnd() : comment];
    };
    this.at = Math.max(this.at, end);
    if (this.last === undefined) return [first, ...rest].flatMap(commentIn);
    this.last.beside ??= commentIn(first)[0]?.trim();
    return rest.flatMap(commentIn);
  }

  private isAtEnd(): boolean {
    return this.events[this.next]?.type === EVENT_ID.POP;
  }

  private node(): Node {
    const event = this.events[this.next++] as Event;
    if (event.type === EVENT_ID.DOCUMENT || event.type === EVENT_ID.POP) throw new NotModelled('this YAML in yq');
    const name = event.anchorStart < 0 ? '' : this.text.slice(event.anchorStart, event.anchorEnd);
    if (event.type === EVENT_ID.ALIAS)
      return this.placed(
        { ...scalar(name), kind: 'alias', target: this.anchors.get(name) },
        event.anchorStart,
        event.anchorEnd,
      );
    const tag = event.tagStart < 0 ? '' : this.text.slice(event.tagStart, event.tagEnd);
    const node =
      event.type === EVENT_ID.SCALAR ? this.scalar(event) : event.type === EVENT_ID.MAPPING ? map([], []) : seq([]);
    node.properties = [name && `&${name}`, tag].join(' ').trim() || undefined;
    if (node.kind === 'scalar' && tag.startsWith('!!')) node.type = tag.slice(2);
    if (event.type !== EVENT_ID.SCALAR) {
      if (event.style === COLLECTION_STYLE.FLOW) node.style = 'flow';
      const above = node.style === 'flow' ? this.commentsUpTo(event.start) : undefined;
      while (!this.isAtEnd()) {
        if (node.kind === 'map') node.keys.push(this.node());
        node.items.push(this.node());
      }
      this.next++;
      if (above !== undefined) this.last = Object.assign(node, { above });
    }
    // Only now, so that nothing can contain itself.
    if (name !== '') this.anchors.set(name, node);
    return node;
  }

  private scalar(event: ScalarEvent): Node {
    const { valueStart, valueEnd, style, chomping, indent } = event;
    if (valueStart < 0) return plain('');
    const value = getScalarValue(this.text, event);
    const source = this.text.slice(valueStart, valueEnd);
    if (style === SCALAR_STYLE.LITERAL_BLOCK || style === SCALAR_STYLE.FOLDED_BLOCK) {
      const end = chomping === CHOMPING_MODE.STRIP ? '-' : chomping === CHOMPING_MODE.KEEP ? '+' : '';
      const lines = source
        .replace(end === '+' ? /\n$/ : /\s*\n\s*$/, '')
        .split('\n')
        .map((line) => line.slice(indent));
      const header = (style === SCALAR_STYLE.LITERAL_BLOCK ? '|' : '>') + (/^\n* /.test(value) ? '2' : '') + end;
      const node = this.placed(
        { ...scalar(value), written: value === '' ? undefined : [header, ...lines] },
        valueStart,
        valueEnd,
      );
      // Its last line has ended.
      this.last = undefined;
      return node;
    }
    const quote = style === SCALAR_STYLE.DOUBLE_QUOTED ? '"' : style === SCALAR_STYLE.SINGLE_QUOTED ? "'" : '';
    const written = source.includes('\n') ? undefined : [quote + source + quote];
    return this.placed({ ...(quote ? scalar(value) : plain(value)), style: quote, written }, valueStart, valueEnd);
  }

  private placed(node: Node, start: number, end: number): Node {
    node.above = this.commentsUpTo(start);
    this.at = end;
    this.last = node;
    return node;
  }
}
