import { toRFC3339Micro } from '../../api/time.ts';
import { OWN_PREFIX, sentenceOf } from '../../os/shell/assumptions.ts';
import { formatDate } from '../../os/shell/date.ts';
import type { Assumption } from '../../os/shell/world.ts';
import type { Container, ContainerdState, LogChunk, RepeatedLine, SteadyProbe } from './state.ts';
import { filled, placeholdersOf } from './templates.ts';

const CHUNK_LINES = 50;
/** Older lines are dropped, as rotation does. */
const CHUNKS_KEPT = 20;

/** Appends lines to a container's log. */
export function appendLog(state: ContainerdState, id: string, now: number, lines: readonly string[]): void {
  let length = state.logLengths.get(id) ?? 0;
  for (const line of lines) {
    const number = Math.floor(length / CHUNK_LINES);
    const key = `${id} ${number}`;
    const chunk: LogChunk = state.logs.get(key) ?? [];
    if (chunk.length === 0 && number >= CHUNKS_KEPT) state.logs.delete(`${id} ${number - CHUNKS_KEPT}`);
    state.logs.set(key, [...chunk, [now, line]]);
    length++;
  }
  state.logLengths.set(id, length);
}

export function lastLineOf(state: ContainerdState, id: string): string | undefined {
  const last = (state.logLengths.get(id) ?? 0) - 1;
  return state.logs.get(`${id} ${Math.floor(last / CHUNK_LINES)}`)?.at(-1)?.[1];
}

/** Appends a line of a component's process to the logs of the replicas that share it. */
export function logComponentLine(state: ContainerdState, id: string, now: number, line: string): void {
  for (const row of state.containers.by('component', state.containers.get(id)?.program.component ?? '')) {
    const times = placeholdersOf(state, row, now);
    appendLog(state, row.id, now, [line.replace(/\{(klog\w*|iso)\}/, (all, name) => String(times[name]?.() ?? all))]);
  }
}

const REPEATED_MAX = 20;
/** Intervals that differ by less count as even. */
const JITTER_MS = 500;

/** Appends a line of an access log. `{date}` stands for its time. */
export function logRequest(state: ContainerdState, id: string, now: number, text: string, isProbe: boolean): void {
  const isFollowed = state.followers.size > 0 && [...state.followers.values()].some((one) => one.containerId === id);
  if (!isProbe || isFollowed) {
    appendLog(state, id, now, [dated(text, now)]);
    return;
  }
  logRepeated(state, id, { text, first: now, last: now, count: 1 });
}

/** Appends lines that have come at even intervals, to the line that they continue if there is one. */
export function logRepeated(state: ContainerdState, id: string, { text, first, last, count }: RepeatedLine): void {
  const all = state.probeLines.get(id) ?? [];
  const intervalOf = (one: RepeatedLine): number => (one.last - one.first) / (one.count - 1);
  const fits = (one: RepeatedLine, gapMs: number): boolean =>
    one.count === 1 || Math.abs(gapMs - intervalOf(one)) < JITTER_MS;
  const added = { text, first, last, count };
  const before = all.findLast(
    (one) => one.text === text && fits(one, first - one.last) && fits(added, first - one.last),
  );
  const line = before ? { text, first: before.first, last, count: before.count + count } : added;
  state.probeLines.set(id, [...all.filter((one) => one !== before), line].slice(-REPEATED_MAX));
}

/** The lines that a skipped probe has left by now. */
export function skippedLines({ line, since, everyMs }: SteadyProbe, now: number): RepeatedLine | undefined {
  const count = Math.floor((now - since) / everyMs);
  return line && count > 0
    ? { text: line.text, first: line.at + everyMs, last: line.at + count * everyMs, count }
    : undefined;
}

export const dated = (text: string, at: number): string => text.replace('{date}', formatDate(at, '%d/%b/%Y:%T %z'));

/** The newest of the lines that it stands for. */
function expanded({ text, first, last, count }: RepeatedLine): LogChunk {
  const length = Math.min(count, CHUNKS_KEPT * CHUNK_LINES);
  const times = Array.from({ length }, (_, n) =>
    Math.round(last - ((length - 1 - n) * (last - first)) / (count - 1 || 1)),
  );
  return times.map((at) => [at, dated(text, at)]);
}

const ASSUMED_MAX = 10;

/** Says in a container's log, once, what the model has taken for granted. */
export function noteAssumption(state: ContainerdState, id: string, now: number, assumption: Assumption): void {
  const row = state.containers.get(id);
  const { assumed = [] } = row ?? {};
  const sentence = assumed.length < ASSUMED_MAX ? sentenceOf(assumption) : 'further assumptions are not listed';
  if (row === undefined || assumed.includes(sentence)) return;
  state.containers.set(id, { ...row, assumed: [...assumed, sentence] });
  appendLog(state, id, now, [OWN_PREFIX + sentence]);
}

/** All that the model has taken for granted about a container. */
export const assumptionsOf = ({ program: { assumption }, assumed = [] }: Container): readonly string[] =>
  assumption ? [sentenceOf(assumption), ...assumed] : assumed;

/** The log as the kubelet reads it from the file. */
export function readLog(
  state: ContainerdState,
  container: Container,
  now: number,
  tailLines: number | undefined,
  timestamps: boolean,
  since = 0,
): string {
  let lines: (readonly [number, string])[] = [];
  // What a program of the catalogue says at its start is not stored: it follows from what it is.
  const { startedAt, program } = container;
  if (program.assumption) lines.push([startedAt, OWN_PREFIX + sentenceOf(program.assumption)]);
  if (startedAt !== 0)
    for (const text of filledIn(state, container, program.logs, startedAt)) lines.push([startedAt, text]);
  const chunks = Math.ceil((state.logLengths.get(container.id) ?? 0) / CHUNK_LINES);
  const dropped = (chunks - CHUNKS_KEPT) * CHUNK_LINES;
  if (dropped > 0) lines.push([startedAt, `${OWN_PREFIX}${dropped} earlier lines of this log are no longer kept`]);
  for (let n = Math.max(0, chunks - CHUNKS_KEPT); n < chunks; n++)
    lines.push(...(state.logs.get(`${container.id} ${n}`) ?? []));
  const skipped = state.steady?.by('pod', container.podUid).filter(({ line }) => line?.of === container.id) ?? [];
  const repeated = [
    ...(state.probeLines.get(container.id) ?? []),
    ...skipped.flatMap((one) => skippedLines(one, now) ?? []),
  ];
  if (repeated.length > 0) lines = [...lines, ...repeated.flatMap(expanded)].sort(([a], [b]) => a - b);
  if (since > 0) lines = lines.filter(([at]) => at >= since);
  const wanted = tailLines === undefined ? lines : lines.slice(Math.max(0, lines.length - tailLines));
  const text = wanted.map((line) => textOf(line, timestamps)).join('');
  return container.lacksLineEnd ? text.slice(0, -1) : text;
}

/** What a container has written after so many lines. */
export function linesAfter(state: ContainerdState, id: string, seen: number, timestamps: boolean): string {
  const length = state.logLengths.get(id) ?? 0;
  const written: string[] = [];
  for (let n = seen; n < length; n++) {
    const line = state.logs.get(`${id} ${Math.floor(n / CHUNK_LINES)}`)?.[n % CHUNK_LINES];
    if (line !== undefined) written.push(textOf(line, timestamps));
  }
  return written.join('');
}

const textOf = ([at, text]: LogChunk[0], timestamps: boolean): string =>
  timestamps ? `${stamp(at)} ${text}\n` : `${text}\n`;

/** The last lines, for a termination message that falls back to the log. */
export function lastLines(state: ContainerdState, container: Container, now: number): string {
  return readLog(state, container, now, FALLBACK_LINES, false).slice(-FALLBACK_BYTES);
}

export function dropLog(state: ContainerdState, id: string): void {
  state.probeLines.delete(id);
  const length = state.logLengths.delete(id);
  if (length === undefined) return;
  const chunks = Math.ceil(length / CHUNK_LINES);
  for (let n = Math.max(0, chunks - CHUNKS_KEPT - 1); n < chunks; n++) state.logs.delete(`${id} ${n}`);
}

/** Limits of `terminationMessagePolicy: FallbackToLogsOnError`. */
const FALLBACK_LINES = 80;
const FALLBACK_BYTES = 2048;

/** Lines of a program of the catalogue, as it writes them at that time. */
export function filledIn(state: ContainerdState, container: Container, lines: readonly string[], at: number): string[] {
  if (lines.length === 0) return [];
  const placeholders = placeholdersOf(state, container, at);
  return lines.map((line) => filled(line, container, placeholders));
}

function stamp(at: number): string {
  return `${toRFC3339Micro(at).slice(0, -1)}000Z`;
}

/** A pod's newest container of that name. */
export function newestContainer(
  state: ContainerdState,
  namespace: string,
  pod: string,
  name: string,
): Container | undefined {
  const sandboxes = [...state.sandboxes.keysBy('pod', `${namespace}/${pod}`)];
  const containers = sandboxes.flatMap((sandbox) => state.containers.by('sandbox', sandbox));
  return containers.filter(({ config }) => config.name === name).sort((a, b) => b.createdAt - a.createdAt)[0];
}
