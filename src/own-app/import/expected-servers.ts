/** The databases and queues that an app expects and does not deploy. */

import { roleOf } from '../../model/apps/app-roles.ts';
import { serverOfChart } from '../../model/apps/known-images.ts';
import { isMissingStore, unsetServersOf } from '../../model/apps/missing-servers.ts';
import { isOperated, operatedAt } from '../../model/apps/operated.ts';
import { listAt, valueAt } from '../../model/dump/dumped.ts';
import type { ImportPlan, Repository } from '../../model/import/protocol.ts';
import { resolved } from '../../model/import/repository-files.ts';
import { splitKey } from '../../model/objects/keys.ts';
import { foundIn } from './app-calls.ts';
import type { App } from './needs.ts';
import { isServer } from './stand-in-charts.ts';
import { fieldsOf } from './survey.ts';

export function expectedServers(app: App, { files }: Repository, sources: readonly string[]): ImportPlan['expected'] {
  const operated = app.objects.filter(isOperated);
  const all = foundIn(app, ({ store, workloads, calls }): ImportPlan['expected'][number][] => [
    ...calls
      .filter((call) => isMissingStore(store, call) && !operatedAt(store, call.service, operated))
      .map(({ service }) => ({ name: splitKey(service).name })),
    ...workloads
      .flatMap((one) => unsetServersOf(store, one))
      .map(({ name, source }) => ({ name, variable: source.text })),
  ]);
  const switches = sources.flatMap((path) => switchesOf(files, path));
  const named = [...new Map(all.map((one) => [one.name, one])).values()].map((one) => ({
    ...one,
    enabledBy: switches.find(({ chart }) => provides(chart, one.name))?.value,
  }));
  // An app without a database by default most likely needs those that its chart brings.
  const isSwitched = (name: string): boolean => switches.some(({ chart }) => name.includes(chart));
  const hasStore =
    operated.length +
      foundIn(app, ({ workloads }) =>
        workloads.filter((one) => roleOf(one) === 'store' && !isSwitched(one.metadata.name)),
      ).length >
    0;
  const off = switches.filter(
    ({ chart, value }) =>
      isServer(chart) &&
      !app.objects.some(({ kind, metadata }) => kind === 'Service' && provides(chart, String(metadata.name))) &&
      !named.some(({ enabledBy }) => enabledBy === value),
  );
  return [
    ...named,
    ...(hasStore || app.objects.length === 0 ? [] : off).map(({ chart, value }) => ({
      name: chart,
      enabledBy: value,
      isOff: true,
    })),
  ];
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
const provides = (chart: string, server: string): boolean =>
  server.includes(chart) ||
  (serverOfChart(chart) !== undefined &&
    server.split('-').some((word) => serverOfChart(word)?.port === serverOfChart(chart)?.port));
