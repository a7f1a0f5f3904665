/** The databases and queues that an app expects and does not deploy. */

import { listAt, valueAt } from '../../model/api/unvalidated.ts';
import { dataServerAt, type Software, serverOfChart } from '../../model/apps/known-images.ts';
import { isMissingStore, unsetServersOf } from '../../model/apps/missing-servers.ts';
import { isOperated, operatedAt } from '../../model/apps/operated.ts';
import type { ImportPlan, Repository } from '../../model/import/protocol.ts';
import { splitKey } from '../../model/objects/keys.ts';
import { resolved } from '../shared/repository-files.ts';
import { foundIn } from './app-calls.ts';
import type { App } from './needs.ts';
import { kindOf } from './stand-in-charts.ts';
import { fieldsOf } from './survey.ts';

export function expectedServers(app: App, { files }: Repository, sources: readonly string[]): ImportPlan['expected'] {
  const operated = app.objects.filter(isOperated);
  const all = foundIn(
    app,
    ({ store, workloads, calls }): (ImportPlan['expected'][number] & { software?: string })[] => [
      ...calls
        .filter((call) => isMissingStore(store, call) && !operatedAt(store, call.service, operated))
        .map((call) => ({ name: splitKey(call.service).name, software: dataServerAt(call) })),
      ...workloads
        .flatMap((one) => unsetServersOf(store, one))
        .map(({ name, source }) => ({ name, software: name, variable: source.text })),
    ],
  );
  const switches = sources.flatMap((path) => switchesOf(files, path));
  return [...new Map(all.map((one) => [one.name, one])).values()].map(({ software = '', ...one }) => ({
    ...one,
    enabledBy: switches.find(({ chart }) => provides(chart, serverOfChart(software)))?.value,
  }));
}

/** The dependencies that a chart turns off by default, each with the value that turns it on. */
function switchesOf(files: Repository['files'], folder: string): { chart: string; value: string }[] {
  const values = fieldsOf(files[resolved(folder, 'values.yaml')]);
  return ['Chart.yaml', 'requirements.yaml']
    .flatMap((name) => listAt(fieldsOf(files[resolved(folder, name)]), 'dependencies'))
    .flatMap(({ name, condition = '' }) => {
      const value = String(condition)
        .split(/, */)
        .find((path) => valueAt(values, ...path.split('.')) === false);
      return value ? { chart: String(name), value } : [];
    });
}

/** Servers with one port speak one protocol, as MySQL and MariaDB do. */
const provides = (chart: string, server: Software | undefined): boolean =>
  server?.port !== undefined && server.port === serverOfChart(kindOf(chart))?.port;
