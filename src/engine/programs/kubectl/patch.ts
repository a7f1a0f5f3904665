import type { KubernetesObject } from '../../../model/api/object.ts';
import { fieldTypeOf } from '../../api/patch/field-type.ts';
import type { JsonObject } from '../../api/patch/json.ts';
import { applyJsonPatch } from '../../api/patch/json-patch.ts';
import { applyMergePatch } from '../../api/patch/merge-patch.ts';
import { applyStrategicMergePatch } from '../../api/patch/strategic-merge-patch.ts';
import { deepEqual } from '../../api/share.ts';
import { parseYaml } from '../../api/yaml.ts';
import { absolute } from '../laptop/paths.ts';
import { type Run, readFile } from '../laptop/program.ts';
import { refusalOf, visitAll, wrong } from './failure.ts';
import { objectsFound, pathOf } from './found.ts';
import { type Kubectl, statusOf } from './kubectl.ts';
import { recordOf } from './record.ts';
import { dryRunOf, reporterOf, writeQuery } from './writing.ts';

const TYPES: Readonly<Record<string, string>> = {
  json: 'application/json-patch+json',
  merge: 'application/merge-patch+json',
  strategic: 'application/strategic-merge-patch+json',
};

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/patch/patch.go */
export function* patch(kubectl: Kubectl): Run {
  const { flags } = kubectl;
  const type = flags.text('type').toLowerCase();
  const contentType = TYPES[type];
  if (contentType === undefined)
    throw wrong(`--type must be one of [json merge strategic], not ${JSON.stringify(flags.text('type'))}`);
  const body = yield* patchTyped(kubectl);
  const dryRun = dryRunOf(kubectl);
  const report = yield* reporterOf(kubectl, dryRun);
  const subresource = flags.text('subresource');
  const { entries } = yield* objectsFound(kubectl);
  yield* visitAll(entries, function* (one) {
    const path = pathOf(one) + (subresource === '' ? '' : `/${subresource}`);
    const before = subresource === '' ? one.object : yield* kubectl.get(path);
    if (dryRun === 'client') {
      const after = patchedHere(before, type, body);
      report(after, deepEqual(before, after) ? 'patched (no change)' : 'patched');
      return;
    }
    const { fieldValidation: _, ...query } = writeQuery(kubectl, dryRun);
    const answer = yield* kubectl.ask({ method: 'PATCH', path, query, contentType, body });
    if (answer.status === 415)
      throw wrong(
        `${contentType} is not supported by ${before.apiVersion}, Kind=${before.kind}: ${statusOf(answer).message}`,
      );
    if (answer.status >= 400) throw refusalOf(statusOf(answer));
    let after = answer.body as KubernetesObject;
    const annotations = recordOf(kubectl);
    if (annotations !== undefined)
      after = yield* kubectl.call({
        method: 'PATCH',
        path,
        query,
        contentType: TYPES.merge as string,
        body: { metadata: { annotations } },
      });
    const isSame = after.metadata.resourceVersion === before.metadata.resourceVersion && dryRun === 'none';
    report(after, isSame ? 'patched (no change)' : 'patched');
  });
  if (entries.length === 0) throw wrong('no objects passed to patch');
  return 0;
}

function* patchTyped({ flags, invocation }: Kubectl): Run<unknown> {
  const given = flags.text('patch');
  const file = flags.text('patch-file');
  if (given !== '' && file !== '') throw wrong('cannot specify --patch and --patch-file together');
  if (given === '' && file === '')
    throw wrong('must specify --patch or --patch-file containing the contents of the patch');
  const text = file === '' ? given : yield* readFile(absolute(invocation, file));
  if (text === undefined) throw wrong(`unable to read patch file: open ${file}: no such file or directory`);
  const { documents, error } = parseYaml(text);
  if (error !== undefined) throw wrong(`unable to parse ${JSON.stringify(given)}: yaml: ${error.message}`);
  return documents[0]?.value;
}

/** Applies a patch without the server. */
export function patchedHere(object: KubernetesObject, type: string, body: unknown): KubernetesObject {
  if (type === 'json') return applyJsonPatch(object, body) as KubernetesObject;
  if (type === 'merge') return applyMergePatch(object, body) as KubernetesObject;
  const { kind } = object;
  return applyStrategicMergePatch(
    object as never,
    body as JsonObject,
    fieldTypeOf(kind),
  ) as unknown as KubernetesObject;
}
