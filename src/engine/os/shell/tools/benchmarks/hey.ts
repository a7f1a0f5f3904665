/** hey. Its output follows that of version 0.1.4. */
import { durationMs } from '../../../../api/go-duration.ts';
import { NotModelled, OWN_PREFIX } from '../../assumptions.ts';
import type { BenchmarkReport } from '../../benchmark.ts';
import { Failure } from '../../failure.ts';
import { asGoError, type Trouble, type Url, urlOf } from '../../network.ts';
import type { Io, Network, Run } from '../../world.ts';
import { print, read } from '../io.ts';
import { basicAuth, type Carried, nextReport, numberOf, questionFor, type Statistics, statisticsOf } from './run.ts';

const VALUED = 'n c q z m H t A d D T a host cpus'.split(' ');
const SWITCHES = ['disable-compression', 'disable-keepalive', 'disable-redirects'];
const USAGE = `Usage: hey [options...] <url>

This model has the options ${[...VALUED, ...SWITCHES].map((name) => `-${name}`).join(' ')}.`;
/** In place of no timeout. */
const FOREVER_MS = 600_000;

/** As Go's package flag reads them: one dash or two, and none after the first operand. */
function readFlags(argv: readonly string[]): { flags: Map<string, string[]>; operands: readonly string[] } {
  const flags = new Map<string, string[]>();
  let at = 1;
  for (; /^-./.test(argv[at] ?? ''); at++) {
    const [name = '', given] = (argv[at] as string).replace(/^--?/, '').split(/=(.*)/s);
    if (['o', 'x', 'h2'].includes(name)) throw new NotModelled(`the option -${name} of hey`);
    if (![...VALUED, ...SWITCHES].includes(name))
      throw new Failure(`flag provided but not defined: -${name}\n${USAGE}`, 2);
    const value = given ?? (VALUED.includes(name) ? argv[++at] : 'true');
    if (value === undefined) throw new Failure(`flag needs an argument: -${name}`, 2);
    flags.set(name, [...(flags.get(name) ?? []), value]);
  }
  return { flags, operands: argv.slice(at) };
}

export function* hey(argv: readonly string[], io: Io, network: Network): Run {
  const { flags, operands } = readFlags(argv);
  const value = (name: string): string | undefined => flags.get(name)?.at(-1);
  const number = (name: string, usual: number): number => numberOf(value(name), usual, `flag -${name}`);
  const refuse = (why: string): number => {
    io.err(`${why && `${why}\n\n`}${USAGE}`);
    return 1;
  };
  const [typed] = operands;
  if (typed === undefined) return refuse('');
  const requests = Math.floor(number('n', 200));
  const workers = Math.floor(number('c', 50));
  const forMs = durationMs(value('z') ?? '0');
  if (forMs === undefined) throw new Failure(`invalid value "${value('z')}" for flag -z: parse error`, 2);
  if (workers < 1 || (forMs <= 0 && requests < 1))
    return refuse(`${forMs > 0 ? '' : '-n and '}-c cannot be smaller than 1.`);
  if (forMs <= 0 && requests < workers) return refuse('-n cannot be less than -c.');
  const url = /^https?:/.test(typed) ? urlOf(typed) : undefined;
  if (url === undefined) return refuse(`parse "${typed}": the URL has to begin with http:// or https://`);
  const method = (value('m') ?? 'GET').toUpperCase();
  const optional = (header: string, name: string): string[] => (flags.has(name) ? [`${header}: ${value(name)}`] : []);
  const question = questionFor(io, url, {
    method,
    headers: [
      ...['user-agent: hey/0.0.1', `content-type: ${value('T') ?? 'text/html'}`, ...(flags.get('H') ?? [])],
      ...[...optional('accept', 'A'), ...optional('host', 'host'), ...basicAuth(value('a'))],
    ],
    body: flags.has('D') ? read(io, value('D')) : value('d'),
  });
  const plan = {
    workers,
    ...(forMs > 0 ? { forMs } : { requests: requests - (requests % workers) }),
    everyMs: number('q', 0) > 0 ? 1000 / number('q', 0) : undefined,
    timeoutMs: Math.min(FOREVER_MS, number('t', 20) * 1000 || FOREVER_MS),
    keepAlive: value('disable-keepalive') !== 'true',
  };
  const report = yield* nextReport(io, network, question, plan, io.carried as Carried | undefined);
  if (!report.isOver) return { again: { id: report.id, done: report.done } };
  if (!flags.has('disable-redirects') && Object.keys(report.statuses).some((status) => /^30[12378]/.test(status)))
    io.err(`${OWN_PREFIX}hey follows redirects, but here it only counts them.`);
  const errors = Object.entries(report.troubles).map(([trouble, count]) => {
    const why = errorOf(trouble as Trouble, url, report);
    return `  [${count}]\t${method[0]}${method.slice(1).toLowerCase()} "${typed}": ${why}`;
  });
  return print(io, [
    ...summary(report, report.done),
    '',
    ...(errors.length > 0 ? ['Error distribution:', ...errors] : ['']),
    '',
  ]);
}

function errorOf(trouble: Trouble, { host, port }: Url, { address = host, why = '' }: BenchmarkReport): string {
  return {
    refused: `dial tcp ${address}:${port}: connect: connection refused`,
    'no-name': `dial tcp: lookup ${host}: no such host`,
    silence: 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)',
    empty: asGoError(why),
  }[trouble];
}

const seconds = (ms: number): string => `${(ms / 1000).toFixed(4).padStart(4)} secs`;

function summary({ times, elapsedMs, bytes, statuses }: BenchmarkReport, done: number): string[] {
  const total = statisticsOf(times.total);
  const detail = (title: string, { mean, min, max }: Statistics): string =>
    `  ${title}:\t${[mean, min, max].map(seconds).join(', ')}`;
  const none = statisticsOf(total.count > 0 ? { 0: 1 } : {});
  return [
    '',
    'Summary:',
    `  Total:\t${seconds(elapsedMs)}`,
    `  Slowest:\t${seconds(total.max)}`,
    `  Fastest:\t${seconds(total.min)}`,
    `  Average:\t${seconds(total.mean)}`,
    `  Requests/sec:\t${((done * 1000) / elapsedMs).toFixed(4)}`,
    '  ',
    ...(bytes > 0
      ? [`  Total data:\t${bytes} bytes`, `  Size/request:\t${Math.floor(bytes / total.count)} bytes`]
      : []),
    ...[
      '',
      'Response time histogram:',
      ...histogram(total),
      '',
      '',
      'Latency distribution:',
      ...percentiles(total),
      '',
    ],
    'Details (average, fastest, slowest):',
    detail('DNS+dialup', statisticsOf(times.connect)),
    detail('DNS-lookup', statisticsOf(times.lookup)),
    detail('req write', none),
    detail('resp wait', statisticsOf(times.processing)),
    detail('resp read', none),
    '',
    'Status code distribution:',
    ...Object.entries(statuses).map(([status, count]) => `  [${status}]\t${count} responses`),
  ];
}

const BUCKETS = 10;
const BAR = 40;

function histogram({ rows, min, max }: Statistics): string[] {
  if (rows.length === 0) return [];
  const marks = Array.from({ length: BUCKETS + 1 }, (_, i) =>
    i === BUCKETS ? max : min + ((max - min) * i) / BUCKETS,
  );
  const counts = marks.map(() => 0);
  for (const [ms, count] of rows) {
    const at = marks.findIndex((mark) => ms <= mark);
    counts[at] = (counts[at] as number) + count;
  }
  const most = Math.max(...counts);
  return counts.map(
    (count, i) =>
      `  ${((marks[i] as number) / 1000).toFixed(3)} [${count}]\t|${'■'.repeat(Math.round((count * BAR) / most))}`,
  );
}

/** As in the real one, a share for which there are too few requests is printed as 0. */
function percentiles({ count, at }: Statistics): string[] {
  let index = -1;
  return (count === 0 ? [] : [10, 25, 50, 75, 90, 95, 99]).map((share) => {
    index = Math.max(index + 1, Math.ceil((share * count) / 100));
    return index < count ? `  ${share}% in ${seconds(at(index))}` : `  0% in ${seconds(0)}`;
  });
}
