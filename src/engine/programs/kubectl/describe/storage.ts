import type { PersistentVolume, PersistentVolumeClaim, Pod } from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { accessModesText, claimNameOf, classNameOf } from '../../../api/volumes.ts';
import type { Run } from '../../laptop/program.ts';
import type { Kubectl } from '../kubectl.ts';
import { labelText } from '../print/table.ts';
import { at, listAt } from './at.ts';
import type { DescribeWriter, Texts } from './sheet.ts';
import { volumeSource } from './volumes.ts';

type List = { readonly items: readonly KubernetesObject[] };

const statusOf = (sheet: DescribeWriter, object: KubernetesObject): string => {
  const gone = object.metadata.deletionTimestamp;
  return gone ? `Terminating (lasts ${sheet.age(gone)})` : (at(object, 'status.phase') ?? '');
};

export function describeVolume(sheet: DescribeWriter, object: KubernetesObject): void {
  sheet.head(object);
  sheet.marks(object.metadata);
  sheet.field('Finalizers', `[${(object.metadata.finalizers ?? []).join(' ')}]`);
  sheet.field('StorageClass', classNameOf(object as PersistentVolume));
  sheet.field('Status', statusOf(sheet, object));
  const claim = at<Texts>(object, 'spec.claimRef');
  sheet.field('Claim', claim === undefined ? '' : `${claim.namespace}/${claim.name}`);
  sheet.field('Reclaim Policy', at(object, 'spec.persistentVolumeReclaimPolicy'));
  sheet.field('Access Modes', accessModesText(listAt(object, 'spec.accessModes')));
  sheet.field('VolumeMode', at(object, 'spec.volumeMode'));
  sheet.field('Capacity', at(object, 'spec.capacity.storage') ?? '0');
  nodeAffinity(sheet, object as PersistentVolume);
  sheet.field('Message', at(object, 'status.message') ?? '');
  sheet.line(0, 'Source:');
  volumeSource(sheet, at<object>(object, 'spec') ?? {});
}

function nodeAffinity(sheet: DescribeWriter, { spec }: PersistentVolume): void {
  const terms = spec.nodeAffinity?.required?.nodeSelectorTerms;
  sheet.field('Node Affinity', terms ? '' : '<none>');
  if (terms) sheet.field('Required Terms', '', 1);
  for (const [i, { matchExpressions = [] }] of (terms ?? []).entries()) {
    const [first = '<none>', ...more] = matchExpressions.map(
      ({ key, operator, values }) => `${key} ${operator.toLowerCase()}${values ? ` [${values.join(', ')}]` : ''}`,
    );
    sheet.field(`Term ${i}`, first, 2);
    for (const text of more) sheet.line(2, `\t${text}`);
  }
}

export function* describeClaim(sheet: DescribeWriter, object: KubernetesObject, kubectl: Kubectl): Run<void> {
  const { name, namespace } = object.metadata;
  sheet.head(object);
  sheet.field('StorageClass', classNameOf(object as PersistentVolumeClaim));
  sheet.field('Status', statusOf(sheet, object));
  sheet.field('Volume', at(object, 'spec.volumeName') ?? '');
  sheet.marks(object.metadata);
  sheet.field('Finalizers', `[${(object.metadata.finalizers ?? []).join(' ')}]`);
  const isBound = at(object, 'spec.volumeName') !== undefined;
  sheet.field('Capacity', isBound ? (at(object, 'status.capacity.storage') ?? '') : '');
  sheet.field('Access Modes', isBound ? accessModesText(listAt(object, 'status.accessModes')) : '');
  sheet.field('VolumeMode', at(object, 'spec.volumeMode'));
  const { items } = yield* kubectl.get<List>(`/api/v1/namespaces/${namespace}/pods`);
  const users = items.filter((pod) =>
    (pod as Pod).spec.volumes?.some((volume) => claimNameOf(pod as Pod, volume) === name),
  );
  sheet.list(
    'Used By',
    users.map((pod) => pod.metadata.name),
  );
}

export function describeStorageClass(sheet: DescribeWriter, object: KubernetesObject): void {
  const isDefault = object.metadata.annotations?.['storageclass.kubernetes.io/is-default-class'] === 'true';
  const expansion = at<boolean>(object, 'allowVolumeExpansion');
  sheet.head(object);
  sheet.field('IsDefaultClass', isDefault ? 'Yes' : 'No');
  sheet.field('Annotations', labelText(object.metadata.annotations));
  sheet.field('Provisioner', at(object, 'provisioner'));
  sheet.field('Parameters', labelText(at<Texts>(object, 'parameters')));
  sheet.field('AllowVolumeExpansion', expansion === undefined ? '<unset>' : expansion ? 'True' : 'False');
  const options = listAt<string>(object, 'mountOptions');
  sheet.line(0, options.length === 0 ? 'MountOptions:\t<none>' : 'MountOptions:');
  for (const option of options) sheet.line(1, option);
  sheet.field('ReclaimPolicy', at(object, 'reclaimPolicy'));
  sheet.field('VolumeBindingMode', at(object, 'volumeBindingMode'));
}
