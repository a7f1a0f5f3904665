/** Names say nothing about a workload, so no result may depend on them. */

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { run as drill } from '../../server/commands/drill.ts';
import { run as render } from '../../server/commands/render.ts';
import { folderWith, printedBy } from '../../server/commands/test-command.ts';
import { app, GRACEFUL, redis } from './test-apps.ts';

type Files = Record<string, string>;
type Names = readonly [site: string, side: string, backEnd: string, store: string, idle: string];

function appCalled([site, side, backEnd, store, idle]: Names): string[] {
  const env = [{ name: `${store.toUpperCase()}_URL`, value: `redis://${store}` }];
  return [
    app(site, { replicas: 2, calls: backEnd, container: GRACEFUL, service: { type: 'LoadBalancer' } }),
    app(side, { service: { type: 'NodePort' } }),
    app(backEnd, { container: { env } }),
    redis(store),
    app(idle, { replicas: 3 }),
  ];
}

/** The results of the drill and the arrows of the diagram, sorted, with each name replaced by its position. */
async function resultsFor(names: Names, filesOf: (names: Names) => Files): Promise<string[]> {
  const path = folderWith(filesOf(names));
  const files = [path('k8s')];
  const { code, out } = await printedBy(() => drill({ files, rate: 8, workers: 2, format: 'json', 'max-lost': 0 }));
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
    ...linesOf('findings', 'workloads', 'measure'),
    ...linesOf('questions', 'about'),
    ...linesOf('roles', 'role'),
    ...linesOf('failures', 'lostRequests', 'outageSeconds', 'finished', 'down', 'dataLost'),
    ...(readFileSync(path('app.mmd'), 'utf8').match(/\w+ [-=.]+> \w+/g) ?? []),
  ];
  const name = new RegExp(`(?<=default/|workload_)(${names.join('|')})\\b`, 'g');
  return lines.map((line) => line.replace(name, (found) => `#${names.indexOf(found)}`)).sort();
}

const inOneFile = (names: Names): Files => ({ 'k8s/app.yaml': appCalled(names).join('') });
const inOwnFiles = (names: Names): Files =>
  Object.fromEntries(appCalled(names).map((text, i) => [`k8s/${names[i]}.yaml`, text]));

it.each([
  ['one file', inOneFile],
  ['files that are renamed too', inOwnFiles],
])('renaming an app in %s changes no verdict, number, arrow or exit code', { timeout: 240_000 }, async (_, filesOf) => {
  const plain = await resultsFor(['ash', 'birch', 'cedar', 'elm', 'fir'], filesOf);
  expect(plain).toEqual(expect.arrayContaining(['exit 1', 'workload_#2 --> workload_#3']));
  expect(await resultsFor(['postgres', 'operator', 'jobs', 'metrics', 'frontend'], filesOf)).toEqual(plain);
});
