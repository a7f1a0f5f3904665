import { bytes } from '../../../model/api/quantity.ts';
import { running } from './serve.ts';
import type { Subcommand } from './subcommand.ts';

const STEPS = 20;

export const stress: Subcommand = {
  summary: 'Uses memory and CPUs',
  flags: 'cpus:i=0 mem-alloc-size:s=4Ki mem-alloc-sleep:d=1ms mem-total:s=0',
  *run(call) {
    const { flags, io } = call;
    const total = bytes(flags.text('mem-total'));
    const allMs = (total / Math.max(1, bytes(flags.text('mem-alloc-size')))) * (flags.duration('mem-alloc-sleep') ?? 0);
    const { program, since } = running(call);
    const using = (share: number) => ({
      since,
      program: {
        ...program,
        cpuMillis: program.cpuMillis + (flags.number('cpus') ?? 0) * 1000,
        memoryBytes: program.memoryBytes + Math.round(total * share),
      },
    });
    for (let step = 1; step < STEPS && allMs >= STEPS; step++)
      yield {
        for: 'time',
        until: Math.max(io.world.now + 1, since + Math.round((allMs * step) / STEPS)),
        running: using(step / STEPS),
      };
    yield { for: 'signal', running: using(1) };
    return 0;
  },
};
