// What the OpenAPI document does not say about the Go types behind it. A pointer keeps its zero value in the stored object,
// a plain `omitempty` field loses it.

/** Strings that are pointers; those of a whole struct as `Struct.*`. */
export const POINTER_STRINGS = new Set(
  `Container.restartPolicy EphemeralContainer.restartPolicy LeaseSpec.* AppArmorProfile.* CSIVolumeSource.fsType
  ClusterTrustBundleProjection.name ClusterTrustBundleProjection.signerName ContainerStatus.stopSignal
  HostPathVolumeSource.type Lifecycle.stopSignal LoadBalancerIngress.ipMode PersistentVolumeClaimSpec.storageClassName
  PersistentVolumeClaimSpec.volumeAttributesClassName PersistentVolumeClaimSpec.volumeMode PodDNSConfigOption.value
  PodResourceClaim.resourceClaimName PodResourceClaim.resourceClaimTemplateName PodResourceClaimStatus.resourceClaimName
  PodSecurityContext.* PodSpec.hostnameOverride PodSpec.preemptionPolicy PodSpec.runtimeClassName PortStatus.error
  SeccompProfile.localhostProfile SecurityContext.* ServicePort.appProtocol ServiceSpec.internalTrafficPolicy
  ServiceSpec.ipFamilyPolicy ServiceSpec.loadBalancerClass ServiceSpec.trafficDistribution
  TopologySpreadConstraint.nodeAffinityPolicy TopologySpreadConstraint.nodeTaintsPolicy
  TypedLocalObjectReference.apiGroup TypedObjectReference.apiGroup TypedObjectReference.namespace
  VolumeMount.mountPropagation VolumeMount.recursiveReadOnly VolumeMountStatus.recursiveReadOnly
  WindowsSecurityContextOptions.* Endpoint.* EndpointPort.* PodDisruptionBudgetSpec.unhealthyPodEvictionPolicy
  PriorityClass.preemptionPolicy DeleteOptions.propagationPolicy Preconditions.*
  AzureFilePersistentVolumeSource.secretNamespace CronJobSpec.timeZone EndpointAddress.nodeName
  GlusterfsPersistentVolumeSource.endpointsNamespace HPAScalingRules.selectPolicy HTTPIngressPath.pathType
  ISCSIPersistentVolumeSource.initiatorName IngressClassParametersReference.apiGroup
  IngressClassParametersReference.namespace IngressClassParametersReference.scope IngressPortStatus.error
  IngressSpec.ingressClassName JobSpec.* JobStatus.failedIndexes LocalVolumeSource.fsType MutatingWebhook.failurePolicy
  MutatingWebhook.matchPolicy MutatingWebhook.reinvocationPolicy MutatingWebhook.sideEffects NetworkPolicyPort.protocol
  PersistentVolumeClaimStatus.currentVolumeAttributesClassName PersistentVolumeSpec.volumeAttributesClassName
  PersistentVolumeSpec.volumeMode PodFailurePolicyOnExitCodesRequirement.containerName ServiceReference.path
  StorageClass.reclaimPolicy StorageClass.volumeBindingMode SuccessPolicyRule.succeededIndexes
  ValidatingWebhook.failurePolicy ValidatingWebhook.matchPolicy ValidatingWebhook.sideEffects
  WebhookClientConfig.url CSIDriverSpec.fsGroupPolicy EndpointsPort.appProtocol RuleWithOperations.scope
  VolumeAttachmentSource.persistentVolumeName DeviceAttribute.* ResourceSliceSpec.nodeName Device.nodeName
  Validation.reason MutatingAdmissionPolicySpec.failurePolicy ResourceHealth.message DeviceTaintSelector.*`.split(
    /\s+/,
  ),
);

/** Numbers that are not pointers, by field name; the other optional ones are. */
export const PLAIN_NUMBERS = new Set(
  `minReadySeconds numberAvailable numberUnavailable observedGeneration updatedNumberScheduled availableReplicas
  readyReplicas replicas unavailableReplicas updatedReplicas fullyLabeledReplicas partition sizeBytes hostPort signal
  count failureThreshold initialDelaySeconds periodSeconds successThreshold timeoutSeconds nodePort
  healthCheckNodePort generation active failed succeeded number currentReplicas`.split(/\s+/),
);
export const POINTER_NUMBERS = new Set([
  'DeploymentSpec.replicas',
  'ReplicaSetSpec.replicas',
  'ClientIPConfig.timeoutSeconds',
  'HorizontalPodAutoscalerCondition.observedGeneration',
  'HorizontalPodAutoscalerStatus.observedGeneration',
  'MutatingWebhook.timeoutSeconds',
  'ReplicationControllerSpec.replicas',
  'RollingUpdateStatefulSetStrategy.partition',
  'StatefulSetSpec.replicas',
  'ValidatingWebhook.timeoutSeconds',
]);

/** Numbers that are stored otherwise than the document lets expect. */
export const ODD_NUMBERS = {
  'HorizontalPodAutoscalerStatus.currentReplicas': '',
  'ReplicationControllerSpec.minReadySeconds': '',
};

/** Booleans that are not pointers, by field name. */
export const PLAIN_BOOLEANS = new Set(
  `paused readOnly stdin stdinOnce tty chapAuthDiscovery chapAuthSession unschedulable hostIPC hostNetwork hostPID
  deprecated preserveUnknownFields nullable uniqueItems exclusiveMinimum exclusiveMaximum
  sslEnabled insecureSkipTLSVerify publishNotReadyAddresses globalDefault`.split(/\s+/),
);

/** Times that are stored as null while they are not set. */
export const NULL_TIMES = new Set(
  `ContainerStateRunning.startedAt ContainerStateTerminated.startedAt ContainerStateTerminated.finishedAt
  Event.firstTimestamp Event.lastTimestamp Event.eventTime EventSeries.lastObservedTime
  NamespaceCondition.lastTransitionTime NodeCondition.lastHeartbeatTime NodeCondition.lastTransitionTime
  PodCondition.lastProbeTime PodCondition.lastTransitionTime Condition.lastTransitionTime
  DaemonSetCondition.lastTransitionTime DeploymentCondition.lastUpdateTime DeploymentCondition.lastTransitionTime
  ReplicaSetCondition.lastTransitionTime`.split(/\s+/),
);

/** Optional lists that are stored as null while they are empty. */
export const NULL_LISTS = new Set([
  'Role.rules',
  'ClusterRole.rules',
  'EndpointSlice.ports',
  'HorizontalPodAutoscalerStatus.currentMetrics',
]);
