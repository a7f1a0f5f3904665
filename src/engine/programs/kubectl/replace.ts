import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Run } from '../laptop/program.ts';
import { cascadeOf, type Deletion, removeOne, untilGone } from './delete.ts';
import { collectionOf } from './discovery.ts';
import { Failure, visitAll, withoutFailures, wrong } from './failure.ts';
import { type Manifest, manifestEntries, manifestsOf } from './files.ts';
import { pathOf } from './found.ts';
import type { Kubectl } from './kubectl.ts';
import { sendRaw } from './raw.ts';
import { recordOf } from './record.ts';
import { type DryRun, dryRunOf, reporterOf, saved, writeQuery } from './writing.ts';

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/replace/replace.go */
export function* replace(kubectl: Kubectl): Run {
  if (kubectl.flags.has('raw')) return yield* sendRaw(kubectl, 'PUT');
  const { flags } = kubectl;
  const isForced = flags.isOn('force');
  const grace = flags.number('grace-period') ?? -1;
  const dryRun = dryRunOf(kubectl);
  if (!flags.has('filename') && !flags.has('kustomize')) throw wrong('must specify one of -f and -k');
  if (grace >= 0 && !isForced) throw wrong('--grace-period must have --force specified');
  if ((flags.duration('timeout') ?? 0) !== 0 && !isForced) throw wrong('--timeout must have --force specified');
  if (isForced && dryRun !== 'none') throw wrong('--dry-run can not be used when --force is set');
  const report = yield* reporterOf(kubectl, dryRun);
  const manifests = isForced ? yield* manifestsOf(kubectl) : yield* manifestEntries(kubectl);
  if (isForced)
    yield* clearAway(kubectl, withoutFailures(manifests), {
      grace: grace === 0 ? 1 : grace,
      cascade: cascadeOf(kubectl),
      dryRun,
    });
  yield* visitAll<Manifest>(manifests, function* (manifest) {
    report(yield* write(kubectl, manifest, dryRun, isForced), 'replaced');
  });
  return 0;
}

/** `--force`: what is there goes first, with a word about it. */
function* clearAway(kubectl: Kubectl, manifests: readonly Manifest[], deletion: Deletion): Run<void> {
  const gone: (Omit<Manifest, 'object'> & { readonly name: string; readonly uid?: string })[] = [];
  for (const { object, ...place } of manifests) {
    const one = { ...place, name: object.metadata.name };
    try {
      gone.push({ ...one, ...(yield* removeOne(kubectl, one, deletion)) });
    } catch (error) {
      if (!(error instanceof Failure) || !error.isNotFound) throw error;
    }
  }
  yield* untilGone(kubectl, gone);
}

function* write(kubectl: Kubectl, manifest: Manifest, dryRun: DryRun, isNew: boolean): Run<KubernetesObject> {
  const { resource, namespace, source } = manifest;
  const annotations = recordOf(kubectl);
  const plain = saved(kubectl, manifest.object, namespace);
  const { metadata } = plain;
  const object = annotations
    ? { ...plain, metadata: { ...metadata, annotations: { ...metadata.annotations, ...annotations } } }
    : plain;
  if (dryRun === 'client') return object;
  const query = writeQuery(kubectl, dryRun);
  if (isNew) {
    const { resourceVersion: _, ...fresh } = object.metadata;
    const body = { ...object, metadata: fresh };
    return yield* kubectl.call({ method: 'POST', path: collectionOf(resource, namespace), query, body });
  }
  const subresource = kubectl.flags.text('subresource');
  const path = pathOf({ resource, namespace, name: metadata.name }) + (subresource && `/${subresource}`);
  const doing = `replacing ${JSON.stringify(source)}`;
  // Without a version it replaces whatever is there.
  const resourceVersion =
    metadata.resourceVersion ?? (yield* kubectl.call({ method: 'GET', path }, doing)).metadata.resourceVersion;
  const body = { ...object, metadata: { ...object.metadata, resourceVersion } };
  return yield* kubectl.call({ method: 'PUT', path, query, body }, doing);
}
