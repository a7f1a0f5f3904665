/** Renders the chosen charts, each with its release, its namespace and its values files. */

import type { KubernetesObject } from '../../model/api/object.ts';
import { RELEASE_NAME } from '../../model/import/protocol.ts';
import { distinct } from '../../model/lists.ts';
import { isAssumed } from '../../model/objects/assumed.ts';
import { keyIn, keyOf } from '../../model/objects/keys.ts';
import type { Act } from '../../model/protocol/act.ts';
import { annotating } from '../../model/protocol/annotating.ts';
import { workDone } from '../../model/work.ts';
import { CHART_POLICIES, CHART_VALUES } from '../shared/chart-values.ts';
import { CHART_LIMIT, type ReplicaLimit } from '../shared/replica-limits.ts';
import { baseNameOf, resolved } from '../shared/repository-files.ts';
import { type Build, type Entry, labelOf } from './build.ts';
import { renderWithAny } from './chart.ts';
import type { ChartOptions } from './chart-options.ts';
import type { Target } from './declared.ts';
import { type DeclaredCandidate, settingsOf } from './groups.ts';
import { withoutTestHooks } from './manifests.ts';
import { isLasting, placed, repeatedIn } from './source-objects.ts';
import type { Built } from './steps.ts';
import { fieldsOf } from './survey.ts';

/** Once its charts have taken so much work, an import no longer tries their values out. */
const MOST_WORK_FOR_OPTIONS = 3_000_000;

interface Releases {
  readonly rendered: readonly Built[];
  readonly values: readonly string[];
  /** Empty unless there is exactly one release. */
  readonly releaseName: string;
  /** The routes that a value would turn on. */
  readonly optionalRoutes: readonly KubernetesObject[];
}

export function releasesOf(
  build: Build,
  chosen: readonly DeclaredCandidate[],
  standIns: readonly DeclaredCandidate[],
  namespace: string,
): Releases {
  const { repository, choice, served, omissions } = build;
  const { set = [] } = choice;
  const candidates = chosen.map(({ candidate }) => candidate);
  const offered = candidates.flatMap((one) => one.values ?? []);
  const named = offered.filter((path) => repository.named?.includes(path));
  const declaredIn = ({ valuesFiles = [] }: Target): string[] =>
    valuesFiles.filter(
      (path) =>
        Object.hasOwn(repository.files, path) && !candidates.some((one) => path === resolved(one.path, 'values.yaml')),
    );
  const declared = chosen.flatMap((one) => one.targets).flatMap(declaredIn);
  const values = [...(choice.values ?? distinct([...declared, ...named]))];
  const optionalRoutes: KubernetesObject[] = [];
  const charts = chosen.filter(({ candidate }) => candidate.kind === 'chart');
  const only = charts.length === 1 && (charts[0]?.targets.length ?? 0) <= 1 ? charts[0]?.candidate : undefined;
  let releaseName = '';
  const until = workDone() + MOST_WORK_FOR_OPTIONS;
  const rendered = [...standIns, ...chosen]
    .filter(({ candidate }) => candidate.kind === 'chart')
    .flatMap(({ candidate, targets }) =>
      (targets.length > 0 ? targets : [{}]).map((target: Target): Built => {
        const { path } = candidate;
        const own = target.release ?? fieldsOf(repository.files[resolved(path, 'Chart.yaml')]).name;
        const usual = labelOf(String(own ?? baseNameOf(path).replace(/(-v?\d.*)?\.t(ar\.)?gz$/i, '')));
        const name = candidate === only && RELEASE_NAME.test(choice.release ?? '') ? String(choice.release) : usual;
        if (candidate === only) releaseName = name;
        const isFor = (file: string): boolean =>
          declared.includes(file)
            ? declaredIn(target).includes(file)
            : candidate.values?.includes(file) || !offered.includes(file);
        const place = choice.namespace || (target.namespace ?? namespace);
        const release = {
          path,
          name,
          set,
          namespace: place,
          values: values.filter(isFor),
          declared: settingsOf(target.values),
        };
        const spare = choice.values === undefined && release.values.length === 0 ? candidate.values : [];
        const { objects, words, added, limits, options } = renderWithAny(build, release, spare);
        values.push(...added);
        const entries = placed(objects, served, place).map((object) => ({ object, path }));
        omissions.push(...repeatedIn(entries));
        const { routes, workloads } = options(until);
        optionalRoutes.push(...placed(routes, served, place));
        const lastActs = [...noting(workloads, place), ...notingLimits(limits, entries)];
        return {
          candidate,
          entries: withoutTestHooks(build, entries),
          words,
          release: { name, namespace: place },
          lastActs,
        };
      }),
    );
  return { rendered, values, releaseName, optionalRoutes };
}

/** The values of a stand-in say nothing about those of the real chart. */
const noting = (workloads: ChartOptions['workloads'], usual: string): Act[] =>
  workloads
    .filter(({ workload }) => !isAssumed(workload))
    .map(({ workload: { kind, metadata }, values, policies }) =>
      annotating(keyOf(kind, metadata.namespace || usual, metadata.name), {
        [CHART_VALUES]: Object.entries(values)
          .map((pair) => pair.join('='))
          .join(),
        ...(policies && {
          [CHART_POLICIES]: JSON.stringify(policies.map((one) => ({ ...one, metadata: { name: one.metadata.name } }))),
        }),
      }),
    );

const notingLimits = (limits: readonly ReplicaLimit[], entries: readonly Entry[]): Act[] =>
  [...new Map(limits)]
    .filter(([key]) => entries.some(({ object }) => keyIn(object) === key && isLasting(object) && !isAssumed(object)))
    .map(([key, message]) => annotating(key, { [CHART_LIMIT]: message }));
