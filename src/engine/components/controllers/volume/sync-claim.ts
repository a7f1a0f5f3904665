import type { PersistentVolume, PersistentVolumeClaim, Pod } from '../../../../model/api/generated/types.ts';
import { objectKey } from '../../../api/client/informer.ts';
import { replacing } from '../../../api/client/writes.ts';
import { deepEqual } from '../../../api/share.ts';
import {
  annotated,
  claimedBy,
  isFullyBound,
  isReservedFor,
  mismatchOf,
  UNCLAIMED,
  volumesFor,
} from '../../../api/volume-matching.ts';
import {
  BIND_COMPLETED,
  BOUND_BY_CONTROLLER,
  classNameOf,
  defaultClassOf,
  namesClass,
  SELECTED_NODE,
  STORAGE_PROVISIONER,
} from '../../../api/volumes.ts';
import { type ControllerContext, DONE, type Outcome } from '../controller.ts';
import { classesIn, volumesIn } from './stores.ts';
import { inPhase } from './sync-volume.ts';

/** The next write that a claim needs; `pods` are those that use it. Source: pkg/controller/volume/persistentvolume/pv_controller.go */
export function syncClaim(claim: PersistentVolumeClaim, pods: readonly Pod[], context: ControllerContext): Outcome {
  const { volumeName } = claim.spec;
  if (!volumeName) return findVolume(claim, pods, context);
  const volume = volumesIn(context).get(volumeName);
  if (isFullyBound(claim)) {
    if (!volume)
      return lose(
        claim,
        'ClaimLost',
        'Bound claim has lost its PersistentVolume. Data on the volume is lost!',
        context,
      );
    if (!volume.spec.claimRef || isReservedFor(volume, claim)) return bind(volume, claim, context);
    return lose(
      claim,
      'ClaimMisbound',
      'Two claims are bound to the same volume, this one is bound incorrectly',
      context,
    );
  }
  if (!volume) return DONE;
  const mismatch = mismatchOf(volume, claim);
  if (volume.spec.claimRef ? isReservedFor(volume, claim) : mismatch === undefined) return bind(volume, claim, context);
  if (volume.spec.claimRef)
    context.event(claim, 'Warning', 'FailedBinding', `volume "${volumeName}" already bound to a different claim.`);
  else
    context.event(claim, 'Warning', 'VolumeMismatch', `Cannot bind to requested volume "${volumeName}": ${mismatch}`);
  return DONE;
}

function findVolume(claim: PersistentVolumeClaim, pods: readonly Pod[], context: ControllerContext): Outcome {
  const volumes = volumesIn(context);
  const classes = classesIn(context);
  // Then it is the scheduler that chooses among the free volumes.
  const isDelayed = classes.get(classNameOf(claim))?.volumeBindingMode === 'WaitForFirstConsumer';
  const [best] = volumesFor(claim, [
    ...volumes.by('claim', objectKey(claim)),
    ...(isDelayed ? [] : volumes.by('claim', UNCLAIMED)),
  ]);
  if (best) return bind(best, claim, context);
  const storageClassName = namesClass(claim) ? undefined : defaultClassOf(classes.values())?.metadata.name;
  if (storageClassName) return { calls: [replacing({ ...claim, spec: { ...claim.spec, storageClassName } })] };
  if (isDelayed && claim.metadata.annotations?.[SELECTED_NODE] === undefined) tellOfWait(claim, pods, context);
  else if (classNameOf(claim) !== '') return askProvisioner(claim, context);
  else
    context.event(
      claim,
      'Normal',
      'FailedBinding',
      'no persistent volumes available for this claim and no storage class is set',
    );
  return DONE;
}

function tellOfWait(claim: PersistentVolumeClaim, pods: readonly Pod[], context: ControllerContext): void {
  const names = pods.filter(({ spec }) => !spec.nodeName).map(({ metadata }) => metadata.name);
  if (names.length === 0)
    context.event(claim, 'Normal', 'WaitForFirstConsumer', 'waiting for first consumer to be created before binding');
  else
    context.event(
      claim,
      'Normal',
      'WaitForPodScheduled',
      `waiting for pod${names.length > 1 ? 's' : ''} ${names.join(',')} to be scheduled`,
    );
}

/** Plugins that were part of Kubernetes, and the drivers that took over. Source: staging/src/k8s.io/csi-translation-lib/plugins */
const MIGRATED = new Map([
  ['kubernetes.io/aws-ebs', 'ebs.csi.aws.com'],
  ['kubernetes.io/gce-pd', 'pd.csi.storage.gke.io'],
  ['kubernetes.io/azure-disk', 'disk.csi.azure.com'],
  ['kubernetes.io/azure-file', 'file.csi.azure.com'],
  ['kubernetes.io/cinder', 'cinder.csi.openstack.org'],
  ['kubernetes.io/vsphere-volume', 'csi.vsphere.vmware.com'],
]);

function askProvisioner(claim: PersistentVolumeClaim, context: ControllerContext): Outcome {
  const named = classesIn(context).get(classNameOf(claim))?.provisioner;
  const provisioner = MIGRATED.get(named ?? '') ?? named;
  if (provisioner === undefined || provisioner.startsWith('kubernetes.io/')) {
    const why = provisioner
      ? `no volume plugin matched name: ${provisioner}`
      : `storageclass.storage.k8s.io "${classNameOf(claim)}" not found`;
    context.event(claim, 'Warning', 'ProvisioningFailed', why);
    return DONE;
  }
  if (claim.metadata.annotations?.[STORAGE_PROVISIONER] !== provisioner)
    return {
      calls: [
        replacing(
          annotated(claim, {
            'volume.beta.kubernetes.io/storage-provisioner': provisioner,
            [STORAGE_PROVISIONER]: provisioner,
          }),
        ),
      ],
    };
  const message = `Waiting for a volume to be created either by the external provisioner '${provisioner}' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered.`;
  context.event(claim, 'Normal', 'ExternalProvisioning', message);
  return DONE;
}

/** Four writes, the volume's first: of two claims that want it, the second meets a conflict. */
function bind(volume: PersistentVolume, claim: PersistentVolumeClaim, context: ControllerContext): Outcome {
  if (volume.spec.claimRef?.uid !== claim.metadata.uid) return { calls: [replacing(claimedBy(volume, claim))] };
  if (volume.status?.phase !== 'Bound') return inPhase(volume, 'Bound', context);
  if (!isFullyBound(claim)) {
    const marks = { [BIND_COMPLETED]: 'yes', ...(!claim.spec.volumeName && { [BOUND_BY_CONTROLLER]: 'yes' }) };
    return {
      calls: [replacing({ ...annotated(claim, marks), spec: { ...claim.spec, volumeName: volume.metadata.name } })],
    };
  }
  // Once it is bound, its size is for those to say who expand it.
  const { capacity } = claim.status?.phase === 'Bound' ? claim.status : volume.spec;
  const status = { ...claim.status, phase: 'Bound', accessModes: volume.spec.accessModes, capacity };
  return deepEqual(status, claim.status) ? DONE : { calls: [replacing({ ...claim, status }, '/status')] };
}

function lose(claim: PersistentVolumeClaim, reason: string, message: string, context: ControllerContext): Outcome {
  if (claim.status?.phase === 'Lost') return DONE;
  context.event(claim, 'Warning', reason, message);
  return { calls: [replacing({ ...claim, status: { phase: 'Lost' } }, '/status')] };
}
