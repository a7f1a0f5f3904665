/** Finds, moves and adds the stops in the text of a lesson, so that comments and layout stay as they were written. */

export interface WrittenStop {
  readonly name: string;
  /** Offsets in the text. It has the comments above it, and the empty lines below. */
  readonly from: number;
  readonly to: number;
  /** Of its dash. */
  readonly indent: string;
}

export function stopsIn(text: string): WrittenStop[] {
  const head = /^stops:[ \t]*(#.*)?\n/m.exec(text);
  if (head === null) return [];
  const start = head.index + head[0].length;
  const [list = ''] = text.slice(start).split(/^(?=[^\s#-])/m);
  const indent = /^( *)-\s/m.exec(list)?.[1] ?? '';
  const starts = [...list.matchAll(new RegExp(`^(?:${indent}#.*\\n)*${indent}-\\s`, 'gm'))].map(({ index }) => index);
  const named = new RegExp(`^${indent}[- ] (?:\\{ *name: *([^,}]*)|name: *(.*))`, 'm');
  return starts.map((from, i) => {
    const to = starts[i + 1] ?? list.length;
    const [, inFlow, name = inFlow ?? ''] = named.exec(list.slice(from, to)) ?? [];
    return { name: name.trim().replace(/^(['"])(.*)\1$/, '$2'), from: start + from, to: start + to, indent };
  });
}

export interface Rewriting {
  readonly from: number;
  readonly to: number;
  readonly insert: string;
  /** Where the stop that it is about begins afterwards. */
  readonly cursor: number;
}

/** Puts other stops in the place of all, each given by its place or by its text. The cursor goes to the one at `chosen`. */
export function withStops(text: string, wanted: readonly (number | string)[], chosen: number): Rewriting {
  const stops = stopsIn(text);
  const { from = text.length, indent = '  ' } = stops[0] ?? {};
  const texts = wanted.map((one) => {
    const written =
      typeof one === 'string' ? one.replace(/^(?=.)/gm, indent) : text.slice(stops[one]?.from, stops[one]?.to);
    return `${written.trimEnd()}\n\n`;
  });
  const cursor = from + texts.slice(0, chosen).join('').length;
  return { from, to: stops.at(-1)?.to ?? from, insert: texts.join('').replace(/\n$/, ''), cursor };
}
