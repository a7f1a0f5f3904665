import type { PersistentVolumeClaim, StorageClass } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { decode } from '../../api/kinds/decode.ts';
import { applyDefaults } from '../../api/kinds/defaults.ts';
import { kindOf, kinds, storageKeyOf } from '../../api/kinds/index.ts';
import type { Kind } from '../../api/kinds/kind.ts';
import { prepareForCreate } from '../../api/kinds/strategy.ts';
import { localPathAddon } from '../../api/local-path-addon.ts';
import { classNameOf, LOCAL_PATH, LOCAL_PATH_NAMESPACE } from '../../api/volumes.ts';
import { complete } from './bootstrap.ts';
import { current, type Handling, type Result, unchanged } from './server.ts';

/** If a cluster has no provisioner, as one without addons, it is stored together with the first claim that needs it. */
export function withProvisioner(handling: Handling, result: Result): Result {
  if (handling.info.resource !== kinds.persistentvolumeclaims || result.type !== 'write' || !result.object)
    return result;
  const claim = result.object as PersistentVolumeClaim;
  const storageClass = current(handling, kinds.storageclasses.storage + classNameOf(claim)) as StorageClass | undefined;
  const isNeeded = storageClass?.provisioner === LOCAL_PATH && handling.state.config.provisioner === LOCAL_PATH;
  if (!isNeeded || current(handling, kinds.namespaces.storage + LOCAL_PATH_NAMESPACE)) return result;
  const puts = localPathAddon().flatMap((sent) => {
    const key = storageKeyOf(sent) as string;
    if (current(handling, key)) return [];
    const { object } = decode(kindOf(sent) as Kind, sent) as { object: KubernetesObject };
    return { op: 'put', key, value: complete({ ...prepareForCreate(applyDefaults(object)) }, handling.env) } as const;
  });
  return {
    ...result,
    compare: [...result.compare, ...puts.map(({ key }) => unchanged(key, undefined))],
    operations: [...result.operations, ...puts],
  };
}
