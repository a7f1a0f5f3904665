import { goYaml } from '../../../model/api/go-yaml.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { LAST_APPLIED } from '../../../model/dump/written.ts';
import { put, without } from '../../api/share.ts';
import { toRFC3339Micro } from '../../api/time.ts';
import { unifiedDiff } from '../../api/unified-diff.ts';
import { linesOf } from '../../os/shell/tools/io.ts';
import { writeFor } from '../api-client/apply.ts';
import { type Run, random } from '../laptop/program.ts';
import { collectionOf } from './discovery.ts';
import { Failure, refusalOf, wrong } from './failure.ts';
import { type Manifest, manifestsOf } from './files.ts';
import { pathOf } from './found.ts';
import { type Kubectl, statusOf } from './kubectl.ts';

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/diff/diff.go */
export function* diff(kubectl: Kubectl): Run {
  const { flags, args, invocation } = kubectl;
  if (args.length > 0) throw kubectl.usage(`Unexpected args: [${args.join(' ')}]`);
  if (!flags.has('filename') && !flags.has('kustomize')) throw wrong('must specify one of -f and -k');
  if (flags.isOn('force-conflicts') && !flags.isOn('server-side'))
    throw wrong('--force-conflicts only works with --server-side');
  try {
    const files: { name: string; live: string; merged: string }[] = [];
    for (const manifest of yield* manifestsOf(kubectl)) {
      const { resource, namespace, object } = manifest;
      const path = pathOf({ resource, namespace, name: object.metadata.name });
      const answer = yield* kubectl.ask({ method: 'GET', path });
      if (answer.status >= 400 && answer.status !== 404) throw refusalOf(statusOf(answer));
      const live = answer.status === 404 ? undefined : (answer.body as KubernetesObject);
      const applied = yield* merged(kubectl, manifest, live);
      const [from, to] = flags.isOn('show-secrets') ? [live, applied] : masked(live, applied);
      const { group, version, kind } = resource;
      const name = `${group && `${group}.`}${version}.${kind}.${namespace}.${object.metadata.name}`;
      const text = (shown: KubernetesObject | undefined): string =>
        shown === undefined ? '' : goYaml(flags.isOn('show-managed-fields') ? shown : withoutManagedFields(shown));
      files.push({ name, live: text(from), merged: text(to) });
    }
    const folders = [`/tmp/LIVE-${yield* number()}`, `/tmp/MERGED-${yield* number()}`];
    const time = `${toRFC3339Micro(invocation.now()).replace('T', ' ').replace('Z', '000')} +0000`;
    const different = files.filter(({ live, merged }) => live !== merged).sort((a, b) => (a.name < b.name ? -1 : 1));
    for (const { name, live, merged } of different) {
      const [from, to] = folders.map((folder) => `${folder}/${name}`);
      kubectl.out(`diff -u -N ${from} ${to}\n--- ${from}\t${time}\n+++ ${to}\t${time}\n`);
      kubectl.out(unifiedDiff(linesOf(live), linesOf(merged)));
    }
    return different.length === 0 ? 0 : 1;
  } catch (error) {
    // 1 means that there are differences.
    if (error instanceof Failure) throw new Failure(error.message, Math.max(2, error.code), error.status);
    throw error;
  }
}

function* number(): Run<number> {
  return Math.floor((yield* random()) * 2 ** 32);
}

const withoutManagedFields = (object: KubernetesObject): KubernetesObject => ({
  ...object,
  metadata: without(object.metadata, 'managedFields'),
});

/** The object as the server would have it after `apply`. */
function* merged(kubectl: Kubectl, manifest: Manifest, live: KubernetesObject | undefined): Run<KubernetesObject> {
  const { flags } = kubectl;
  const { object, resource, namespace } = manifest;
  const dryRun = { dryRun: 'All' };
  if (flags.isOn('server-side')) {
    const fieldManager = flags.text('field-manager') || 'kubectl';
    const query = { ...dryRun, fieldManager, force: String(flags.isOn('force-conflicts')) };
    const path = pathOf({ resource, namespace, name: object.metadata.name });
    return yield* kubectl.call({
      method: 'PATCH',
      path,
      query,
      contentType: 'application/apply-patch+yaml',
      body: object,
    });
  }
  if (live === undefined)
    return yield* kubectl.call({
      method: 'POST',
      path: collectionOf(resource, namespace),
      query: dryRun,
      body: object,
    });
  const write = writeFor(object, namespace, live, resource);
  if ('verb' in write) return live;
  const after = yield* kubectl.call({ ...write, query: dryRun });
  // What apply notes for itself is no difference.
  const old = live.metadata.annotations?.[LAST_APPLIED];
  const noted = { ...without(after.metadata.annotations ?? {}, LAST_APPLIED), ...(old && { [LAST_APPLIED]: old }) };
  return put(after, 'metadata', put(after.metadata, 'annotations', Object.keys(noted).length > 0 ? noted : undefined));
}

/** Of a Secret it is only shown where its values differ. */
function masked(
  live: KubernetesObject | undefined,
  after: KubernetesObject,
): readonly [KubernetesObject | undefined, KubernetesObject] {
  if (after.kind !== 'Secret') return [live, after];
  const dataOf = (object: unknown): Readonly<Record<string, string>> =>
    (object as { data?: Readonly<Record<string, string>> } | undefined)?.data ?? {};
  const old = dataOf(live);
  const fresh = dataOf(after);
  const hide = (data: Readonly<Record<string, string>>, mark: string): Readonly<Record<string, string>> =>
    Object.fromEntries(
      Object.keys(data).map((key) => {
        const isChanged = key in old && key in fresh && old[key] !== fresh[key];
        return [key, isChanged ? `*** (${mark})` : '***'];
      }),
    );
  const shown = <Shown extends KubernetesObject>(object: Shown, mark: string): Shown =>
    'data' in object ? { ...object, data: hide(dataOf(object), mark) } : object;
  return [live && shown(live, 'before'), shown(after, 'after')];
}
