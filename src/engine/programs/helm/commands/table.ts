import { Struct } from '../../go-template/values.ts';
import type { Run } from '../../laptop/program.ts';
import { buildInfo } from '../built-in-objects.ts';
import { fail } from '../failure.ts';
import type { Helm } from '../helm.ts';
import { cachePath, configPath, OFFLINE_HINT } from '../repositories.ts';
import { listDependencies, updateDependencies } from './dependency.ts';
import { create, packageCharts, pull, show } from './files.ts';
import { fillTemplate, install } from './install.ts';
import { lint } from './lint.ts';
import { get, history, list } from './list.ts';
import {
  addRepository,
  indexFolder,
  listRepositories,
  removeRepositories,
  searchRepositories,
  updateRepositories,
} from './repo.ts';
import { status, test } from './status.ts';
import { template } from './template.ts';
import { uninstall } from './uninstall.ts';
import { rollback, upgrade } from './upgrade.ts';

/** Its arguments, what it does, its flags (see flags.ts), and its code. Without code it only has other commands under it. */
export type Command = readonly [usage: string, about: string, flags?: string, run?: (helm: Helm) => Run<void> | void];

const notModelled = (why: string): Command => ['[ARGUMENTS...]', 'not part of this model', '', () => fail(why)];

export const COMMANDS: Readonly<Record<string, Command>> = {
  '': ['', 'Helm installs charts: templates of Kubernetes objects, filled in with values.'],
  completion: ['[SHELL]', 'prints nothing, because Tab needs no script here', '', () => undefined],
  create: ['NAME', 'writes a new chart to start from', '', create],
  dependency: ['', "lists and fetches a chart's subcharts"],
  'dependency build': [
    '[CHART]',
    'fills charts/ with the versions in Chart.lock',
    '@login plain-http skip-refresh verify',
    (helm) => updateDependencies(helm, helm.args[0] ?? '.', true),
  ],
  'dependency list': [
    '[CHART]',
    'lists the dependencies, and whether charts/ has them',
    'max-col-width:i=80',
    listDependencies,
  ],
  'dependency update': [
    '[CHART]',
    'fills charts/ with what Chart.yaml asks for',
    '@login plain-http skip-refresh verify',
    (helm) => updateDependencies(helm, helm.args[0] ?? '.'),
  ],
  env: ['[NAME]', 'prints the settings that Helm uses', '', env],
  get: ['', 'prints what is stored about a release'],
  'get all': ['RELEASE_NAME', 'prints everything about a release', 'revision:i template:s', get],
  'get hooks': ['RELEASE_NAME', "prints a release's hooks", 'revision:i', get],
  'get manifest': ['RELEASE_NAME', "prints a release's objects", 'revision:i', get],
  'get metadata': ['RELEASE_NAME', "prints a release's chart, revision and status", '@output revision:i', get],
  'get notes': ['RELEASE_NAME', "prints a release's notes", 'revision:i', get],
  'get values': ['RELEASE_NAME', 'prints the values that a release was given', '@output all/a revision:i', get],
  history: ['RELEASE_NAME', "lists a release's revisions", '@output max:i=256', history],
  install: ['[NAME] CHART', "creates a chart's objects as a new release", '@new @output hide-secret', install],
  lint: ['[PATH...]', 'looks for mistakes in a chart', '@values kube-version:s quiet strict with-subcharts', lint],
  list: [
    '',
    'lists the releases of a namespace',
    '@output all-namespaces/A date/d deployed failed filter/f:s max/m:i=256 no-headers offset:i pending reverse/r selector/l:s short/q superseded time-format:s uninstalled uninstalling',
    list,
  ],
  package: [
    '[CHART_PATH...]',
    'packs a chart into a .tgz file',
    '@login app-version:s dependency-update/u destination/d:s=. key:s passphrase-file:s plain-http sign version:s',
    packageCharts,
  ],
  plugin: notModelled('plugins are not part of this model.'),
  pull: ['CHART...', 'downloads a chart', '@chart destination/d:s=. prov untar untardir:s=.', pull],
  push: notModelled('OCI registries are not part of this model.'),
  registry: notModelled(
    'OCI registries are not part of this model. Pull the chart on your own computer, and drop its .tgz file on this page.',
  ),
  repo: ['', 'adds, lists, updates and removes chart repositories'],
  'repo add': [
    'NAME URL',
    'adds a repository, and fetches its index',
    '@login allow-deprecated-repos force-update pass-credentials password-stdin timeout:d',
    addRepository,
  ],
  'repo index': ['DIR', 'writes an index of the charts in a folder', 'url:s', indexFolder],
  'repo list': ['', 'lists the repositories', '@output no-headers', listRepositories],
  'repo remove': ['REPO...', 'removes repositories', '', removeRepositories],
  'repo update': ['[REPO...]', 'fetches the indexes again', 'timeout:d', updateRepositories],
  rollback: ['RELEASE [REVISION]', 'makes a new revision from an earlier one', '@apply @change', rollback],
  search: ['', 'searches for charts'],
  'search hub': notModelled(
    `Artifact Hub is not part of this model. Search at https://artifacthub.io, then use helm repo add and helm search repo.\n${OFFLINE_HINT}`,
  ),
  'search repo': [
    '[KEYWORD...]',
    'searches the repositories that you have added',
    '@output devel fail-on-no-result max-col-width:i=50 regexp/r version:s versions/l',
    searchRepositories,
  ],
  show: ['', 'prints parts of a chart'],
  'show all': ['CHART', "prints a chart's definition, values, README and CRDs", '@chart', show],
  'show chart': ['CHART', 'prints Chart.yaml', '@chart', show],
  'show crds': ['CHART', 'prints the files in crds/', '@chart', show],
  'show readme': ['CHART', 'prints the README', '@chart', show],
  'show values': ['CHART', 'prints values.yaml', '@chart jsonpath:s', show],
  status: ['RELEASE_NAME', 'prints the status of a release and its objects', '@output revision:i', status],
  template: [
    '[NAME] CHART',
    "prints a chart's objects without installing them",
    '@new api-versions/a:l include-crds is-upgrade kube-version:s output-dir:s release-name show-only/s:l skip-tests validate',
    template,
  ],
  test: ['RELEASE', "runs a release's test hooks", 'filter:l logs timeout:d=5m', test],
  uninstall: [
    'RELEASE_NAME...',
    'deletes a release and its objects',
    '@wait cascade:s=background description:s dry-run ignore-not-found keep-history',
    uninstall,
  ],
  upgrade: [
    'RELEASE CHART',
    'makes a new revision with another chart or other values',
    '@release @change @output hide-secret install/i reset-then-reuse-values reset-values reuse-values',
    upgrade,
  ],
  verify: notModelled('signatures are not part of this model.'),
  version: ['', 'prints the version of Helm that is modelled', 'short template:s', version],
};

/** By the words before them. */
export const ALIASES: Readonly<Record<string, string>> = {
  del: 'uninstall',
  delete: 'uninstall',
  un: 'uninstall',
  ls: 'list',
  hist: 'history',
  fetch: 'pull',
  inspect: 'show',
  dep: 'dependency',
  dependencies: 'dependency',
  'dependency up': 'dependency update',
  'dependency ls': 'dependency list',
  'repo ls': 'repo list',
  'repo rm': 'repo remove',
  'repo up': 'repo update',
};

function version(helm: Helm): void {
  const build = buildInfo(helm.invocation.version);
  const text = `version.BuildInfo{${Object.entries(build)
    .map(([name, value]) => `${name}:"${value}"`)
    .join(', ')}}`;
  if (helm.flags.has('template'))
    helm.out(fillTemplate(helm, '_', helm.flags.text('template'), new Struct('version.BuildInfo', { fields: build })));
  else helm.out(`${helm.flags.isOn('short') ? build.Version : text}\n`);
}

function* env(helm: Helm): Run<void> {
  const settings: Readonly<Record<string, string>> = {
    HELM_BIN: 'helm',
    HELM_MAX_HISTORY: '10',
    HELM_NAMESPACE: yield* helm.client.namespace(),
    HELM_REPOSITORY_CACHE: cachePath(helm),
    HELM_REPOSITORY_CONFIG: configPath(helm),
  };
  const [name] = helm.args;
  const all = Object.entries(settings).filter(([key]) => key === (name ?? key));
  helm.out(name === undefined ? all.map(([key, value]) => `${key}="${value}"\n`).join('') : `${all[0]?.[1] ?? ''}\n`);
}
