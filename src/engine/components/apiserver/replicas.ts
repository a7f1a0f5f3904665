/** The pods of one owner differ only in names that were generated, so the checks of one hold for the next. */
import type { Container, Pod } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Kind } from '../../api/kinds/kind.ts';
import { validateCreate } from '../../api/kinds/validation.ts';
import { warningsOn } from '../../api/kinds/warnings.ts';
import { deepEqual } from '../../api/share.ts';
import type { FieldError } from '../../api/status.ts';
import { validateMetadata } from '../../api/validation/metadata.ts';

/** By `generateName`, the last pod that had neither an error nor a warning. This only saves time. */
const flawless = new Map<string, Pod>();
const MAX_OWNERS = 500;

/** What is wrong with a new object, and if nothing is, what its writer is warned of. */
export function checkNew(object: KubernetesObject, kind: Kind): { errors: FieldError[]; warnings: string[] } {
  const { generateName, name = '' } = object.metadata;
  const owner =
    kind.storage === '/registry/pods/' && generateName && isSuffixed(name, generateName) ? generateName : '';
  const last = flawless.get(owner);
  if (last !== undefined && isReplicaOf(last, object as Pod)) {
    const errors: FieldError[] = [];
    validateMetadata(errors, object.metadata, true, kind.checkName);
    return { errors, warnings: [] };
  }
  const errors = validateCreate(object, kind);
  const warnings = errors.length > 0 ? [] : warningsOn(object, undefined, kind);
  if (owner !== '' && errors.length + warnings.length === 0) {
    if (flawless.size >= MAX_OWNERS) flawless.clear();
    flawless.set(owner, object as Pod);
  }
  return { errors, warnings };
}

const SUFFIX = /^[a-z0-9]{5}$/;
const TOKEN_VOLUME = 'kube-api-access-';

const isSuffixed = (name: string, prefix: string): boolean =>
  name.startsWith(prefix) && SUFFIX.test(name.slice(prefix.length));

/** Whether the pod is the same as the other, except for its name and that of its token's volume. */
function isReplicaOf(known: Pod, pod: Pod): boolean {
  const { labels, annotations } = known.metadata;
  if (!deepEqual(labels, pod.metadata.labels) || !deepEqual(annotations, pod.metadata.annotations)) return false;
  return isSameExcept(known.spec, pod.spec, WITH_TOKEN) && hasSameMounts(known, pod);
}

const WITH_TOKEN = ['containers', 'initContainers', 'volumes'];

/** Admission adds the token as the last volume. */
function hasSameMounts({ spec: a }: Pod, { spec: b }: Pod): boolean {
  const [oldToken = '', token = ''] = [a.volumes?.at(-1)?.name, b.volumes?.at(-1)?.name];
  const isRenamed = isSuffixed(oldToken, TOKEN_VOLUME) && isSuffixed(token, TOKEN_VOLUME);
  const isSame = (old: { name: string }, one: { name: string }): boolean =>
    isSameExcept(old, one, NAME) &&
    (isRenamed && (old.name === oldToken || one.name === token)
      ? old.name === oldToken && one.name === token
      : old.name === one.name);
  const isSameContainer = (old: Container, one: Container): boolean =>
    isSameExcept(old, one, MOUNTS) &&
    // A device or a variable can name a volume too.
    one.volumeDevices === undefined &&
    !one.env?.some(({ valueFrom }) => valueFrom?.fileKeyRef) &&
    pairwise(old.volumeMounts, one.volumeMounts, isSame);
  return (
    pairwise(a.volumes, b.volumes, isSame) &&
    pairwise(a.containers, b.containers, isSameContainer) &&
    pairwise(a.initContainers, b.initContainers, isSameContainer)
  );
}

const NAME = ['name'];
const MOUNTS = ['volumeMounts'];

const pairwise = <T>(a: readonly T[] = [], b: readonly T[] = [], isSame: (a: T, b: T) => boolean): boolean =>
  a.length === b.length && a.every((one, i) => isSame(one, b[i] as T));

function isSameExcept(a: object, b: object, except: readonly string[]): boolean {
  const [left, right] = [a, b] as [Record<string, unknown>, Record<string, unknown>];
  for (const name in left)
    if (left[name] !== right[name] && !except.includes(name) && !deepEqual(left[name], right[name])) return false;
  for (const name in right) if (!(name in left) && !except.includes(name)) return false;
  return true;
}
