import { matches, parseSelector } from '../../../../model/api/selectors.ts';
import { fromRFC3339 } from '../../../api/time.ts';
import type { Run } from '../../laptop/program.ts';
import { toYaml } from '../encoding.ts';
import { fail } from '../failure.ts';
import { userPattern } from '../flags.ts';
import { type Helm, table } from '../helm.ts';
import { withGoNames } from '../metadata.ts';
import {
  decodeReleases,
  historyOf,
  NOT_FOUND,
  namedRelease,
  type Release,
  reachCluster,
  releaseSecrets,
  shownTime,
} from '../release.ts';
import { TIME_STRING } from '../time.ts';
import { fillTemplate } from './install.ts';
import { computedValues, fields, hooksText, releaseText } from './status.ts';

const STATES = ['deployed', 'failed', 'pending', 'superseded', 'uninstalled', 'uninstalling'];

const chartColumns = ({ chart: { metadata } }: Release) => ({
  chart: `${metadata.name}-${metadata.version}`,
  app_version: metadata.appVersion ?? '',
});

/** Source: pkg/action/list.go of Helm */
export function* list(helm: Helm): Run<void> {
  const { flags } = helm;
  const pattern = userPattern(flags.text('filter'));
  const parsed = parseSelector(flags.text('selector'));
  if ('error' in parsed) fail(parsed.error);
  yield* reachCluster(helm);
  const secrets = yield* releaseSecrets(helm, flags.isOn('all-namespaces') ? '' : yield* helm.client.namespace());
  const states = STATES.filter((state) => flags.isOn(state));
  const newest = new Map(
    secrets.map((secret) => [`${secret.metadata.namespace}/${secret.metadata.labels?.name}`, secret]),
  );
  const byDate = (release: Release): number => (flags.isOn('date') ? fromRFC3339(release.info.last_deployed) : 0);
  const releases = decodeReleases(states.join() === 'superseded' ? secrets : [...newest.values()])
    .filter(({ name, labels }) => pattern.test(name) && matches(parsed.selector, labels))
    .filter(({ info }) => states.length === 0 || states.includes(info.status.replace(/-.*/, '')))
    .sort(
      (a, b) =>
        (byDate(a) - byDate(b) || (a.name < b.name ? -1 : Number(a.name > b.name))) * (flags.isOn('reverse') ? -1 : 1),
    )
    .slice(flags.number('offset'))
    .slice(0, flags.number('max') || undefined);
  if (flags.isOn('short')) {
    const names = releases.map(({ name }) => name);
    helm.print(names, () => names.map((name) => `${name}\n`).join(''));
    return;
  }
  const rows = releases.map((release) => ({
    name: release.name,
    namespace: release.namespace,
    revision: String(release.version),
    updated: shownTime(release.info.last_deployed, flags.text('time-format') || TIME_STRING),
    status: release.info.status,
    ...chartColumns(release),
  }));
  const head = flags.isOn('no-headers')
    ? []
    : [['NAME', 'NAMESPACE', 'REVISION', 'UPDATED', 'STATUS', 'CHART', 'APP VERSION']];
  helm.print(rows, () => table([...head, ...rows.map(Object.values)]));
}

export function* history(helm: Helm): Run<void> {
  yield* reachCluster(helm);
  const all = yield* historyOf(helm, helm.args[0] as string);
  if (all.length === 0) fail(NOT_FOUND);
  const rows = all.slice(-(helm.flags.number('max') ?? 0)).map((release) => {
    const { version: revision, info } = release;
    return {
      revision,
      updated: info.last_deployed,
      status: info.status,
      ...chartColumns(release),
      description: info.description,
    };
  });
  const cells = rows.map((row) => Object.values({ ...row, updated: shownTime(row.updated) }).map(String));
  helm.print(rows, () => table([['REVISION', 'UPDATED', 'STATUS', 'CHART', 'APP VERSION', 'DESCRIPTION'], ...cells]));
}

/** `helm get all`, `hooks`, `manifest`, `metadata`, `notes` and `values`. */
export function* get(helm: Helm): Run<void> {
  const release = yield* namedRelease(helm);
  const { info, manifest = '' } = release;
  switch (helm.command) {
    case 'get values': {
      const [title, values] = helm.flags.isOn('all')
        ? ['COMPUTED', computedValues(release)]
        : ['USER-SUPPLIED', release.config ?? null];
      return helm.print(values, () => `${title} VALUES:\n${toYaml(values)}`);
    }
    case 'get manifest':
      return helm.out(`${manifest}\n`);
    case 'get hooks':
      return helm.out(hooksText(release));
    case 'get notes':
      return helm.out(info.notes ? `NOTES:\n${info.notes}\n` : '');
    case 'get metadata':
      return printMetadata(helm, release);
    default:
      return helm.out(
        helm.flags.has('template')
          ? fillTemplate(helm, '_', helm.flags.text('template'), { Release: withFieldsOfGo(release) })
          : releaseText(helm, release, { isWhole: true }),
      );
  }
}

const withFieldsOfGo = ({ name, namespace, version, info, chart, config, manifest }: Release): object => ({
  Name: name,
  Namespace: namespace,
  Version: BigInt(version),
  Config: config,
  Manifest: manifest,
  Info: {
    Status: info.status,
    Description: info.description,
    Notes: info.notes,
    LastDeployed: shownTime(info.last_deployed, TIME_STRING),
  },
  Chart: { Metadata: withGoNames(chart.metadata), Values: chart.values },
});

function printMetadata(helm: Helm, release: Release): void {
  const { name, namespace, version: revision, info, labels, apply_method: applyMethod } = release;
  const { name: chart, version, appVersion, annotations, dependencies } = release.chart.metadata;
  const deployedAt = shownTime(info.last_deployed, '2006-01-02T15:04:05Z07:00');
  const pairs = (map: object = {}): string =>
    Object.entries(map)
      .map((pair) => pair.join('='))
      .sort()
      .join();
  const data = {
    name,
    chart,
    version,
    appVersion,
    annotations,
    labels,
    dependencies,
    namespace,
    revision,
    status: info.status,
    deployedAt,
    applyMethod,
  };
  helm.print(data, () =>
    fields({
      NAME: name,
      CHART: chart,
      VERSION: version,
      APP_VERSION: appVersion,
      ANNOTATIONS: pairs(annotations),
      LABELS: pairs(labels),
      DEPENDENCIES: dependencies
        ?.map((one) => one.name)
        .sort()
        .join(),
      NAMESPACE: namespace,
      REVISION: revision,
      STATUS: info.status,
      DEPLOYED_AT: deployedAt,
      APPLY_METHOD: applyMethod === 'ssa' ? 'server-side apply' : 'client-side apply',
    }),
  );
}
