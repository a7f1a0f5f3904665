/** Each probe of a container as a strip of its last results: a bar passed, a cross failed. */
import type { Container, Probe } from '../../../model/api/generated/types.ts';
import {
  type ContainerDetails,
  PROBE_HISTORY,
  type ProbeHistory,
  type ProbeType,
} from '../../../model/protocol/node-details.ts';
import { BAD, FAINT, GOOD, INK, SOFT, TRACK, WARN } from '../../kit/colours.ts';
import { code, type Item, optional, row, SMALL, text } from '../../kit/drawing/row.ts';
import { rect } from '../../kit/geometry.ts';
import { oneLine, TEXT } from '../../kit/node-text.ts';
import type { Colour, Mark } from '../../kit/scene.ts';
import { type CardWriter, note } from './sheet.ts';

const WORDS = TEXT.probe;
const TYPES: readonly ProbeType[] = ['startup', 'liveness', 'readiness'];
const PITCH = 10;
const NAME_WIDTH = 68;
const STRIP_WIDTH = PROBE_HISTORY * PITCH + 8;
const VERDICT_WIDTH = 135;
/** In a narrower card the strip has a line of its own. */
const ONE_LINE = 420;

export const hasProbes = (container: Container): boolean => TYPES.some((type) => container[`${type}Probe`]);

/** Draws the probes, and returns what they say in words. */
export function probeLines(sheet: CardWriter, container: Container, details: ContainerDetails | undefined): string[] {
  return TYPES.flatMap((type) => {
    const spec = container[`${type}Probe`];
    if (spec === undefined) return [];
    const history = details?.probes[type];
    const results = history?.results ?? [];
    const { says, colour } = verdictOf(type, spec, history);
    const name = text(WORDS.names[type], { size: SMALL, colour: INK, isBold: true });
    const verdict = text(says, { size: SMALL, colour, isBold: colour === BAD });
    const asks = [code(targetOf(spec), { size: SMALL, colour: SOFT, isName: false })];
    const period = [optional(1, note(WORDS.every(spec.periodSeconds ?? 10)))];
    const isOneLine = sheet.width >= ONE_LINE;
    const stripAt = isOneLine ? sheet.right - STRIP_WIDTH - VERDICT_WIDTH : sheet.left + NAME_WIDTH;
    const first = sheet.take();
    const second = isOneLine ? first : sheet.take(18);
    sheet.marks.push(
      ...row(sheet.left, sheet.left + NAME_WIDTH, first, [name]),
      ...row(sheet.left + NAME_WIDTH, isOneLine ? stripAt - 8 : sheet.right, first, [...asks, ...period]),
      ...strip(results).draw(stripAt, second),
      ...row(stripAt + STRIP_WIDTH, sheet.right, second, [verdict]),
    );
    const output = results.at(-1) === false ? oneLine(history?.output ?? '') : '';
    if (output !== '') sheet.paragraph(output, { colour: SOFT }, 2, NAME_WIDTH);
    const passed = results.filter(Boolean).length;
    return [WORDS.label({ name: WORDS.names[type], passed, count: results.length, verdict: says }), output];
  });
}

function targetOf({ httpGet, tcpSocket, grpc, exec }: Probe): string {
  if (httpGet) return `GET :${httpGet.port}${httpGet.path ?? '/'}`;
  if (tcpSocket) return `TCP :${tcpSocket.port}`;
  return grpc ? `gRPC :${grpc.port}` : oneLine(exec?.command?.join(' ') ?? '');
}

function verdictOf(type: ProbeType, spec: Probe, history: ProbeHistory | undefined): { says: string; colour: Colour } {
  if (history === undefined || history.results.length === 0) return { says: WORDS.noResults, colour: FAINT };
  const { results, result } = history;
  if (results.at(-1) === true) {
    if (result !== 'success') return { says: WORDS.recovering, colour: WARN };
    return { says: type === 'startup' ? WORDS.over : WORDS.passes, colour: FAINT };
  }
  if (result === 'failure') return { says: WORDS.failing[type], colour: BAD };
  const inARow = results.length - 1 - results.lastIndexOf(true);
  // With a high threshold, the failures in a row can be more than the strip remembers.
  return {
    says: WORDS.failed(inARow === PROBE_HISTORY ? `${inARow}+` : inARow, spec.failureThreshold ?? 3),
    colour: WARN,
  };
}

const strip = (results: readonly boolean[]): Item => ({
  width: PROBE_HISTORY * PITCH,
  draw: (left, y) =>
    Array.from({ length: PROBE_HISTORY }, (_, i): Mark => {
      const x = left + i * PITCH;
      if (results[i] === false) return { type: 'path', d: `M${x} ${y - 4}l7 8m0-8-7 8`, stroke: BAD, strokeWidth: 2 };
      const height = results[i] ? 12 : 4;
      return { type: 'rect', ...rect(x + 1.5, y - height / 2, 4, height), radius: 2, fill: results[i] ? GOOD : TRACK };
    }),
});
