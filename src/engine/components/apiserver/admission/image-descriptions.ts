import type { ConfigMap, Pod } from '../../../../model/api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../../../../model/api/object.ts';
import { inheritedKeyOf, OBSERVED } from '../../../../model/dump/cluster-copy.ts';
import { kindOf } from '../../../api/kinds/index.ts';
import { extended } from '../../../api/share.ts';
import { forbidden } from '../../../api/status.ts';
import { storageKey } from '../../../api/storage-keys.ts';
import { descriptionKey, IMAGES_CONFIG_MAP, readDescription } from '../../../os/cri/image-description.ts';
import { current, type Handling, spokenName } from '../server.ts';
import type { Admission, Plugin } from './plugin.ts';

/** The model's own plugin: checks the descriptions of a user's images, and gives each new pod those that it needs. */
export const imageDescriptions: Plugin = (handling, verb, object): Admission => {
  const { kind, metadata } = object;
  if (kind === 'ConfigMap' && metadata.name === IMAGES_CONFIG_MAP) {
    for (const [key, source] of Object.entries((object as ConfigMap).data ?? {})) {
      const read = readDescription(String(source));
      if (typeof read === 'string')
        return { status: forbidden(handling.info.resource, spokenName(object), `data[${key}]: ${read}`) };
    }
  }
  if (kind !== 'Pod' || verb !== 'create' || handling.info.subresource !== '') return { object };
  const found = current(handling, `/registry/configmaps/${metadata.namespace}/${IMAGES_CONFIG_MAP}`) as
    | ConfigMap
    | undefined;
  if (found === undefined) return { object };
  const described = Object.values(found.data ?? {}).flatMap((source) => {
    const read = readDescription(source);
    return typeof read === 'string' ? [] : [read];
  });
  const { containers = [], initContainers = [] } = (object as Pod).spec ?? {};
  const added = [...initContainers, ...containers].flatMap(({ name, image = '' }) => {
    // A description without a tag is for every tag that has none of its own.
    const names = [image, image.replace(/(:[^:/]+)?(@.*)?$/, '')];
    const [best] = names.flatMap((one) => described.filter((description) => description.image === one));
    const assumeHealthy = best?.assumeHealthy?.includes(name) ? [name] : undefined;
    return best ? [[descriptionKey(name), JSON.stringify({ ...best, assumeHealthy })]] : [];
  });
  if (added.length === 0) return { object };
  const annotations = { ...metadata.annotations, ...Object.fromEntries(added), ...inheritedBy(handling, object) };
  return { object: extended(object, { metadata: extended(metadata, { annotations }) }) };
};

/** In the copy of a real cluster, a new pod fails if all pods of its revision failed there. */
function inheritedBy(handling: Handling, pod: KubernetesObject): Record<string, string> {
  const owner = controllerOf(pod);
  const kind = owner && kindOf(owner);
  const controller = kind && current(handling, storageKey(kind, pod.metadata.namespace, owner.name));
  const observed = controller?.metadata.annotations?.[inheritedKeyOf(pod)];
  return observed === undefined ? {} : { [OBSERVED]: observed };
}
