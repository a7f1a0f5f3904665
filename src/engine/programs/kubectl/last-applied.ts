import { goYaml } from '../../../model/api/go-yaml.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { LAST_APPLIED } from '../../../model/dump/written.ts';
import type { Call } from '../../api/client/messages.ts';
import { goJson } from '../../api/go-json.ts';
import { parseJson } from '../../api/json.ts';
import { deepEqual } from '../../api/share.ts';
import { withLastApplied } from '../api-client/last-applied.ts';
import type { Run } from '../laptop/program.ts';
import { editedCopy } from './edit.ts';
import { wrong } from './failure.ts';
import { manifestsOf } from './files.ts';
import { type Found, objectsFound, pathOf } from './found.ts';
import type { Kubectl } from './kubectl.ts';
import { dryRunOf, reporterOf } from './writing.ts';

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/apply/apply_view_last_applied.go */
export function* viewLastApplied(kubectl: Kubectl): Run {
  const output = kubectl.flags.text('output');
  const { list, failure } = yield* objectsFound(kubectl);
  if (failure !== undefined) throw failure;
  const texts = list.map(lastAppliedOf);
  if (output !== 'yaml' && output !== 'json')
    throw kubectl.usage(`Unexpected -o output mode: ${output}, the flag 'output' must be one of yaml|json`);
  kubectl.out(texts.map((value) => (output === 'yaml' ? goYaml(value) : `${goJson(value, 2)}\n`)).join(''));
  return 0;
}

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/apply/apply_set_last_applied.go */
export function* setLastApplied(kubectl: Kubectl): Run {
  const dryRun = dryRunOf(kubectl);
  const report = yield* reporterOf(kubectl, dryRun);
  for (const { resource, namespace, object } of yield* manifestsOf(kubectl)) {
    const { name } = object.metadata;
    const path = pathOf({ resource, namespace, name });
    const live = yield* kubectl.get(path);
    const text = withLastApplied(object, namespace).metadata.annotations?.[LAST_APPLIED];
    const old = live.metadata.annotations?.[LAST_APPLIED];
    if (old === undefined && !kubectl.flags.isOn('create-annotation'))
      throw wrong(
        `no last-applied-configuration annotation found on resource: ${name}, to create the annotation, run the command with --create-annotation`,
      );
    if (old === text) {
      kubectl.out(`set-last-applied ${name}: no changes required.\n`);
      continue;
    }
    const call = { ...noting(path, text), ...(dryRun === 'server' && { query: { dryRun: 'All' } }) };
    report(dryRun === 'client' ? live : yield* kubectl.call(call), 'configured');
  }
  return 0;
}

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/apply/apply_edit_last_applied.go */
export function* editLastApplied(kubectl: Kubectl): Run {
  const report = yield* reporterOf(kubectl, 'none');
  const { list, failure } = yield* objectsFound(kubectl);
  if (failure !== undefined) throw failure;
  for (const found of list) {
    const before = lastAppliedOf(found);
    const after = yield* editedCopy(kubectl, before);
    if (deepEqual(after, before)) kubectl.err('Edit cancelled, no changes made.\n');
    else if (after) report(yield* kubectl.call(noting(pathOf(found), `${goJson(after)}\n`)), 'edited');
  }
  return 0;
}

function lastAppliedOf({ object, name }: Found): KubernetesObject {
  const text = object.metadata.annotations?.[LAST_APPLIED];
  if (text === undefined) throw wrong(`no last-applied-configuration annotation found on resource: ${name}\n`);
  const read = parseJson(text);
  if ('value' in read) return read.value as KubernetesObject;
  throw wrong(read.error);
}

const noting = (path: string, text: string | undefined): Call => ({
  method: 'PATCH',
  path,
  contentType: 'application/merge-patch+json',
  body: { metadata: { annotations: { [LAST_APPLIED]: text } } },
});
