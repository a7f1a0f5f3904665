/** What the workloads are to their app, as far as names and images say. A report lists what follows from this. */
import type { Container } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { anyWord, FACADE, HELPER, imageNameOf, KEEPS_DATA, roleOf } from '../../model/app-roles.ts';
import { podTemplateOf } from '../../model/references.ts';

/** Besides the tools that have a role of their own. */
const SIDE_TOOL = anyWord('dashboard admin trivy clair clamav scanner');
const WORKER = anyWord('workers? jobservice jobs sidekiq celery beat cron scheduler consumer');

/** Parts of a database's installation that keep none of its data. */
const DATALESS = anyWord(
  'exporter metrics express commander ui proxy haproxy router controller cli sentinel connect registry',
);

const isCompanion = (name: string): boolean => HELPER.test(name) || DATALESS.test(name) || FACADE.test(name);
const endOf = (name: string): string => name.replace(/.*(?=-)/, '');

/** The container that runs a database or a queue. The image decides, because `db-api` is none. */
export function databaseIn(workload: KubernetesObject): Container | undefined {
  // The StatefulSets `kafka-controller` and `cassandra-seed` do keep data.
  const name = workload.metadata.name.replace(workload.kind === 'StatefulSet' ? /-(controller|seed|worker)$/ : /$/, '');
  if (isCompanion(endOf(name))) return undefined;
  return podTemplateOf(workload)?.spec?.containers.find(({ name, image = '', command = [], args = [] }) => {
    const short = imageNameOf(image);
    return (
      KEEPS_DATA.test(short === 'server' ? image.replace(/^[^/]*[.:][^/]*\//, '') : short) &&
      ![short, endOf(name)].some(isCompanion) &&
      !/\bsleep inf|^sleep |tail -f \/dev\/null/.test([...command, ...args].join(' '))
    );
  });
}

function isNamedLike(workload: KubernetesObject, words: RegExp): boolean {
  const [first] = podTemplateOf(workload)?.spec?.containers ?? [];
  // The first words of a name are often those of the whole app.
  const ending = workload.metadata.name.split('-').slice(-2).join('-');
  return [ending, imageNameOf(first?.image)].some((name) => words.test(name));
}

export const looksLikeWorker = (workload: KubernetesObject): boolean =>
  databaseIn(workload) === undefined && isNamedLike(workload, WORKER);

/** A mail catcher, a log viewer, a dashboard, an admin UI or a scanner. */
export const looksLikeSideTool = (workload: KubernetesObject): boolean =>
  databaseIn(workload) === undefined &&
  !looksLikeWorker(workload) &&
  (/tool|telemetry|load/.test(roleOf(workload) ?? '') || isNamedLike(workload, SIDE_TOOL));
