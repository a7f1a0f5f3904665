/** Measures `kube-orrery render` as its users run it: the whole process, from Node's start on. */
import { execFileSync } from 'node:child_process';
import { manifestsOf } from '../../src/testing/scenes/clusters.ts';

const REPORT = `process.on('exit', () => console.log(JSON.stringify(process.resourceUsage())))`;

/** The CPU time and the peak memory of a command that gets this text as its standard input. */
export function commandCost(args: readonly string[], input: string): { seconds: number; megabytes: number } {
  execFileSync(process.execPath, ['scripts/build/build-library.mjs', '--no-types']);
  const command = ['--import', `data:text/javascript,${REPORT}`, 'bin/kube-orrery.mjs', ...args];
  const lines = execFileSync(process.execPath, command, { input, encoding: 'utf8' }).trim().split('\n');
  const { userCPUTime, systemCPUTime, maxRSS }: NodeJS.ResourceUsage = JSON.parse(lines.at(-1) ?? '');
  return { seconds: (userCPUTime + systemCPUTime) / 1e6, megabytes: maxRSS / 1024 };
}

export const commandSeconds = (args: readonly string[], objects: readonly object[]): number =>
  commandCost(args, objects.map((object) => JSON.stringify(object)).join('\n---\n')).seconds;

/** For so many Deployments, each with two replicas and a Service. */
export const renderSeconds = (workloads: number): number =>
  commandSeconds(
    ['render', '-', '--out', 'node_modules/.cache/bench-render.svg'],
    Array.from({ length: workloads }, (_, i) => manifestsOf({ name: `app-${i}`, replicas: 2 })).flat(),
  );
