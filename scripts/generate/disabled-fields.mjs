const SINCE_1_36 = `PodSpec.schedulingGroup PodStatus.nodeAllocatableResourceClaimStatuses VolumeMountStatus.volumeStatus
  DeviceAttribute.bools DeviceAttribute.ints DeviceAttribute.strings DeviceAttribute.versions`;

const CERTIFICATES = 'VolumeProjection.clusterTrustBundle VolumeProjection.podCertificate';

/** Fields whose feature gates are off by default. An API server knows them, and drops them without a warning. */
export const DISABLED_FIELDS = {
  1.35: `${CERTIFICATES} PodSpec.workloadRef`.split(/\s+/),
  1.36: `${CERTIFICATES} ${SINCE_1_36} CSIDriverSpec.preventPodSchedulingIfMissing Device.nodeAllocatableResourceMappings`.split(
    /\s+/,
  ),
  1.37: `${SINCE_1_36} JobSpec.scheduling ClusterTrustBundleProjection.user ConfigMapVolumeSource.defaultUser
    DownwardAPIVolumeFile.user DownwardAPIVolumeSource.defaultUser EmptyDirVolumeSource.mode GRPCAction.mode
    HTTPGetAction.protocol KeyToPath.user NodeSpec.podPreemptionPolicy PersistentVolumeClaimStatus.healthStatus
    PodCertificateProjection.user PodSpec.evictionResponders PodStatus.volumeHealth ProjectedVolumeSource.defaultUser
    SecretVolumeSource.defaultUser ServiceAccountTokenProjection.user VolumeMount.bindMountOptions
    Device.nodeAllocatableResources DeviceRequestAllocationResult.skipNodeOperations
    ResourceSliceSpec.partitionTypeAttribute ResourceSliceSpec.skipNodeOperations CSINodeStatus.storageHealth`.split(
    /\s+/,
  ),
};
