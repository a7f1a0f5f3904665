/** The databases and queues that an app expects and does not deploy. */
import { listAt, valueAt } from '../../model/dump/dumped.ts';
import type { ImportPlan, Repository } from '../../model/import.ts';
import { splitKey } from '../../model/keys.ts';
import { isMissingStore, unsetServersOf } from '../../model/missing-servers.ts';
import { isOperated, operatedAt } from '../../model/operated.ts';
import { resolved } from '../../model/repository-files.ts';
import { foundIn } from './app-calls.ts';
import type { App } from './needs.ts';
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
  const switches = all.length === 0 ? [] : sources.flatMap((path) => switchesOf(files, path));
  return [...new Map(all.map((one) => [one.name, one])).values()].map((one) => ({
    ...one,
    enabledBy: switches.find(({ chart }) => provides(chart, one.name))?.value,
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

const ALIKE = [/postgres|^(db|database)$/, /mysql|mariadb|^(db|database)$/, /redis|valkey/, /rabbit|amqp/, /mongo/];

const provides = (chart: string, server: string): boolean =>
  server.includes(chart) || ALIKE.some((kind) => kind.test(chart) && kind.test(server));
