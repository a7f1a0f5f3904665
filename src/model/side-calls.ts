/** Calls that a picture mentions in words, because their arrows would hide the way that requests take. */
import { PROXY, roleOf } from './app-roles.ts';
import { callId } from './calls.ts';
import type { Known } from './guessed-calls.ts';
import { keyIn, splitKey } from './keys.ts';

const LEAST_CALLING_BACK = 2;

/**
 * The calls, as their `callId`s, with which a pod only waits at its start for another part of the app, as a worker waits
 * for the server's migrations. Where nothing else shows whom a workload calls, or who calls the other, the wait counts as a call.
 */
export function startOrderOf({ behind, calls }: Known): ReadonlySet<string> {
  const lasting = calls.filter(({ source }) => !source.isAtStart);
  const waits = calls.filter(
    ({ from, service, source }) =>
      source.isAtStart &&
      (PROXY.test(from) || behind.get(service)?.some((one) => (roleOf(one) ?? 'front') === 'front')) &&
      lasting.some((one) => one.from === from) &&
      lasting.some((one) => one.service === service),
  );
  return new Set(waits.map(({ from, service }) => callId(from, service)));
}

/** A chart often gives all of its workloads the address of the proxy in front of them. These calls lead to one such Service. */
export function callsBackOf({ behind, calls }: Known): Known['calls'] {
  const keysBehind = (service: string): string[] => behind.get(service)?.map(keyIn) ?? [];
  for (const service of behind.keys()) {
    const proxy = keysBehind(service).find((key) => PROXY.test(key));
    if (proxy === undefined) continue;
    const served = calls.flatMap((one) => (one.from === proxy ? keysBehind(one.service) : []));
    const incoming = calls.filter(
      (one) =>
        one.service === service &&
        splitKey(one.from).namespace === splitKey(service).namespace &&
        one.source.in !== 'annotation',
    );
    const setting = incoming.find(({ from }) => served.includes(from))?.source.text;
    const back = incoming.filter(({ source }) => source.text === setting);
    if (back.length >= LEAST_CALLING_BACK) return back;
  }
  return [];
}

const LEAST_CHECKED = 4;

/** The calls of a status page, which asks most of the app whether it is well. */
export function healthChecksOf({ calls }: Known): Known['calls'] {
  const checks = calls.filter(({ source }) => /^[^=:]*health/i.test(source.text));
  return checks.filter(({ from }) => checks.filter((one) => one.from === from).length >= LEAST_CHECKED);
}

const MOST_CALLS_WITH_JOBS = 10;

/** The keys of the Jobs that only prepare what the other workloads of a busy app use, as a migration does. */
export function setupJobsOf({ behind, calls }: Known): ReadonlySet<string> {
  const ofJobs = calls.length > MOST_CALLS_WITH_JOBS ? calls.filter(({ from }) => from.startsWith('Job/')) : [];
  const used = new Set(calls.flatMap((call) => (ofJobs.includes(call) ? [] : (behind.get(call.service) ?? []))));
  const jobs = new Set(ofJobs.map(({ from }) => from));
  for (const { from, service } of ofJobs) if (behind.get(service)?.some((one) => !used.has(one))) jobs.delete(from);
  return jobs;
}
