import type { Volume } from '../../../../model/api/generated/types.ts';
import { labelText } from '../print/table.ts';
import type { DescribeWriter } from './sheet.ts';

export function volumes(sheet: DescribeWriter, list: readonly Volume[] | undefined, indent = ''): void {
  sheet.line(0, `${indent}Volumes:${list?.length ? '' : '\t<none>'}`);
  for (const volume of list ?? []) {
    sheet.line(1, `${indent && ' '}${volume.name}:`);
    volumeSource(sheet, volume);
  }
}

/** What a volume or a PersistentVolume is made of. */
export function volumeSource(
  sheet: DescribeWriter,
  volume: Partial<Volume> & { readonly local?: { readonly path: string } },
): void {
  const fields = (type: string, values: Readonly<Record<string, unknown>>): void => {
    sheet.field('Type', type, 2);
    for (const [name, value] of Object.entries(values)) sheet.field(name, value ?? '', 2);
  };
  const { hostPath, emptyDir, secret, configMap, persistentVolumeClaim: claim, projected, nfs, csi, local } = volume;
  if (hostPath)
    fields('HostPath (bare host directory volume)', { Path: hostPath.path, HostPathType: hostPath.type ?? '<none>' });
  else if (emptyDir)
    fields("EmptyDir (a temporary directory that shares a pod's lifetime)", {
      Medium: emptyDir.medium ?? '',
      SizeLimit: emptyDir.sizeLimit ?? '<unset>',
    });
  else if (secret)
    fields('Secret (a volume populated by a Secret)', {
      SecretName: secret.secretName,
      Optional: secret.optional === true,
    });
  else if (configMap)
    fields('ConfigMap (a volume populated by a ConfigMap)', {
      Name: configMap.name,
      Optional: configMap.optional === true,
    });
  else if (claim)
    fields('PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)', {
      ClaimName: claim.claimName,
      ReadOnly: claim.readOnly === true,
    });
  else if (nfs)
    fields('NFS (an NFS mount that lasts the lifetime of a pod)', {
      Server: nfs.server,
      Path: nfs.path,
      ReadOnly: nfs.readOnly === true,
    });
  else if (csi)
    fields('CSI (a Container Storage Interface (CSI) volume source)', {
      Driver: csi.driver,
      FSType: csi.fsType ?? '',
      ...('volumeHandle' in csi && { VolumeHandle: csi.volumeHandle }),
      ReadOnly: csi.readOnly === true,
      VolumeAttributes:
        Object.entries(csi.volumeAttributes ?? {})
          .map((pair) => `    ${pair.join('=')}`)
          .sort()
          .join('\n        \t') || '<none>',
    });
  else if (local) fields('LocalVolume (a persistent volume backed by local storage on a node)', { Path: local.path });
  else if (volume.downwardAPI) {
    fields('DownwardAPI (a volume populated by information about the pod)', {});
    sheet.line(2, 'Items:');
    for (const { fieldRef, resourceFieldRef, path } of volume.downwardAPI.items ?? [])
      sheet.line(3, `${fieldRef?.fieldPath ?? resourceFieldRef?.resource} -> ${path}`);
  } else if (volume.ephemeral) {
    const { metadata, spec } = volume.ephemeral.volumeClaimTemplate ?? {};
    fields('EphemeralVolume (an inline specification for a volume that gets created and deleted with the pod)', {
      StorageClass: spec?.storageClassName,
      Volume: spec?.volumeName,
      Labels: `    ${labelText(metadata?.labels)}`,
      Annotations: `    ${labelText(metadata?.annotations)}`,
      Capacity: '',
      'Access Modes': '',
      VolumeMode: spec?.volumeMode,
    });
  } else if (volume.image)
    fields('Image (a container image or OCI artifact)', {
      Reference: volume.image.reference,
      PullPolicy: volume.image.pullPolicy,
    });
  else if (projected) {
    fields('Projected (a volume that contains injected data from multiple sources)', {});
    for (const source of projected.sources ?? []) {
      if (source.secret) {
        sheet.field('SecretName', source.secret.name, 2);
        sheet.field('Optional', source.secret.optional === true, 2);
      } else if (source.downwardAPI) sheet.field('DownwardAPI', true, 2);
      else if (source.configMap) {
        sheet.field('ConfigMapName', source.configMap.name, 2);
        sheet.field('Optional', source.configMap.optional === true, 2);
      } else if (source.serviceAccountToken)
        sheet.field('TokenExpirationSeconds', source.serviceAccountToken.expirationSeconds ?? 3600, 2);
    }
  } else sheet.line(1, '<unknown>');
}
