/** The files in the directory of `--patches`. Source: cmd/kubeadm/app/util/patches/patches.go */
import { isFields } from '../../../model/api/unvalidated.ts';
import { fieldTypeOf } from '../../api/patch/field-type.ts';
import type { JsonObject } from '../../api/patch/json.ts';
import { applyJsonPatch, JsonPatchError } from '../../api/patch/json-patch.ts';
import { applyMergePatch } from '../../api/patch/merge-patch.ts';
import { applyStrategicMergePatch, StrategicMergeError } from '../../api/patch/strategic-merge-patch.ts';
import { parseYaml } from '../../api/yaml.ts';
import { StartError } from '../../os/node/flags.ts';
import type { Session } from './session.ts';

const FILE_NAME =
  /^(etcd|kube-apiserver|kube-controller-manager|kube-scheduler|kubeletconfiguration|corednsdeployment)[^.+]*(?:\+(strategic|merge|json))?\.(json|yaml)$/;

/** Applies the patches for one target, in the order of their names. */
export function patched<Target extends object>(session: Session, target: string, object: Target): Target {
  const given = session.flags.text('patches');
  if (!given) return object;
  const directory = session.io.path(given);
  const names = session.io.world.list(directory);
  if (names === undefined)
    throw new StartError(`could not list patch files for path "${given}": lstat ${given}: no such file or directory`);
  session.sayOnce(`[patches] Reading patches from path "${given}"`);
  let result: unknown = object;
  for (const name of names.toSorted()) {
    const [, own, type = 'strategic'] = FILE_NAME.exec(name) ?? [];
    if (own === undefined) session.sayOnce(`[patches] Ignoring file "${name}"`);
    if (own !== target) continue;
    const { documents, error } = parseYaml(session.read(`${directory}/${name}`) ?? '');
    if (error) throw new StartError(`could not convert patch to JSON: ${name}: ${error.message}`);
    for (const { value } of documents) {
      result = applied(result as JsonObject, value, type, target);
      session.say(`[patches] Applied patch of type "${CONTENT_TYPES[type]}" to target "${target}"`);
    }
  }
  return result as Target;
}

const CONTENT_TYPES: Readonly<Record<string, string>> = {
  strategic: 'application/strategic-merge-patch+json',
  merge: 'application/merge-patch+json',
  json: 'application/json-patch+json',
};

function applied(object: JsonObject, patch: unknown, type: string, target: string): unknown {
  try {
    if (type === 'json') return applyJsonPatch(object, patch);
    if (!isFields(patch)) throw new StrategicMergeError('invalid JSON document');
    // A KubeletConfiguration has no list that is merged by a key.
    if (type === 'merge' || target === 'kubeletconfiguration') return applyMergePatch(object, patch);
    return applyStrategicMergePatch(object, patch, fieldTypeOf(String(object.kind)));
  } catch (error) {
    if (!(error instanceof JsonPatchError || error instanceof StrategicMergeError)) throw error;
    throw new StartError(
      `could not apply the patch of type "${CONTENT_TYPES[type]}" to target "${target}": ${error.message}`,
    );
  }
}
