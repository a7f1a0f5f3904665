import type { KubernetesObject } from '../../../model/api/object.ts';
import { fieldTypeOf } from '../../api/patch/field-type.ts';
import type { JsonObject } from '../../api/patch/json.ts';
import { applyJsonPatch } from '../../api/patch/json-patch.ts';
import { applyMergePatch } from '../../api/patch/merge-patch.ts';
import { applyStrategicMergePatch } from '../../api/patch/strategic-merge-patch.ts';
import { parseYaml } from '../../api/yaml.ts';
import { wrong } from './failure.ts';
import type { Kubectl } from './kubectl.ts';

/** `--overrides`: the last word on a generated object. Source: pkg/cmd/util/override_options.go */
export function overridden({ flags }: Kubectl, object: KubernetesObject): KubernetesObject {
  const text = flags.text('overrides');
  if (text === '') return object;
  const { documents, error } = parseYaml(text);
  const patch = documents[0]?.value;
  if (error !== undefined || patch === undefined) throw wrong(`Invalid JSON Patch: ${error?.message ?? text}`);
  switch (flags.text('override-type')) {
    case 'json':
      return applyJsonPatch(object, patch) as KubernetesObject;
    case 'strategic':
      return applyStrategicMergePatch(object as never, patch as JsonObject, fieldTypeOf(object.kind)) as never;
    case 'merge':
      return applyMergePatch(object, patch) as KubernetesObject;
    default:
      throw wrong(`invalid override type: ${flags.text('override-type')}`);
  }
}
