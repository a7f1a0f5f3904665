/** Names say nothing about a workload, so no result may depend on them. */

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { run as drill } from '../../server/commands/drill.ts';
import { run as render } from '../../server/commands/render.ts';
import { folderWith, printedBy } from '../../server/commands/test-command.ts';
import { app, GRACEFUL, redis } from './test-apps.ts';

type Names = readonly [site: string, side: string, backEnd: string, store: string, idle: string];

function appCalled([site, side, backEnd, store, idle]: Names): string {
  const env = [{ name: 'STORE_URL', value: `redis://${store}` }];
  return [
    app(site, { replicas: 2, calls: backEnd, container: GRACEFUL, service: { type: 'LoadBalancer' } }),
    app(side, { service: { type: 'NodePort' } }),
    app(backEnd, { container: { env } }),
    redis(store),
    app(idle),
  ].join('');
}

/** The results of the drill and the arrows of the diagram, sorted, with each name replaced by its position. */
async function resultsFor(names: Names): Promise<string[]> {
  const path = folderWith({ 'k8s/app.yaml': appCalled(names) });
  const files = [path('k8s')];
  const { code, out } = await printedBy(() =>
    drill({ files, only: 'drain,rollout', workers: 2, format: 'json', 'max-lost': 0, 'no-remedies': true }),
  );
  await printedBy(() => render({ files, view: 'diagram', out: path('app.mmd') }));
  const report: Record<string, Record<string, unknown>[]> = JSON.parse(out);
  const linesOf = (list: string, ...fields: string[]): string[] =>
    (report[list] ?? []).flatMap((item) => {
      const id = item.target ?? item.topic ?? item.weakness ?? item.id ?? item.workload;
      return fields.flatMap((field) => [item[field]].flat().map((value) => `${id} ${field} ${JSON.stringify(value)}`));
    });
  const lines = [
    `exit ${code}`,
    ...linesOf('verdict', 'tone'),
    ...linesOf('findings', 'workloads'),
    ...linesOf('questions', 'about'),
    ...linesOf('roles', 'role'),
    ...linesOf('failures', 'lostRequests', 'outageSeconds', 'finished', 'down', 'dataLost'),
    ...(readFileSync(path('app.mmd'), 'utf8').match(/\w+ [-=.]+> \w+/g) ?? []),
  ];
  const name = new RegExp(`(?<=default/|workload_)(${names.join('|')})\\b`, 'g');
  return lines.map((line) => line.replace(name, (found) => `#${names.indexOf(found)}`)).sort();
}

it('renaming an app changes no verdict, number, arrow or exit code', async () => {
  const plain = await resultsFor(['ash', 'birch', 'cedar', 'elm', 'fir']);
  expect(plain).toEqual(expect.arrayContaining(['exit 1', 'workload_#2 --> workload_#3']));
  expect(await resultsFor(['db', 'grafana', 'jobs', 'metrics', 'web'])).toEqual(plain);
  // kubectl evicts pods in the order of their names, so another order changes which image a drain pulls first.
  const withoutTimesOfDrains = (lines: readonly string[]): string[] =>
    lines.map((line) => (line.startsWith('kind-') ? line.replace(/(?<=[ :])[1-9]\d*/, 'some') : line));
  const reordered = await resultsFor(['postgres', 'operator', 'jobs', 'admin', 'frontend']);
  expect(withoutTimesOfDrains(reordered)).toEqual(withoutTimesOfDrains(plain));
});
