import type * as Api from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { bytes } from '../../../model/api/quantity.ts';
import { belongsToNode, dataPlaceOf } from '../../../model/apps/workload-data.ts';
import { isAssumed } from '../../../model/objects/assumed.ts';
import type { ObjectStore } from '../../../model/objects/object-store.ts';
import { volumesIn } from '../../../model/objects/references.ts';
import type { Row } from './parts.ts';

const bytesOf = ({ note = '' }: Row): number => (/^\d/.test(note) ? bytes(note) : 0);

/** An emptyDir is mostly scratch space. Under a database it is worth knowing, because the data goes with the pod. */
export function volumesOf(store: ObjectStore, object: KubernetesObject): Row[] {
  const sizeOf = (claim?: { readonly spec?: Api.PersistentVolumeClaim['spec'] }): string | undefined =>
    claim?.spec?.resources?.requests?.storage?.toString();
  const row = (name = '', note?: string): Row => ({ sign: 'volume', name, note });
  const { volumeClaimTemplates = [] } = (object as Api.StatefulSet).spec ?? {};
  const volumes = volumesIn(object);
  const lasting = [
    ...volumeClaimTemplates.map((claim) => row(claim.metadata?.name, sizeOf(claim))),
    ...volumes.flatMap(({ name, persistentVolumeClaim: { claimName } = {}, ephemeral, hostPath, nfs, csi }) => {
      const claim = claimName && store.get('PersistentVolumeClaim', object.metadata.namespace ?? '', claimName);
      const size = claim && !isAssumed(claim) ? sizeOf(claim as Api.PersistentVolumeClaim) : undefined;
      if (claimName) return { ...row(claimName, size), isObject: true };
      if (ephemeral) return row(name, sizeOf(ephemeral.volumeClaimTemplate));
      if (hostPath) return belongsToNode(hostPath.path) ? [] : row(hostPath.path, 'hostPath');
      return nfs || csi ? row(name, nfs ? 'NFS' : 'CSI') : [];
    }),
  ];
  const ofNode = volumes.flatMap(({ hostPath }) => (hostPath && belongsToNode(hostPath.path) ? hostPath.path : []));
  const { place, path } = dataPlaceOf(store, object) ?? {};
  return [
    ...(place === 'emptyDir' ? [row(path, place)] : []),
    ...lasting.sort((one, other) => bytesOf(other) - bytesOf(one)),
    ...(ofNode.length > 0
      ? [row(ofNode.length > 1 ? `${ofNode[0]} +${ofNode.length - 1}` : ofNode[0], 'hostPath')]
      : []),
  ];
}
