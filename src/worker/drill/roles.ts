/** What the workloads are to their app, as far as names and images say. A report lists what follows from this. */
import type { Container } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { anyWord, KEEPS_DATA, roleOf } from '../../model/app-roles.ts';
import { podTemplateOf } from '../../model/references.ts';

/** Besides the tools that have a role of their own. */
const SIDE_TOOL = anyWord('dashboard admin trivy clair clamav scanner');
const WORKER = anyWord('workers? jobservice jobs sidekiq celery beat cron scheduler consumer');

/** These work with a database, and are often named after it. */
const COMPANION = anyWord(
  'exporter metrics express commander ui admin proxy haproxy router operator controller client cli sentinel connect registry rest api backup migrat\\w*',
);

/** Without its registry and its tag. */
const repositoryOf = ({ image = '' }: Container): string => image.replace(/^[^/]*[.:][^/]*\/|[:@][^/]*$/g, '');
const imageNameOf = (container: Container): string => repositoryOf(container).replace(/.*\//, '');

/** The container that runs a database or a queue. The image decides, because `db-api` is none. */
export function databaseIn(workload: KubernetesObject): Container | undefined {
  const lastWord = workload.metadata.name.replace(/.*-/, '');
  if (COMPANION.test(lastWord)) return undefined;
  return podTemplateOf(workload)?.spec?.containers.find((container) => {
    const image = imageNameOf(container);
    const command = [container.command ?? [], container.args ?? []].flat().join(' ');
    return (
      KEEPS_DATA.test(image === 'server' ? repositoryOf(container) : image) &&
      ![image, container.name.replace(/.*-/, '')].some((name) => COMPANION.test(name)) &&
      !/\bsleep inf|^sleep |tail -f \/dev\/null/.test(command)
    );
  });
}

function isNamedLike(workload: KubernetesObject, words: RegExp): boolean {
  const [first] = podTemplateOf(workload)?.spec?.containers ?? [];
  // The first words of a name are often those of the whole app.
  const ending = workload.metadata.name.split('-').slice(-2).join('-');
  return [ending, first ? imageNameOf(first) : ''].some((name) => words.test(name));
}

export const looksLikeWorker = (workload: KubernetesObject): boolean =>
  databaseIn(workload) === undefined && isNamedLike(workload, WORKER);

/** A mail catcher, a log viewer, a dashboard, an admin UI or a scanner. */
export const looksLikeSideTool = (workload: KubernetesObject): boolean =>
  databaseIn(workload) === undefined &&
  !looksLikeWorker(workload) &&
  (/tool|telemetry|load/.test(roleOf(workload) ?? '') || isNamedLike(workload, SIDE_TOOL));
