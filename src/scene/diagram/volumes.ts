import type * as Api from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { roleOf } from '../../model/app-roles.ts';
import type { ObjectStore } from '../../model/object-store.ts';
import { podTemplateOf } from '../../model/references.ts';
import type { Row } from './parts.ts';

export const keepsData = (object: KubernetesObject): boolean =>
  roleOf(object) === 'store' && !/proxy|bouncer|sentinel/.test(object.metadata.name);

/** An emptyDir is mostly scratch space. Under a database it is worth knowing, because the data goes with the pod. */
export function volumesOf(store: ObjectStore, object: KubernetesObject): Row[] {
  const sizeOf = (claim?: { readonly spec?: Api.PersistentVolumeClaim['spec'] }): string | undefined =>
    claim?.spec?.resources?.requests?.storage?.toString();
  const row = (name = '', note?: string): Row => ({ sign: 'volume', name, note });
  const { volumeClaimTemplates = [] } = (object as Api.StatefulSet).spec ?? {};
  const { volumes = [] } = podTemplateOf(object)?.spec ?? {};
  const lasting = [
    ...volumeClaimTemplates.map((claim) => row(claim.metadata?.name, sizeOf(claim))),
    ...volumes.flatMap(({ name, persistentVolumeClaim: { claimName } = {}, ephemeral, hostPath, nfs, csi }) => {
      const claim = claimName && store.get('PersistentVolumeClaim', object.metadata.namespace ?? '', claimName);
      const size = claim ? sizeOf(claim as Api.PersistentVolumeClaim) : undefined;
      if (claimName) return { ...row(claimName, size), isObject: true };
      if (ephemeral) return row(name, sizeOf(ephemeral.volumeClaimTemplate));
      if (hostPath) return row(hostPath.path, 'hostPath');
      return nfs || csi ? row(name, nfs ? 'NFS' : 'CSI') : [];
    }),
  ];
  const scratch = volumes.filter(({ name, emptyDir }) => emptyDir && /data|storage|db/.test(name));
  return lasting.length > 0 || !keepsData(object) ? lasting : scratch.map(({ name }) => row(name, 'emptyDir'));
}
