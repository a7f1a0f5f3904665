/** Calls that a picture mentions in words, because their arrows would hide the way that requests take. */

import { roleOf } from './app-roles.ts';
import { callId } from './calls.ts';
import type { Known } from './known-calls.ts';
import { isDataRole } from './known-images.ts';

/**
 * The calls, as their `callId`s, with which a pod only waits at its start for another part of the app, as a worker waits
 * for the server's migrations. A wait for a database is drawn as a possible call.
 */
export function startOrderOf({ behind, calls }: Known): ReadonlySet<string> {
  const waits = calls.filter(
    ({ service, source }) => source.isAtStart && behind.get(service)?.some((one) => !isDataRole(roleOf(one))),
  );
  return new Set(waits.map(({ from, service }) => callId(from, service)));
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
