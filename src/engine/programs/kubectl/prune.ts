import type { KubernetesObject } from '../../../model/api/object.ts';
import { LAST_APPLIED } from '../../../model/dump/written.ts';
import type { Run } from '../laptop/program.ts';
import { removeOne } from './delete.ts';
import { collectionOf, resourceNamed } from './discovery.ts';
import type { Kubectl } from './kubectl.ts';
import { type DryRun, reporterOf } from './writing.ts';

/** Source: staging/src/k8s.io/kubectl/pkg/util/prune/prune.go */
const PRUNED = 'cm endpoints pvc pod rc secret svc job cronjob ingress ds deploy rs sts ns pv'.split(' ');

/** `apply --prune`: deletes what was applied before, and was not this time. Source: pkg/cmd/apply/prune.go */
export function* prune(kubectl: Kubectl, applied: readonly KubernetesObject[], dryRun: DryRun): Run<void> {
  const { flags } = kubectl;
  const report = yield* reporterOf(kubectl, dryRun);
  const namespaces = new Set(applied.flatMap(({ metadata }) => metadata.namespace ?? []));
  const kept = new Set(applied.map(({ metadata }) => metadata.uid));
  for (const kind of flags.has('prune-allowlist') ? flags.list('prune-allowlist') : PRUNED) {
    const resource = yield* resourceNamed(kubectl, kind.replace(/.*\//, ''));
    for (const namespace of resource.namespaced ? namespaces : ['']) {
      const query = { labelSelector: flags.text('selector') };
      const { items, apiVersion } = yield* kubectl.get<{ apiVersion: string; items: KubernetesObject[] }>(
        collectionOf(resource, namespace),
        query,
      );
      for (const item of items) {
        const { uid, name, annotations } = item.metadata;
        if (kept.has(uid) || annotations?.[LAST_APPLIED] === undefined) continue;
        yield* removeOne(
          kubectl,
          { resource, namespace, name },
          { grace: -1, cascade: 'Background', dryRun, quiet: true },
        );
        report({ ...item, apiVersion, kind: resource.kind }, 'pruned');
      }
    }
  }
}
