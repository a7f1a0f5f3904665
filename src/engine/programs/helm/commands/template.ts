import type { Run } from '../../laptop/program.ts';
import { crdsOf } from '../chart.ts';
import { fail, HelmError, reasonOf } from '../failure.ts';
import type { Helm } from '../helm.ts';
import { sortManifests, withSource } from '../manifests.ts';
import { globMatcher } from '../paths.ts';
import { capabilitiesOf, dryRunOf, render, userValues } from '../prepare.ts';
import { reachCluster } from '../release.ts';
import { build } from '../resources.ts';
import { resolveSubcharts } from '../values.ts';
import { checkName, installableChart, nameAndChart } from './install.ts';

type Document = readonly [path: string, text: string];

/** Source: pkg/cmd/template.go of Helm */
export function* template(helm: Helm): Run<void> {
  const { flags } = helm;
  const asksServer = dryRunOf(helm, 'client') === 'server';
  const [name, reference] = nameAndChart(helm, 'release-name');
  const loaded = yield* installableChart(helm, reference);
  const values = yield* userValues(helm);
  checkName(name);
  const chart = resolveSubcharts(loaded, values);
  const capabilities = yield* capabilitiesOf(helm, asksServer ? yield* reachCluster(helm) : undefined);
  const facts = { name, namespace: yield* helm.client.namespace(), revision: 1, isUpgrade: flags.isOn('is-upgrade') };
  let files: ReadonlyMap<string, string> = new Map();
  let sorted: ReturnType<typeof sortManifests>;
  try {
    ({ files } = yield* render(helm, chart, values, facts, capabilities, asksServer));
    sorted = sortManifests(files);
  } catch (error) {
    if (error instanceof HelmError && error.message.startsWith("values don't meet")) throw error;
    if (!flags.isOn('debug')) fail(`${reasonOf(error)}\n\nUse --debug flag to render out invalid YAML`);
    for (const [path, text] of files) if (text.trim() !== '') helm.out(withSource(path, text));
    throw error;
  }
  const objects = sorted.manifests.map(({ path, text }): Document => [path, text]);
  if (asksServer) yield* build(helm, joined(objects));
  const plain = [...(flags.isOn('include-crds') ? crdsOf(chart) : []), ...objects];
  const hooks = sorted.hooks
    .filter(({ events }) => !flags.isOn('no-hooks') && !(flags.isOn('skip-tests') && events.includes('test')))
    .map(({ path, manifest }): Document => [path, manifest]);
  if (flags.has('output-dir'))
    writeAll(helm, [flags.text('output-dir'), ...(flags.isOn('release-name') ? [name] : [])].join('/'), [
      ...plain,
      ...hooks,
    ]);
  else if (flags.has('show-only'))
    helm.out(joined(flags.texts('show-only').flatMap((pattern) => matching(pattern, [...plain, ...hooks]))));
  else helm.out(`${joined(plain).trim()}\n${joined(hooks)}`);
}

const joined = (documents: readonly Document[]): string =>
  documents.map((document) => withSource(...document)).join('');

function matching(pattern: string, documents: readonly Document[]): Document[] {
  const matches = globMatcher(pattern);
  const found = documents.filter(([path]) => matches(path.slice(path.indexOf('/') + 1)));
  return found.length > 0
    ? found.map(([path, text]) => [path, text.trimEnd()])
    : fail(`could not find template ${pattern} in chart`);
}

function writeAll(helm: Helm, folder: string, documents: readonly Document[]): void {
  for (const path of new Set(documents.map(([one]) => one)))
    helm.write(`${folder}/${path}`, joined(documents.filter(([one]) => one === path)));
  helm.out(`${documents.map(([path]) => `wrote ${folder}/${path}\n`).join('')}\n`);
}
