import type { KubernetesObject } from '../../../model/api/object.ts';
import { isInRange } from '../../../model/helm/version-ranges.ts';
import { type Dict, isDict, withInts } from '../go-template/values.ts';
import { collectionOf, groupVersion, resourceOf, resources } from '../kubectl/discovery.ts';
import type { Run } from '../laptop/program.ts';
import type { Files } from './archive.ts';
import { assumedCapabilities, type Capabilities } from './built-in-objects.ts';
import { type Chart, mergeMaps, readValues } from './chart.ts';
import { doing, fail, HelmError } from './failure.ts';
import { readJson } from './functions/formats.ts';
import type { Helm } from './helm.ts';
import { type ReleaseFacts, renderChart } from './render.ts';
import { fetchText } from './repositories.ts';
import { liveObject } from './resources.ts';
import { schemaProblems } from './schema.ts';
import { setValues, typedValue } from './set-values.ts';
import { coalesceValues } from './values.ts';

/** The values of `-f` and the `--set` family, in Helm's order of precedence. Source: pkg/cli/values/options.go of Helm */
export function* userValues(helm: Helm): Run<Dict> {
  const { flags } = helm;
  const read = (name: string): string =>
    (name === '-' ? helm.invocation.input : helm.disk.readFile(helm.path(name))) ??
    fail(`open ${name}: no such file or directory`);
  let values: Dict = {};
  for (const name of flags.list('values')) {
    const text = /^https?:\/\//.test(name) ? yield* fetchText(helm, name) : read(name);
    values = mergeMaps(
      values,
      doing(`failed to parse ${name}`, () => readValues(text)),
    );
  }
  for (const text of flags.texts('set-json'))
    doing(`failed parsing --set-json data ${text}`, () => {
      const whole = text.trimStart().startsWith('{') && readJson(text);
      if (isDict(whole)) values = mergeMaps(values, whole);
      else setValues(values, text, 'json');
    });
  const readers = { set: typedValue, 'set-string': String, 'set-file': read, 'set-literal': 'literal' } as const;
  for (const [flag, reader] of Object.entries(readers))
    for (const text of flags.texts(flag)) doing(`failed parsing --${flag} data`, () => setValues(values, text, reader));
  return values;
}

export type DryRun = 'none' | 'client' | 'server';

export function dryRunOf(helm: Helm, usual: DryRun = 'none'): DryRun {
  const text = helm.flags.isOn('validate') ? 'server' : helm.flags.text('dry-run') || usual;
  if (text === 'none' || text === 'client' || text === 'server') return text;
  if (!/^(unset|true|false)$/.test(text))
    fail(`invalid dry-run value ("${text}"). Must be "none", "server", or "client"`);
  const meant = text === 'false' ? 'none' : 'client';
  helm.warn(
    text === 'unset'
      ? "--dry-run is deprecated and should be replaced with '--dry-run=client'"
      : `boolean '--dry-run=${text}' flag is deprecated and must be replaced with '--dry-run=${meant}'`,
  );
  return meant;
}

export function* capabilitiesOf(helm: Helm, clusterVersion: string | undefined): Run<Capabilities> {
  const clientVersion = helm.invocation.version;
  if (clusterVersion === undefined)
    return assumedCapabilities(helm.flags.text('kube-version'), helm.flags.list('api-versions'), clientVersion);
  const known = yield* resources(helm.client, true);
  const apiVersions = new Set(known.flatMap((one) => [groupVersion(one), `${groupVersion(one)}/${one.kind}`]));
  return { kubeVersion: clusterVersion, clientVersion, apiVersions: [...apiVersions] };
}

export interface Rendered {
  /** Without the notes. */
  readonly files: Files;
  readonly notes: string | undefined;
}

type Lookup = readonly [apiVersion: string, kind: string, namespace: string, name: string];

const MAX_LOOKUPS = 200;
const MAX_RENDERINGS = 8;

/**
 * Renders a chart whose subcharts are resolved. A template cannot wait for the API server, so `lookup` first finds
 * nothing; if the cluster then turns out to have what was looked up, the chart is rendered again.
 */
export function* render(
  helm: Helm,
  chart: Chart,
  given: Dict,
  release: ReleaseFacts,
  capabilities: Capabilities,
  looksUp: boolean,
): Run<Rendered> {
  const problems = helm.flags.isOn('skip-schema-validation') ? '' : schemaProblems(chart, coalesceValues(chart, given));
  if (problems !== '')
    fail(`values don't meet the specifications of the schema(s) in the following chart(s):\n${problems}`);
  const { kubeVersion: needed } = chart.metadata;
  if (needed !== undefined && !isInRange(needed, capabilities.kubeVersion.replace(/[-+].*/, '')))
    fail(`chart requires kubeVersion: ${needed} which is incompatible with Kubernetes ${capabilities.kubeVersion}`);
  const found = new Map<string, Dict | undefined>();
  for (let round = 0; round < MAX_RENDERINGS; round++) {
    const wanted = new Map<string, Lookup>();
    const lookup = (...what: Lookup): Dict => {
      if (looksUp && !found.has(what.join())) wanted.set(what.join(), what);
      return withInts(found.get(what.join()) ?? {});
    };
    let outcome: Files | HelmError;
    try {
      outcome = renderChart(chart, coalesceValues(chart, given), {
        release,
        capabilities,
        chance: helm.chance(),
        lookup,
      });
    } catch (error) {
      if (!(error instanceof HelmError)) throw error;
      outcome = error;
    }
    if (found.size + wanted.size > MAX_LOOKUPS) break;
    for (const [key, what] of wanted) found.set(key, yield* lookUp(helm, what));
    if ([...wanted.keys()].some((key) => found.get(key) !== undefined)) continue;
    if (outcome instanceof HelmError) throw outcome;
    return withNotesApart(outcome, chart, helm.flags.isOn('render-subchart-notes'));
  }
  return fail(
    `the templates call lookup more often than this model allows (${MAX_LOOKUPS} objects, or ${MAX_RENDERINGS} that depend on each other)`,
  );
}

function* lookUp(helm: Helm, [apiVersion, kind, namespace, name]: Lookup): Run<Dict | undefined> {
  const resource = yield* resourceOf(helm.client, apiVersion, kind);
  if (resource === undefined)
    fail(`error calling lookup: unable to get apiresource from unstructured: ${apiVersion}, Kind=${kind}`);
  if (name !== '') return (yield* liveObject(helm, { resource, namespace, name })) as Dict | undefined;
  const list = yield* helm.client.get<{ items: readonly Partial<KubernetesObject>[] }>(
    collectionOf(resource, namespace),
  );
  return { ...list, items: list.items.map((item) => ({ apiVersion, kind, ...item })) };
}

function withNotesApart(all: Files, { metadata }: Chart, withSubcharts: boolean): Rendered {
  const isNotes = ([path]: readonly [string, string]): boolean => path.endsWith('NOTES.txt');
  const notes = [...all]
    .filter(isNotes)
    .filter(([path]) => withSubcharts || path === `${metadata.name}/templates/NOTES.txt`);
  return {
    files: new Map([...all].filter((file) => !isNotes(file))),
    notes: notes.map(([, text]) => text).join('\n') || undefined,
  };
}
