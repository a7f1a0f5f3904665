/** ApacheBench. Its output follows that of apache2-utils 2.4. */
import { sum } from '../../../../../model/lists.ts';
import type { BenchmarkReport } from '../../benchmark.ts';
import { isAddress, type Trouble, type Url, urlOf } from '../../network.ts';
import type { Io, Network, Run } from '../../world.ts';
import { print, read } from '../io.ts';
import { type Options, readOptions } from '../options.ts';
import { basicAuth, type Carried, headBytes, nextReport, numberOf, questionFor, statisticsOf } from './run.ts';

const BANNER = [
  'This is ApacheBench, Version 2.3',
  'Copyright 1996 Adam Twiss, Zeus Technology Ltd, http://www.zeustech.net/',
  'Licensed to The Apache Software Foundation, http://www.apache.org/',
  '',
];
const USAGE = `Usage: ab [options] [http[s]://]hostname[:port]/path
This model has the options -n -c -t -s -k -m -i -p -u -T -H -A -C -l -r -q -d and -V.`;
const INVALID = 22;

const ABORTS: Readonly<Record<Exclude<Trouble, 'no-name'>, readonly [message: string, code: number]>> = {
  refused: ['apr_socket_recv: Connection refused (111)', 111],
  empty: ['apr_socket_recv: Connection reset by peer (104)', 104],
  silence: ['apr_pollset_poll: The timeout specified has expired (70007)', 119],
};

export function* ab(argv: readonly string[], io: Io, network: Network): Run {
  const options = readOptions(argv, 'n c t s m p u T H A C');
  const { operands, has, value, values } = options;
  if (has('V')) return print(io, BANNER);
  const refuse = (why: string): number => {
    io.err(`${why && `ab: ${why}\n`}${USAGE}`);
    return INVALID;
  };
  if (has('h') || operands.length !== 1) return refuse(has('h') ? '' : 'wrong number of arguments');
  const url = /^(\w+:\/\/)?[^/]+\//.test((operands[0] as string).replace('://', '')) && urlOf(operands[0] as string);
  if (!url) return refuse('invalid URL');
  const seconds = numberOf(value('t'), 0, '-t');
  // -t sets the number to 50,000, so only a later -n counts.
  const isTimed =
    seconds > 0 && argv.findLastIndex((word) => /^-t/.test(word)) > argv.findLastIndex((word) => /^-n/.test(word));
  const requests = isTimed ? 50_000 : Math.floor(numberOf(value('n'), 1, '-n'));
  const workers = Math.floor(numberOf(value('c'), 1, '-c'));
  if (requests < 1) return refuse('Invalid number of requests');
  if (workers < 1) return refuse('Invalid Concurrency [Range 0..20000]');
  if (workers > requests) return refuse('Cannot use concurrency level greater than total number of requests');
  const file = value('p', 'u');
  const question = questionFor(io, url, {
    method: value('m') ?? (has('p') ? 'POST' : has('u') ? 'PUT' : has('i') ? 'HEAD' : 'GET'),
    headers: [
      ...['user-agent: ApacheBench/2.3', 'accept: */*', ...basicAuth(value('A'))],
      ...(has('C') ? [`cookie: ${values('C').join('; ')}`] : []),
      ...(file === undefined ? [] : [`content-type: ${value('T') ?? 'text/plain'}`]),
      ...values('H'),
    ],
    body: file === undefined ? undefined : read(io, file),
  });
  const before = io.carried as (Carried & { readonly address?: string }) | undefined;
  const step = has('q') || requests <= 150 ? 0 : Math.max(100, Math.floor(requests / 10));
  if (!before) io.out(`${BANNER.join('\n')}\nBenchmarking ${url.host} (be patient)${step ? '\n' : '...'}`);
  // It looks its name up only once. The laptop knows its own names, and none of the cluster's.
  const { host } = question.url;
  const isLookedUp = !before && io.world.has !== undefined && !isAddress(host) && host !== 'localhost';
  const [address = before?.address] = isLookedUp ? (yield* network(io, { for: 'lookup', name: host })).records : [];
  const plan = { workers, requests, keepAlive: has('k'), stopsAtTrouble: !has('r') };
  const times = { forMs: seconds * 1000 || undefined, timeoutMs: numberOf(value('s'), 30, '-s') * 1000 || 1 };
  const resolved = { ...question, url: { ...question.url, host: address ?? host } };
  const report = yield* nextReport(io, network, resolved, { ...plan, ...times }, before);
  const [trouble] = Object.keys(report.troubles) as Trouble[];
  const isAborted = trouble !== undefined && (!has('r') || trouble === 'no-name' || !report.first);
  const done = isAborted ? sum(Object.values(report.statuses)) : report.done;
  for (let n = Math.floor((before?.done ?? 0) / (step || 1)) + 1; step > 0 && n * step <= done; n++)
    io.err(`Completed ${n * step} requests`);
  if (!report.isOver) return { again: { id: report.id, done, ...(address && { address }) } };
  if (isAborted) {
    const [message, code] =
      trouble === 'no-name'
        ? [`apr_sockaddr_info_get() for ${host}: Name or service not known (670002)`, 50]
        : ABORTS[trouble];
    io.err(message);
    if (done > 0) print(io, [`Total of ${done} requests completed`]);
    return code;
  }
  if (step) io.err(`Finished ${done} requests`);
  else print(io, ['..done']);
  return print(io, ['', '', ...summary(url, report, done, workers, options), ...timeTables(report, has('d'))]);
}

function summary(url: Url, report: BenchmarkReport, done: number, workers: number, { has }: Options): string[] {
  const { first = { status: 0, bytes: 0 }, statuses, troubles, elapsedMs } = report;
  const row = (title: string, value: string | number): string => `${`${title}:`.padEnd(24)}${value}`;
  const answers = sum(Object.values(statuses));
  const bytes = has('i') ? 0 : report.bytes;
  const allBytes = bytes + answers * headBytes(first);
  const unanswered = done - answers;
  const lengths = has('l', 'i') ? 0 : report.otherLengths;
  const others = sum(Object.entries(statuses).map(([status, count]) => (status.startsWith('2') ? 0 : count)));
  const refused = troubles.refused ?? 0;
  return [
    row('Server Software', first.headers?.Server ?? ''),
    row('Server Hostname', url.host),
    row('Server Port', url.port),
    '',
    row('Document Path', url.path),
    row('Document Length', has('l') ? 'Variable' : `${has('i') ? 0 : first.bytes} bytes`),
    '',
    row('Concurrency Level', workers),
    row('Time taken for tests', `${(elapsedMs / 1000).toFixed(3)} seconds`),
    row('Complete requests', done),
    row('Failed requests', unanswered + lengths),
    ...(unanswered + lengths > 0
      ? [`   (Connect: ${refused}, Receive: ${unanswered - refused}, Length: ${lengths}, Exceptions: 0)`]
      : []),
    ...(others > 0 ? [row('Non-2xx responses', others)] : []),
    ...(has('k') ? [row('Keep-Alive requests', answers)] : []),
    row('Total transferred', `${allBytes} bytes`),
    row('HTML transferred', `${bytes} bytes`),
    row('Requests per second', `${((done * 1000) / elapsedMs).toFixed(2)} [#/sec] (mean)`),
    row('Time per request', `${((workers * elapsedMs) / done).toFixed(3)} [ms] (mean)`),
    row('Time per request', `${(elapsedMs / done).toFixed(3)} [ms] (mean, across all concurrent requests)`),
    row('Transfer rate', `${(allBytes / 1.024 / elapsedMs).toFixed(2)} [Kbytes/sec] received`),
  ];
}

function timeTables({ times }: BenchmarkReport, lacksPercentiles: boolean): string[] {
  const whole = (ms: number, width: number): string => String(Math.round(ms)).padStart(width);
  const rows = { Connect: times.connect, Processing: times.processing, Waiting: times.processing, Total: times.total };
  const lines = Object.entries(rows).map(([title, durations]) => {
    const { min, mean, deviation, at, count, max } = statisticsOf(durations);
    const figures = [
      whole(min, 5),
      whole(mean, 4),
      deviation.toFixed(1).padStart(5),
      whole(at(count >> 1), 6),
      whole(max, 7),
    ];
    return `${`${title}:`.padEnd(12)}${figures.join(' ')}`;
  });
  const table = ['', 'Connection Times (ms)', '              min  mean[+/-sd] median   max', ...lines];
  const { count, at, max } = statisticsOf(times.total);
  if (lacksPercentiles || count < 2) return table;
  return [
    ...table,
    '',
    'Percentage of the requests served within a certain time (ms)',
    ...[50, 66, 75, 80, 90, 95, 98, 99].map(
      (share) => `  ${share}%  ${whole(at(Math.floor((count * share) / 100)), 5)}`,
    ),
    ` 100%  ${whole(max, 5)} (longest request)`,
  ];
}
