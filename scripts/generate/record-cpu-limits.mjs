/**
 * Records how a real process fares under CPU limits, for src/engine/testing/load-arithmetic.test.ts. One thread serves
 * requests in the order of arrival, in a cgroup of its own below this process's. It needs root and cgroup v1.
 */
import { mkdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';

const SECONDS = 20;
const CASES = [
  { limitMillis: 200, cpuMs: 50, everyMs: 1030 },
  { limitMillis: 100, cpuMs: 35, everyMs: 730 },
  { limitMillis: 500, cpuMs: 120, everyMs: 1030 },
  { limitMillis: 200, cpuMs: 15, everyMs: 50 },
];

const own = `/sys/fs/cgroup/cpu${/^\d+:cpu(?:,cpuacct)?:(.*)$/m.exec(readFileSync('/proc/self/cgroup', 'utf8'))[1]}`;
const group = `${own}/orrery-${process.pid}`;
const usedMs = () => Object.values(process.cpuUsage()).reduce((sum, micros) => sum + micros / 1000, 0);
const sleep = (ms) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
const counter = (name) => Number(new RegExp(`${name} (\\d+)`).exec(readFileSync(`${group}/cpu.stat`, 'utf8'))[1]);

function record({ limitMillis, cpuMs, everyMs }) {
  writeFileSync(`${group}/cpu.cfs_quota_us`, String(limitMillis * 100));
  const began = performance.now();
  const periods = counter('nr_throttled');
  const nanos = counter('throttled_time');
  const requests = Math.floor((SECONDS * 1000) / everyMs);
  let tookMs = 0;
  for (let n = 1; n <= requests; n++) {
    const arrival = began + n * everyMs;
    if (arrival > performance.now()) sleep(arrival - performance.now());
    for (const until = usedMs() + cpuMs; usedMs() < until; );
    tookMs += performance.now() - arrival;
  }
  return {
    limitMillis,
    cpuMs,
    everyMs,
    requests,
    meanMs: Math.round(tookMs / requests),
    throttledPeriods: counter('nr_throttled') - periods,
    throttledMs: Math.round((counter('throttled_time') - nanos) / 1e6),
  };
}

mkdirSync(group);
try {
  // Only the limit is to hold it up, and not the machine's other work.
  writeFileSync(`${group}/cpu.shares`, '65536');
  writeFileSync(`${group}/cgroup.procs`, String(process.pid));
  const file = new URL('../../src/engine/testdata/cpu-limits.json', import.meta.url);
  writeFileSync(file, `${JSON.stringify(CASES.map(record), null, 2)}\n`);
} finally {
  writeFileSync(`${own}/cgroup.procs`, String(process.pid));
  rmdirSync(group);
}
