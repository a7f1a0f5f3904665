import { jobNamed, jobsOf } from './jobs.ts';
import type { Special } from './machine.ts';
import { quoted } from './state.ts';
import { print } from './tools/io.ts';

/** `wait` no longer waits for a job that is disowned. */
const disown: Special = (m, args) => {
  const targets = args.filter((word) => !word.startsWith('-'));
  const pids = (targets.length > 0 ? targets : ['%%']).map((target) => jobNamed(jobsOf(m), target)?.pid);
  if (!args.includes('-h')) m.s.children = m.s.children.filter((pid) => !args.includes('-a') && !pids.includes(pid));
  return 0;
};

/** The jobs of a script that still run. In bash, a pipeline or `$(...)` sees those of the shell around it. */
const listJobs: Special = (m, args, _cleanup, io) => {
  const { s } = m;
  const pids =
    [s.children, ...(m.isBash ? s.subs.map(({ outer }) => outer.children).reverse() : [])].find(
      (some) => some.length > 0,
    ) ?? [];
  const lines = pids.flatMap((pid, i) => {
    const job = s.jobs.find(({ state }) => String(state.pid) === pid);
    if (!job || job.wait.for === 'exit') return [];
    if (args.some((word) => /^-\w*p/.test(word))) return pid;
    const command = quoted(job.state.pending?.argv ?? []).replace(/'([\w./:=-]+)'/g, '$1');
    return `[${i + 1}]${'+-'[pids.length - 1 - i] ?? ' '}  ${'Running'.padEnd(24)}${m.isBash ? `${command} &` : ''}`;
  });
  return print(io, lines);
};

export const jobCommands = { disown, listJobs };
