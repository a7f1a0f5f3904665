/** Every view counts an app in the same way. Jobs and CronJobs are counted apart, because Jobs come and go, and the drill leaves both out. */

export interface WorkloadCount {
  readonly workloads: number;
  readonly jobs: number;
}

export const isJobKey = (key: string): boolean => /^(Cron)?Job\//.test(key);

export function countOf(keys: readonly string[]): WorkloadCount {
  const jobs = keys.filter(isJobKey).length;
  return { workloads: keys.length - jobs, jobs };
}
