import type { ObjectMeta } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { emptyObject } from '../field-reader.ts';
import { deepEqual, extended, put } from '../share.ts';
import { kindNamed } from './index.ts';
import { hasStatus, type Kind } from './kind.ts';

/**
 * A defaulted object as it may go to validation and storage: nothing in it that only the server may say.
 * Uid, name, creation time and resourceVersion are the store's business.
 * Source: pkg/registry/<group>/<resource>/strategy.go (PrepareForCreate),
 * staging/src/k8s.io/apiserver/pkg/registry/rest/create.go
 */
export function prepareForCreate<Any extends KubernetesObject>(
  object: Any,
  kind: Kind | undefined = kindNamed(object.kind),
  version?: string,
): Any {
  const fresh: KubernetesObject = put(object, 'metadata', freshMetadata(object.metadata));
  if (kind === undefined) return fresh as Any;
  return (kind.prepareForCreate?.(fresh, version) ?? started(kind, fresh, version)) as Any;
}

/**
 * The object that replaces `old`: fields that the path does not own are taken from `old`, metadata that no
 * writer may lose is kept, and the generation counts changes. `subresource` is '' for the main resource.
 * Source: pkg/registry/<group>/<resource>/strategy.go (PrepareForUpdate),
 * staging/src/k8s.io/apiserver/pkg/registry/rest/update.go
 */
export function prepareForUpdate<Any extends KubernetesObject>(
  object: Any,
  old: Any,
  subresource = '',
  kind: Kind | undefined = kindNamed(object.kind),
  version?: string,
): Any {
  const kept: KubernetesObject =
    object.metadata === old.metadata ? object : put(object, 'metadata', keptMetadata(object.metadata, old.metadata));
  if (kind === undefined) return kept as Any;
  return (kind.prepareForUpdate?.(kept, old, subresource, version) ??
    replaced(kind, kept, old, subresource, version)) as Any;
}

function freshMetadata(metadata: ObjectMeta): ObjectMeta {
  const { deletionTimestamp, deletionGracePeriodSeconds, generation, selfLink } = metadata;
  const isFresh =
    deletionTimestamp === undefined &&
    deletionGracePeriodSeconds === undefined &&
    generation === undefined &&
    selfLink === undefined;
  if (isFresh) return metadata;
  const fresh = { ...metadata };
  delete fresh.deletionTimestamp;
  delete fresh.deletionGracePeriodSeconds;
  delete fresh.generation;
  delete fresh.selfLink;
  return fresh;
}

/** An empty field means "as it is", and neither deletion nor generation is for clients to say. */
function keptMetadata(metadata: ObjectMeta, old: ObjectMeta): ObjectMeta {
  let out = metadata;
  for (const key of KEPT_WHEN_EMPTY)
    if (out[key] === undefined && old[key] !== undefined) out = put(out, key, old[key]);
  out = put(out, 'generation', old.generation);
  return put(out, 'selfLink', undefined);
}

const KEPT_WHEN_EMPTY = [
  'uid',
  'creationTimestamp',
  'deletionTimestamp',
  'deletionGracePeriodSeconds',
] as const satisfies readonly (keyof ObjectMeta)[];

interface WithSpec extends KubernetesObject {
  spec?: unknown;
  status?: unknown;
}

/** The object at its beginning: generation 1 and an empty status, where its kind has them. */
function started(kind: Kind, object: KubernetesObject, version?: string): KubernetesObject {
  let out: WithSpec = object;
  if (kind.hasGeneration) out = put(out, 'metadata', extended(out.metadata, { generation: 1 }));
  if (hasStatus(kind) && !kind.keepsFirstStatus) out = { ...out, status: emptyObject(`${kind.kind}Status`) };
  return kind.finish?.(out, undefined, version) ?? out;
}

function replaced(
  kind: Kind,
  object: WithSpec,
  old: WithSpec,
  subresource: string,
  version?: string,
): KubernetesObject {
  if (subresource === 'status') {
    const out = put(object, 'spec', old.spec);
    if (kind.keptByStatus === undefined || out.metadata === old.metadata) return out;
    let { metadata } = out;
    for (const key of kind.keptByStatus) metadata = put(metadata, key, old.metadata[key]);
    return put(out, 'metadata', metadata);
  }
  const out = hasStatus(kind) ? put(object, 'status', old.status) : object;
  const isNew = kind.hasGeneration && (!deepEqual(out.spec, old.spec) || kind.isNewGeneration?.(out, old) === true);
  const generation = (old.metadata.generation ?? 0) + 1;
  const counted = isNew ? put(out, 'metadata', { ...out.metadata, generation }) : out;
  return kind.finish?.(counted, old, version) ?? counted;
}
