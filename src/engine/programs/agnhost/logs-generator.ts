import { goDuration } from '../../components/kubelet/backoff.ts';
import type { Io } from '../../os/shell/world.ts';
import { klogLine } from './go.ts';
import { running, sleep } from './serve.ts';
import type { Subcommand } from './subcommand.ts';

const METHODS = ['GET', 'POST', 'PUT'];
const NAMESPACES = ['kube-system', 'ns', 'default'];
const LETTERS = [...'bcdfghjklmnpqrstvwxz2456789'];
/** Lines that are due within this time are written together, so that a fast generator does not slow the cluster down. */
const BATCH_MS = 100;
/** A log keeps no more lines than this, so of a larger batch only the end is written. */
const BATCH_MAX = 1000;
const FATAL = 255;

export const logsGenerator: Subcommand = {
  summary: 'Writes a number of log lines evenly over a time',
  flags: 'log-lines-total/t:i=0 run-duration/d:d=0s',
  *run(call) {
    const { flags, io } = call;
    const [total = 0, duration = 0] = [flags.number('log-lines-total'), flags.duration('run-duration')];
    if (total <= 0 || duration <= 0) {
      const why = total <= 0 ? `Invalid total number of lines: ${total}` : `Invalid duration: ${goDuration(duration)}`;
      io.err(klogLine(io.world.wallNow, `logs_generator.go:${total <= 0 ? 65 : 69}`, why, 'F'));
      return FATAL;
    }
    const interval = duration / total;
    const first = (io.carried as number | undefined) ?? 0;
    const end = Math.min(total, first + Math.ceil(BATCH_MS / interval));
    for (let id = Math.max(first, end - BATCH_MAX); id < end; id++)
      io.err(klogLine(io.world.wallNow, 'logs_generator.go:76', `${id} ${randomRequest(io)}`));
    yield* sleep(call, (end - first) * interval, running(call));
    return end < total ? { again: end } : 0;
  },
};

function randomRequest({ world }: Io): string {
  const below = (count: number): number => Math.floor(world.random() * count);
  const oneOf = (choices: readonly string[]): string => choices[below(choices.length)] as string;
  const pod = Array.from({ length: 3 + below(2) }, () => oneOf(LETTERS)).join('');
  return `${oneOf(METHODS)} /api/v1/namespaces/${oneOf(NAMESPACES)}/pods/${pod} ${200 + below(400)}`;
}
