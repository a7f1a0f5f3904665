import type { Secret } from '../../../model/api/generated/types.ts';
import { base64Bytes } from '../../api/base64.ts';
import { fromRFC3339 } from '../../api/time.ts';
import { asJson, type Dict } from '../go-template/values.ts';
import type { Run } from '../laptop/program.ts';
import { type Files, gunzip, gzip } from './archive.ts';
import { type Chart, otherFilesOf, templatesOf } from './chart.ts';
import { base64Of, bytesOf, textOf } from './encoding.ts';
import { during, fail } from './failure.ts';
import type { Helm } from './helm.ts';
import type { Metadata } from './metadata.ts';
import { noteOnJobs } from './passing-jobs.ts';
import { ANSIC, formatTime, RFC3339_NANO, unixSeconds } from './time.ts';

export type Status =
  | 'deployed'
  | 'failed'
  | 'superseded'
  | 'uninstalled'
  | 'uninstalling'
  | `pending-${'install' | 'upgrade' | 'rollback'}`;

/** One revision, with the fields of Helm's own JSON. Source: pkg/release/v1 of Helm */
export interface Release {
  readonly name: string;
  readonly info: {
    readonly first_deployed: string;
    readonly last_deployed: string;
    deleted?: string;
    description: string;
    status: Status;
    readonly notes?: string | undefined;
  };
  readonly chart: { readonly metadata: Metadata; readonly values: Dict | null };
  /** The values that the user gave. */
  readonly config?: Dict | undefined;
  readonly manifest?: string;
  readonly hooks?: readonly Hook[];
  readonly version: number;
  readonly namespace: string;
  readonly apply_method?: 'ssa' | 'csa';
  /** The labels of its Secret, which are not part of the JSON. */
  readonly labels: Readonly<Record<string, string>>;
}

export interface Hook {
  readonly name: string;
  readonly kind: string;
  readonly path: string;
  readonly manifest: string;
  readonly events: readonly string[];
  last_run: { started_at?: string; completed_at?: string; phase: string };
  readonly weight?: number;
  readonly delete_policies?: readonly string[];
}

export const SYSTEM_LABELS = ['name', 'owner', 'status', 'version', 'createdAt', 'modifiedAt'];
export const NOT_FOUND = 'release: not found';

export const timestamp = (helm: Helm): string => formatTime(helm.now(), RFC3339_NANO);
export const shownTime = (time: string | undefined, layout = ANSIC): string =>
  time === undefined ? '-' : formatTime(fromRFC3339(time), layout);

export const ownLabels = ({ labels }: Release): Record<string, string> =>
  Object.fromEntries(Object.entries(labels).filter(([key]) => !SYSTEM_LABELS.includes(key)));

const NAME = '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$';
export const NAME_RULE = `invalid release name, must match regex ${NAME} and the length must not be longer than 53`;
export const isReleaseName = (name: string): boolean => name.length <= 53 && new RegExp(NAME).test(name);

/** A chart as a release holds it: without its subcharts. */
export function storedChart(chart: Chart): Release['chart'] {
  const encoded = (files: Files): object[] =>
    [...files].map(([name, text]) => ({ name, data: base64Of(bytesOf(text)) }));
  const schema = chart.raw.get('values.schema.json');
  const stored = {
    metadata: chart.metadata,
    lock: null,
    templates: encoded(templatesOf(chart)),
    values: asJson(chart.values),
    schema: schema === undefined ? null : base64Of(bytesOf(schema)),
    files: encoded(otherFilesOf(chart)),
  };
  return stored;
}

const secretName = ({ name, version }: Release): string => `sh.helm.release.v1.${name}.v${version}`;
const secretsIn = (namespace: string): string => `/api/v1/${namespace && `namespaces/${namespace}/`}secrets`;

/** Compressed, it has to fit into a Secret of 1 MiB, which real charts do only far below this size. */
const MAX_RELEASE = 16 * 1024 * 1024;

/** JSON, gzipped, in base64; and in base64 again as every Secret's data. Source: pkg/storage/driver/secrets.go of Helm */
function secretOf(release: Release, stamp: Readonly<Record<string, string>>): object {
  const { name, version, info } = release;
  const json = JSON.stringify({ ...release, labels: undefined });
  if (json.length > MAX_RELEASE)
    fail(`the release is larger than ${MAX_RELEASE} bytes before it is compressed, which is the limit of this model`);
  const packed = gzip(bytesOf(json));
  const labels = {
    ...ownLabels(release),
    ...stamp,
    name,
    owner: 'helm',
    status: info.status,
    version: String(version),
  };
  const annotations = noteOnJobs(release);
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: secretName(release), labels, ...(annotations && { annotations }) },
    type: 'helm.sh/release.v1',
    data: { release: base64Of(bytesOf(base64Of(packed))) },
  };
}

/** Helm ignores a Secret that it cannot decode. */
function releasesIn({ data, metadata }: Secret): Release[] {
  try {
    const bytes = Uint8Array.from(base64Bytes(textOf(Uint8Array.from(base64Bytes(data?.release ?? '')))));
    const release = JSON.parse(textOf(bytes[0] === 0x1f ? gunzip(bytes) : bytes)) as Release;
    return release.info.status && release.chart.metadata.name ? [{ ...release, labels: metadata.labels ?? {} }] : [];
  } catch {
    return [];
  }
}

/** Says that the cluster cannot be reached, before anything is tried in it; returns its version. */
export function* reachCluster(helm: Helm): Run<string> {
  return (yield* during('kubernetes cluster unreachable', helm.client.get<{ gitVersion: string }>('/version')))
    .gitVersion;
}

/** The Secrets of all revisions, oldest first: of one release, or without a name of all. */
export function* releaseSecrets(helm: Helm, namespace: string, name?: string): Run<Secret[]> {
  const labelSelector = `${name === undefined ? '' : `name=${name},`}owner=helm`;
  const list = helm.client.get<{ items: Secret[] }>(secretsIn(namespace), { labelSelector });
  const { items } = yield* during(
    name === undefined ? 'list: failed to list' : 'query: failed to query with labels',
    list,
  );
  return items.toSorted((a, b) => Number(a.metadata.labels?.version) - Number(b.metadata.labels?.version));
}

export const decodeReleases = (secrets: readonly Secret[]): Release[] => secrets.flatMap(releasesIn);

/** All revisions of a release, oldest first. */
export function* historyOf(helm: Helm, name: string): Run<Release[]> {
  if (!isReleaseName(name)) fail(`release name is invalid: ${name}`);
  return decodeReleases(yield* releaseSecrets(helm, yield* helm.client.namespace(), name));
}

/** The revision that `--revision` names, or the last. */
export function* namedRelease(helm: Helm): Run<Release> {
  yield* reachCluster(helm);
  const history = yield* historyOf(helm, helm.args[0] as string);
  const wanted = helm.flags.number('revision');
  return history.findLast(({ version }) => !wanted || version === wanted) ?? fail(NOT_FOUND);
}

/** Stores a new revision, after it has removed the oldest ones beyond `--history-max`. */
export function* createRelease(helm: Helm, release: Release, history: readonly Release[]): Run<void> {
  const most = helm.flags.number('history-max') || Infinity;
  const deployed = history.findLast(({ info }) => info.status === 'deployed');
  for (const old of history.filter((one) => one !== deployed).slice(0, Math.max(0, history.length + 1 - most)))
    yield* deleteRelease(helm, old);
  const body = secretOf(release, { createdAt: String(unixSeconds(helm.now())) });
  yield* during(
    'create: failed to create',
    helm.client.call({ method: 'POST', path: secretsIn(release.namespace), body }),
  );
}

export function* updateRelease(
  helm: Helm,
  release: Release,
  status = release.info.status,
  description = release.info.description,
): Run<void> {
  Object.assign(release.info, { status, description });
  const body = secretOf(release, { modifiedAt: String(unixSeconds(helm.now())) });
  const path = `${secretsIn(release.namespace)}/${secretName(release)}`;
  yield* during('update: failed to update', helm.client.call({ method: 'PUT', path, body }));
}

export function* deleteRelease(helm: Helm, release: Release): Run<void> {
  yield* helm.client.call({ method: 'DELETE', path: `${secretsIn(release.namespace)}/${secretName(release)}` });
}
