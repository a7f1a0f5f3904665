/** A job that is started in a pipeline or in `$(...)` writes into that pipe. Here a hidden file carries its output. */
import { assume } from './assumptions.ts';
import { compile } from './compile.ts';
import type { Op } from './instructions.ts';
import { jobsOf } from './jobs.ts';
import type { Machine } from './machine.ts';
import type { Captured, Frame, Target } from './state.ts';
import { NOWHERE } from './streams.ts';

/** Where a job writes in the place of this capture. */
function open({ s, world }: Machine, index: number): Target {
  const capture = s.captures[index] as Captured;
  if (capture.jobs) return capture.jobs.file;
  const name = `.pipe-${world.pid ?? 1}-${s.pid}-${s.lastPid}-${index}-${world.now}`;
  const file = ([`/dev/shm/${name}`, `/tmp/${name}`] as const).find((path) => world.writeFile(path, '', false));
  if (file) s.captures = s.captures.with(index, { ...capture, jobs: { file, pids: [] } });
  else assume(world, 'a job that writes to a pipe without a writable /tmp', 'its output is left out');
  return file ?? NOWHERE;
}

/** The pipe stays open while the job that was just started runs, unless that job redirects its output as a whole. */
function hold({ s, frame, streams }: Machine, pid: string): void {
  const { source, pc } = frame as Frame;
  const [first, second] = (compile(source) as readonly Op[]).slice(pc, pc + 2);
  const isAlone = first?.op === 'run' && second?.op === 'endjob';
  const redirects = first?.op === 'redirect' ? first.redirects : isAlone ? first.command.redirects : [];
  if (redirects.some(({ op }) => /^[1&]?>/.test(op))) return;
  s.captures = s.captures.map((capture, index) =>
    capture.jobs && index === streams.outs[1]
      ? { ...capture, jobs: { ...capture.jobs, pids: [...capture.jobs.pids, pid] } }
      : capture,
  );
}

/** Takes in what jobs have written since the last slice. */
function drain({ s, world, streams }: Machine): void {
  for (const [index, { jobs }] of s.captures.entries()) {
    const text = jobs && world.readFile(jobs.file);
    if (text && world.writeFile(jobs.file, '', false)) streams.write(text, index);
  }
}

/** Closes the innermost pipe; false while a job still holds it. */
function close(m: Machine, { file, pids }: NonNullable<Captured['jobs']>): boolean {
  if (jobsOf(m).some(({ pid, code }) => code === undefined && pids.includes(pid))) return false;
  m.world.remove(file);
  return true;
}

export const jobPipes = { open, hold, drain, close };
