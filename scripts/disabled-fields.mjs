const IN_BOTH = `PodSpec.schedulingGroup PodStatus.nodeAllocatableResourceClaimStatuses VolumeMountStatus.volumeStatus
  DeviceAttribute.bools DeviceAttribute.ints DeviceAttribute.strings DeviceAttribute.versions`;

/** New fields whose feature gates are off by default. An API server knows them, and drops them without a warning. */
export const DISABLED_FIELDS = {
  1.36: `${IN_BOTH} CSIDriverSpec.preventPodSchedulingIfMissing Device.nodeAllocatableResourceMappings`.split(/\s+/),
  1.37: `${IN_BOTH} JobSpec.scheduling ClusterTrustBundleProjection.user ConfigMapVolumeSource.defaultUser
    DownwardAPIVolumeFile.user DownwardAPIVolumeSource.defaultUser EmptyDirVolumeSource.mode GRPCAction.mode
    HTTPGetAction.protocol KeyToPath.user NodeSpec.podPreemptionPolicy PersistentVolumeClaimStatus.healthStatus
    PodCertificateProjection.user PodSpec.evictionResponders PodStatus.volumeHealth ProjectedVolumeSource.defaultUser
    SecretVolumeSource.defaultUser ServiceAccountTokenProjection.user VolumeMount.bindMountOptions
    Device.nodeAllocatableResources DeviceRequestAllocationResult.skipNodeOperations
    ResourceSliceSpec.partitionTypeAttribute ResourceSliceSpec.skipNodeOperations CSINodeStatus.storageHealth`.split(
    /\s+/,
  ),
};
