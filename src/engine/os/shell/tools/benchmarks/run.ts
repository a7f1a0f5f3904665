/** What `ab`, `hey` and `httping` share. */

import { sum } from '../../../../../model/lists.ts';
import { encodeBase64 } from '../../../../api/base64.ts';
import { addressInName } from '../../../network/outside-names.ts';
import { OWN_PREFIX } from '../../assumptions.ts';
import { type BenchmarkReport, type Durations, MOST_PER_SECOND, MOST_WORKERS } from '../../benchmark.ts';
import type { BenchmarkPlan } from '../../benchmark-plan.ts';
import { Failure } from '../../failure.ts';
import type { HttpQuestion, Url } from '../../network.ts';
import type { Io, Network, Run } from '../../world.ts';
import { headOf } from '../http-clients.ts';
import { hostsEntry } from '../name-lookups.ts';

export interface Wanted {
  readonly method: string;
  /** As they are typed; a later one replaces an earlier one. */
  readonly headers: readonly string[];
  readonly body?: string | undefined;
}

/** None of these tools checks a certificate. */
export function questionFor(io: Io, url: Url, { method, headers: typed, body }: Wanted): HttpQuestion {
  const { scheme, host, port, path } = url;
  const place = port === (scheme === 'https' ? 443 : 80) ? host : `${host}:${port}`;
  const pairs = [`host: ${place}`, ...typed].map((header) => header.split(/:\s*(.*)/s));
  const headers = Object.fromEntries(pairs.map(([name = '', value = '']) => [name.toLowerCase(), value]));
  const tls = scheme === 'https' && { tls: { serverName: host, trusts: 'all' as const } };
  return {
    for: 'http',
    url: { ...url, host: hostsEntry(io, host) ?? addressInName(host) ?? host },
    request: { method, path, headers, ...tls, ...(body !== undefined && { body }) },
    isTrusting: true,
  };
}

export const basicAuth = (credentials: string | undefined): string[] =>
  credentials === undefined ? [] : [`authorization: Basic ${encodeBase64(credentials)}`];

/** What a tool carries from one second of its run to the next. */
export interface Carried {
  readonly id: string;
  readonly done: number;
}

const REPORT_MS = 5_000;

/** Begins or continues a benchmark, and says after a second, or at its end, how far it has come. */
export function* nextReport(
  io: Io,
  network: Network,
  question: HttpQuestion,
  given: Omit<BenchmarkPlan, 'id'>,
  before: Carried | undefined,
): Run<BenchmarkReport & Carried> {
  if (given.workers > MOST_WORKERS) throw new Failure(`the model runs at most ${MOST_WORKERS} requests at a time`);
  const id = before?.id ?? `${io.world.hostname} ${io.world.now} ${io.world.random()}`;
  const benchmark: BenchmarkPlan = { ...given, id, ...(before && { isResumed: true }) };
  const reply = yield* network(io, { ...question, request: { ...question.request, benchmark }, timeoutMs: REPORT_MS });
  if ('status' in reply && (reply.status !== 200 || !reply.text.startsWith('{"isOver"')))
    throw new Failure(reply.text.trim() || 'this address takes no benchmark');
  // Where not even one request can be sent, all of them fail alike.
  const report: BenchmarkReport =
    'status' in reply
      ? JSON.parse(reply.text)
      : { ...NOTHING_SENT, troubles: { [reply.failure]: given.stopsAtTrouble ? 1 : (given.requests ?? 1) } };
  if (report.isOver && report.isCapped)
    io.err(
      `${OWN_PREFIX}a benchmark sends at most ${MOST_PER_SECOND} requests a second here, and this one was held to that.`,
    );
  return { ...report, id, done: sum(Object.values(report.statuses)) + sum(Object.values(report.troubles)) };
}

const NOTHING_SENT: BenchmarkReport = {
  isOver: true,
  elapsedMs: 1,
  isCapped: false,
  statuses: {},
  troubles: {},
  otherLengths: 0,
  bytes: 0,
  times: { total: {}, connect: {}, processing: {}, lookup: {} },
};

/** The size of an answer's status line and headers. */
export function headBytes({ status, headers, bytes }: NonNullable<BenchmarkReport['first']>): number {
  return headOf({ status, text: '', headers: { ...headers, 'Content-Length': `${bytes}` } }).join('\r\n').length + 4;
}

export interface Statistics {
  readonly rows: readonly (readonly [ms: number, count: number])[];
  readonly count: number;
  readonly min: number;
  readonly max: number;
  readonly mean: number;
  readonly deviation: number;
  /** The duration at this index of all, in order. */
  at(index: number): number;
}

export function statisticsOf(durations: Durations): Statistics {
  const rows = Object.entries(durations)
    .map(([ms, count]) => [Number(ms), count] as const)
    .sort((a, b) => a[0] - b[0]);
  const count = sum(rows.map(([, times]) => times));
  const mean = sum(rows.map(([ms, times]) => ms * times)) / count;
  const squares = sum(rows.map(([ms, times]) => (ms - mean) ** 2 * times));
  const at = (index: number): number => {
    let left = index;
    for (const [ms, times] of rows) {
      left -= times;
      if (left < 0) return ms;
    }
    return rows.at(-1)?.[0] ?? 0;
  };
  return {
    rows,
    count,
    min: at(0),
    max: at(count),
    mean,
    deviation: count > 1 ? Math.sqrt(squares / (count - 1)) : 0,
    at,
  };
}

/** A number that an option has to have. */
export function numberOf(text: string | undefined, usual: number, option: string): number {
  if (text !== undefined && !/^\d+(\.\d+)?$/.test(text)) throw new Failure(`invalid value "${text}" for ${option}`, 2);
  return text === undefined ? usual : Number(text);
}
