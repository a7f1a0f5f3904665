/** What containers have used lately, for the pictures. Nothing is kept for a container whose use has never changed. */

import { onceForEach } from '../../../model/once-for-each.ts';
import { extended } from '../../api/share.ts';
import { defineTable } from '../../kernel/table.ts';
import { cpuOf, memoryOf } from './processes.ts';
import type { Container, ContainerdState, UseRecord, UseSample } from './state.ts';

/** The CPU time of answers is added up over periods of this length. */
export const WORK_PERIOD_MS = 5000;
const MOST_SAMPLES = 60;
const MOST_RECORDS = 64;

const newRecords = defineTable<UseRecord>('containerd/use-records');

const keyOf = onceForEach(({ podUid, config }: Container): string => `${podUid}/${config.name}`);

const sampleOf = (row: Container, at: number): UseSample => ({
  at,
  millis: cpuOf(row),
  bytes: memoryOf(row),
  cpuLimit: row.config.linux.cpuLimitMillis,
  memoryLimit: row.config.linux.memoryLimitBytes,
});

/** The record of a container and of those that it has replaced, with the start of the one that runs. */
export function recordOf(state: ContainerdState, row: Container): UseRecord {
  const known = state.forDisplay?.get(keyOf(row)) ?? { id: '', samples: [], work: [], period: 0, workMs: 0 };
  if (known.id === row.id || row.state !== 'RUNNING') return known;
  return { ...known, id: row.id, samples: [...known.samples, sampleOf(row, row.upSince)] };
}

function keep(state: ContainerdState, row: Container, record: UseRecord): void {
  state.forDisplay ??= newRecords();
  state.forDisplay.set(keyOf(row), record);
  if (state.forDisplay.size > MOST_RECORDS) state.forDisplay.delete(state.forDisplay.firstKey() as string);
}

/** A running container has grown, has got other limits, or has ended. */
export function recordUse(state: ContainerdState, before: Container, after: Container, now: number): void {
  const record = recordOf(state, before);
  const sample = extended(sampleOf(after, now), after.state === 'RUNNING' ? {} : { end: after.reason });
  keep(state, before, { ...record, samples: [...record.samples, sample].slice(-MOST_SAMPLES) });
}

/** A container has answered a request. */
export function recordWork(state: ContainerdState, row: Container, costMs: number, now: number): void {
  const { id, samples, work, period, workMs } = recordOf(state, row);
  const current = Math.floor(now / WORK_PERIOD_MS);
  if (period === current) keep(state, row, { id, samples, work, period, workMs: workMs + costMs });
  else {
    const earlier = [...work, [period, workMs] as const].slice(-MOST_SAMPLES);
    keep(state, row, { id, samples, work: earlier, period: current, workMs: costMs });
  }
}
