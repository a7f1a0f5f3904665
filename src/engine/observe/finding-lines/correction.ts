/** Makes a repair in the file that its object was applied from. */
import type { KubernetesObject } from '../../../model/api/object.ts';
import { valueAt } from '../../../model/api/unvalidated.ts';
import { releaseOf } from '../../../model/helm/helm-release.ts';
import { keyOf } from '../../../model/objects/keys.ts';
import type { Act } from '../../../model/protocol/act.ts';
import type { Repair } from '../../../model/protocol/diagnosis.ts';
import type { Correction } from '../../../model/protocol/finding-lines.ts';
import { fieldTypeOf } from '../../api/patch/field-type.ts';
import { isObject, type JsonObject } from '../../api/patch/json.ts';
import { applyJsonPatch, JsonPatchError } from '../../api/patch/json-patch.ts';
import { applyMergePatch } from '../../api/patch/merge-patch.ts';
import { applyStrategicMergePatch } from '../../api/patch/strategic-merge-patch.ts';
import { deepEqual } from '../../api/share.ts';
import { editYaml } from './edit-yaml.ts';
import { hasLastApplied, isPartOf, type Path, type Source, valueIn } from './sources.ts';

/** A restart changes nothing that belongs in a file. */
const RESTART = 'kubectl.kubernetes.io/restartedAt';

/** The key of the object that a repair changes, if it changes the fields of just one. */
export function targetOf({ acts }: Repair): string | undefined {
  const keys = acts.map((act) =>
    act.act === 'patch' || act.act === 'scale' ? keyOf(act.ref.kind, act.ref.namespace, act.ref.name) : undefined,
  );
  return new Set(keys).size === 1 ? keys[0] : undefined;
}

/** Undefined unless applying the corrected file would do what the repair does. */
export function correctionOf({ live, text, document, isAsApplied }: Source, repair: Repair): Correction | undefined {
  const repaired = isAsApplied && releaseOf(live.metadata) === undefined ? repairedBy(repair, live) : undefined;
  const paths = repaired ? differences(live, repaired) : [];
  const isInFile = (path: Path): boolean => {
    const written = valueIn(document.value, path);
    // An apply removes only what an earlier apply has set.
    const isRemovable = written !== undefined && hasLastApplied(live);
    return isPartOf(written, valueIn(live, path)) && (valueIn(repaired, path) !== undefined || isRemovable);
  };
  const isRestart = paths.some((path) => path.includes(RESTART) || valueIn(repaired, [...path, RESTART]) !== undefined);
  if (paths.length === 0 || isRestart || !paths.every(isInFile)) return undefined;
  const wanted = paths.reduce((value, path) => withValue(value, path, valueIn(repaired, path)), document.value);
  const isComplete = paths.every((path) => deepEqual(valueIn(wanted, path), valueIn(repaired, path)));
  const edited = isComplete ? editYaml(document.text, document.value, wanted) : undefined;
  const start = text.indexOf(document.text, text.split('\n', document.line - 1).join('\n').length);
  if (edited === undefined || edited === document.text || start < 0) return undefined;
  const before = document.text.split('\n');
  const { namespace } = live.metadata;
  const isElsewhere = namespace && namespace !== 'default' && !valueAt(document.value, 'metadata', 'namespace');
  return {
    text: text.slice(0, start) + edited + text.slice(start + document.text.length),
    line:
      document.line +
      Math.max(
        0,
        edited.split('\n').findIndex((line, i) => line !== before[i]),
      ),
    ...(isElsewhere && { namespace }),
  };
}

/** The paths of the fields that a repair changes. */
export function pathsChangedBy(repair: Repair, live: KubernetesObject): Path[] {
  const repaired = repairedBy(repair, live);
  return repaired ? differences(live, repaired) : [];
}

function repairedBy({ acts }: Repair, live: KubernetesObject): unknown {
  const changed = (object: unknown, act: Act): unknown => {
    if (act.act === 'scale') return applyMergePatch(object, { spec: { replicas: act.replicas } });
    if (act.act !== 'patch') return object;
    if (act.type === 'json') return applyJsonPatch(object, act.patch);
    if (act.type === 'merge') return applyMergePatch(object, act.patch);
    return applyStrategicMergePatch(object as JsonObject, act.patch as JsonObject, fieldTypeOf(live.kind));
  };
  try {
    return acts.reduce(changed, live);
  } catch (error) {
    // The object has changed since the repair was found.
    if (error instanceof JsonPatchError) return undefined;
    throw error;
  }
}

function differences(before: unknown, after: unknown): Path[] {
  if (deepEqual(before, after)) return [];
  const areLists = Array.isArray(before) && Array.isArray(after) && before.length === after.length;
  if (!areLists && !(isObject(before) && isObject(after))) return [[]];
  return [...new Set([...Object.keys(before), ...Object.keys(after)])].flatMap((key) =>
    differences(valueIn(before, [key]), valueIn(after, [key])).map((path) => [key, ...path]),
  );
}

function withValue(value: unknown, [key, ...rest]: Path, wanted: unknown): unknown {
  if (key === undefined) return wanted;
  const inner = withValue(valueIn(value, [key]), rest, wanted);
  if (Array.isArray(value)) return value.map((item, i) => (String(i) === key ? inner : item));
  const entries = Object.entries({ ...(isObject(value) && value), [key]: inner });
  return Object.fromEntries(entries.filter(([, one]) => one !== undefined));
}
