import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Run } from '../laptop/program.ts';
import { wrong } from './failure.ts';
import { objectsFound, pathOf } from './found.ts';
import type { Kubectl } from './kubectl.ts';
import { recordOf } from './record.ts';
import { follow } from './waiting.ts';
import { dryRunOf, reporterOf, writeQuery } from './writing.ts';

interface Scaled extends KubernetesObject {
  readonly spec?: { readonly replicas?: number };
  readonly status?: { readonly observedGeneration?: number; readonly replicas?: number };
}

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/scale/scale.go */
export function* scale(kubectl: Kubectl): Run {
  const { flags } = kubectl;
  if (!flags.has('replicas')) throw wrong('required flag(s) "replicas" not set');
  const replicas = flags.number('replicas') ?? -1;
  if (replicas < 0) throw wrong('The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0');
  const dryRun = dryRunOf(kubectl);
  const report = yield* reporterOf(kubectl, dryRun);
  const { list, failure } = yield* objectsFound(kubectl);
  const version = flags.text('resource-version');
  if (version !== '' && list.length > 1) throw wrong('cannot use --resource-version with multiple resources');
  if (list.length === 0) throw failure ?? wrong('no objects passed to scale');
  const expected = flags.number('current-replicas') ?? -1;
  const contentType = 'application/merge-patch+json';
  for (const one of list) {
    if (dryRun !== 'client') {
      const { spec } = one.object as Scaled;
      if (expected >= 0 && spec?.replicas !== expected)
        throw wrong(`Expected replicas to be ${expected}, was ${spec?.replicas ?? 0}`);
      const { resourceVersion } = one.object.metadata;
      if (version !== '' && version !== resourceVersion)
        throw wrong(`Expected resource version to be ${version}, was ${resourceVersion}`);
      const { fieldManager: _, fieldValidation: __, ...query } = writeQuery(kubectl, dryRun);
      const body = { spec: { replicas } };
      yield* kubectl.call({ method: 'PATCH', path: `${pathOf(one)}/scale`, query, contentType, body });
      const record = recordOf(kubectl);
      if (record !== undefined)
        yield* kubectl.call({
          method: 'PATCH',
          path: pathOf(one),
          contentType,
          body: { metadata: { annotations: record } },
        });
      const timeout = flags.duration('timeout') ?? 0;
      const isThere = (object: KubernetesObject | undefined): true | undefined => {
        const { status } = (object ?? {}) as Scaled;
        const isSeen = (status?.observedGeneration ?? 0) >= (object?.metadata.generation ?? 0);
        return isSeen && (status?.replicas ?? 0) === replicas ? true : undefined;
      };
      if (timeout > 0 && dryRun === 'none' && (yield* follow(kubectl, one, isThere, timeout)) === undefined)
        throw wrong('timed out waiting for the condition');
    }
    const scaled: Scaled = { ...one.object, spec: { ...(one.object as Scaled).spec, replicas } };
    const showsCount = kubectl.has('KubectlScaleShowsCount') && ['', 'apps'].includes(one.resource.group);
    report(showsCount ? scaled : one.object, 'scaled');
  }
  if (failure !== undefined) throw failure;
  return 0;
}
