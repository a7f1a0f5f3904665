import { builtins } from './builtins.ts';
import { attempt, ioOf } from './io.ts';
import type { Machine } from './machine.ts';
import type { Captured, Target } from './state.ts';
import type { Io } from './world.ts';

/** Before a wait: what the left side of a pipeline has written goes through its filters, though it is not over. */
export function passFinishedLines(m: Machine): undefined {
  const { s } = m;
  for (let index = s.captures.length - 1; index >= 0; index--) {
    const capture = s.captures[index] as Captured;
    const end = capture.filters ? capture.text.lastIndexOf('\n') + 1 : 0;
    if (end === 0) continue;
    const outside = s.outs[s.outs.findIndex((outs) => outs[1] === index) - 1]?.[1] ?? 'log';
    const status = passOn(m, { ...capture, text: capture.text.slice(0, end) }, outside).at(-1);
    s.captures = s.captures.with(index, { ...capture, text: capture.text.slice(end), status });
  }
}

/** Takes captured text through its filters; the status of each, and of the last one the best that it has had. */
export function passOn(m: Machine, { text, filters = [], status: before }: Captured, to: Target | undefined): number[] {
  let output = text;
  const out = (more: string): void => {
    output += m.charged(more);
  };
  const io = { ...ioOf(m, undefined, before !== undefined), isPiped: true, out, setInput: () => {} } satisfies Io;
  const statuses = filters.map((argv) => {
    const [name = ''] = argv;
    const input = output;
    output = '';
    return Number(attempt(name, io, () => builtins[name]?.(argv, { ...io, input: () => input })));
  });
  m.streams.write(output, to);
  // A filter in the middle of a stream may have succeeded on earlier lines.
  return statuses.map((status, n) =>
    Math.min(status, before === undefined ? status : n === filters.length - 1 ? before : 0),
  );
}
