import { type KubernetesVersion, minorOf } from './releases.ts';

/**
 * Every difference between the modelled versions, with the first version that has it. A feature has the name of its
 * feature gate where Kubernetes has one. The comments become docs/reference/versions.md.
 */
export const FEATURES = {
  // API server

  /** A StatefulSet keeps and honours its `maxUnavailable`. */
  MaxUnavailableStatefulSet: '1.37',
  /** MutatingAdmissionPolicies and their bindings are served, and change objects with CEL. */
  MutatingAdmissionPolicy: '1.36',
  /** ClusterTrustBundles are stored, with a warning that nothing acts on them. */
  ClusterTrustBundle: '1.37',
  /** PodCertificateRequests are stored, with a warning that nothing acts on them. */
  PodCertificateRequest: '1.37',
  /** DeviceTaintRules are stored, with a warning that nothing acts on them. */
  DRADeviceTaintRules: '1.37',
  /** StorageVersionMigrations are stored, with a warning that nothing acts on them. */
  StorageVersionMigrator: '1.37',
  /** Addresses with leading zeros and CIDRs such as `10.0.0.1/24` are refused, unless the object already has them. */
  StrictIPCIDRValidation: '1.36',
  /** The name of a Service may start with a digit. */
  RelaxedServiceNameValidation: '1.36',
  /** A Service with `externalIPs` gets a warning that the field is deprecated. */
  ExternalIPsWarning: '1.36',
  /** The resources of a suspended Job's containers can be changed. */
  MutablePodResourcesForSuspendedJobs: '1.36',
  /** Init containers can be resized in place, and only sidecars may have the resize policy `RestartContainer`. */
  InPlacePodVerticalScalingInitContainers: '1.36',
  /** A number in a custom resource has to fit its format, such as `int32`. */
  CustomResourceNumberFormats: '1.36',
  /** Some errors about StorageClasses, autoscalers, Jobs, restart rules and a few other fields are worded differently. */
  RewordedValidation: '1.36',
  /** `kubectl get nodes -o wide` shows the architecture after the kernel version. */
  NodeArchitectureColumn: '1.36',
  /** `kubectl get ingressclass` marks the default class. */
  DefaultIngressClassColumn: '1.36',
  /** `kubectl get crd` shows each definition's scope and versions, and more with `-o wide`. */
  DefinitionColumns: '1.37',
  /** `kubectl get storageclass` marks only the default class that takes effect. */
  OneDefaultStorageClassColumn: '1.37',
  /** An empty `resources` in a pod's spec no longer makes the pod `BestEffort`. */
  EmptyPodResourcesKeepQOS: '1.37',
  /** An image volume needs a `reference` in a pod template too. */
  TemplateImageVolumeReference: '1.37',
  /** A CSIDriver keeps `preventPodSchedulingIfMissing`, with a warning that the scheduler ignores it. */
  VolumeLimitScaling: '1.37',

  // Admission and authorization

  /** The API server refuses a resize at once if the pod would request more than its node has. */
  PodResizeValidator: '1.36',
  /** The admission plugins JobValidation, PodGroupProtection and PodGroupWorkloadExists exist, and are idle by default. */
  WorkloadAdmissionPlugins: '1.36',
  /** Verbs such as `impersonate:user-info` and `impersonate-on:user-info:list` allow impersonation for certain requests only. */
  ConstrainedImpersonation: '1.36',
  /** The API server shows its version and uptime at `/statusz`, and its flags at `/flagz`. */
  ComponentStatusz: '1.36',
  /** An admission policy, binding or webhook configuration whose name ends in `.static.k8s.io` gets a warning. */
  StaticAdmissionNameWarning: '1.36',
  /** The names of new admission policies, bindings and webhook configurations must not end in `.static.k8s.io`. */
  ManifestBasedAdmissionControlConfig: '1.37',
  /** Admission webhooks are no longer called for token and access reviews. */
  ExcludeAdmissionWebhookVirtualResources: '1.37',
  /** The Pod Security Standards allow the sysctls `net.ipv4.tcp_slow_start_after_idle` and `net.ipv4.tcp_notsent_lowat`. */
  PodSecurityTcpSysctls: '1.37',

  // Scheduler

  /** NodeResourcesBalancedAllocation scores how much a pod improves a node's balance, so pods may land on other nodes. */
  BalanceImprovementScore: '1.36',
  /** ImageLocality also prefers nodes that have the images of a pod's image volumes. */
  ImageVolumeLocality: '1.36',
  /** Nodes declare their features, and a pod that needs one is placed only on a node that declares it. */
  NodeDeclaredFeatures: '1.36',
  /** ImageLocality gives an image volume no more weight than a container's image. */
  ImageVolumeLocalityWeight: '1.37',
  /** `FailedScheduling` names the node and counts the victims of a preemption, and no longer mentions claims to deallocate. */
  PreemptionMessage: '1.37',

  // Controllers

  /** The ReplicaSet, StatefulSet, DaemonSet and Job controllers wait until their caches show their own writes. */
  StaleControllerConsistency: '1.36',
  /** A Job that is suspended loses its `startTime`, and its pods' placement can be changed again. */
  MutableSchedulingDirectivesForSuspendedJobs: '1.36',
  /** A StatefulSet reports no failure if a pod that it deletes is already gone. */
  StatefulSetIgnoresMissingPod: '1.36',
  /** A HorizontalPodAutoscaler has a `generation`, and its status an `observedGeneration`. */
  HPAGeneration: '1.37',
  /** A HorizontalPodAutoscaler acts as soon as it is created or edited, instead of up to 15 seconds later. */
  HPAImmediateSync: '1.37',
  /** A HorizontalPodAutoscaler with an object or external metric accepts `minReplicas: 0`, and each one that has scaled reports `ScaledToZero`. */
  HPAScaleToZero: '1.37',
  /** With `OnDelete`, a StatefulSet's `currentRevision` catches up once all its pods have been replaced. */
  OnDeleteCurrentRevision: '1.37',
  /** The node controller reads a Lease from the API server before it declares the node unreachable. */
  NodeControllerLeaseCircuitBreaker: '1.37',
  /** A bound PersistentVolumeClaim has the condition `Unused`. */
  PersistentVolumeClaimUnusedSinceTime: '1.37',
  /** The role of the claim protection controller allows it to update the status of claims. */
  ClaimProtectionWritesStatus: '1.36',

  // kubelet

  /** `PodReadyToStartContainers` turns true as soon as the sandbox is ready, before any image is pulled. */
  SandboxReadyBeforePull: '1.36',
  /** The kubelet reports a container as soon as it has started it, instead of up to a second later. */
  PLEGOnDemandRelist: '1.36',
  /** A restart rule with the action `RestartAllContainers` restarts the whole pod in place, beginning with its init containers. */
  RestartAllContainersOnContainerExits: '1.36',
  /** The resources of a pod as a whole can be resized in place, and its status reports them. */
  InPlacePodLevelResourcesVerticalScaling: '1.36',
  /** `PodReadyToStartContainers` says why it is false. */
  SandboxConditionMessage: '1.37',
  /** Exec readiness probes keep running while a pod terminates, instead of failing with `context canceled`. */
  ExecProbesDuringTermination: '1.37',
  /** A missing image pull secret causes an Event only after a pull has failed. */
  PullSecretEventsAfterFailure: '1.37',
  /** A pod is evicted when a sidecar exceeds its own `ephemeral-storage` limit. */
  SidecarStorageLimits: '1.37',
  /** The kubelet treats `net.ipv4.tcp_slow_start_after_idle` and `net.ipv4.tcp_notsent_lowat` as safe sysctls. */
  KubeletTcpSysctls: '1.37',
  /** The kubelet knows `tlsCurvePreferences`, `memoryReservationPolicy` and this version's feature gates, among which `GitRepoVolumeDriver` is locked off and `NodeLogQuery` on. */
  KubeletSettings136: '1.36',
  /** The kubelet refuses cAdvisor's old flags, such as `--containerd`, knows `defaultPodSysctls`, and has `HostnameOverride` locked on. */
  KubeletSettings137: '1.37',

  // kube-proxy

  /** The size that kube-proxy computes for the connection table stops at 1,048,576. */
  ConntrackMaxCap: '1.36',
  /** In nftables mode, a Service's chain rewrites the address itself, and endpoints have chains only with session affinity. */
  NFTablesDirectDNAT: '1.36',
  /** In nftables mode, a Service with one endpoint has no map. */
  NFTablesSingleEndpoint: '1.37',
  /** kube-proxy warns if no mode is set, and says when the IPVS mode will be removed. */
  KubeProxyModeWarnings: '1.37',
  /** kube-proxy exits when its Node is deleted or gets another address. */
  KubeProxyExitsWithNode: '1.37',

  // kubeadm

  /** `kubeadm config validate` checks an UpgradeConfiguration, and warns of `v1beta3` without `--allow-deprecated-api`. */
  KubeadmStricterValidation: '1.36',
  /** Before an upgrade, kubeadm waits up to a minute for a test Job. Orrery's kubeadm 1.35 says that it skips this check. */
  KubeadmHealthCheckJob: '1.36',
  /** The control plane accepts `--tls-curve-preferences`, which has no effect in Orrery. */
  TLSCurvePreferencesFlag: '1.36',
  /** The controller manager accepts `--concurrent-resourceclaim-syncs`, which has no effect in Orrery. */
  ResourceClaimSyncsFlag: '1.36',
  /** The controller manager accepts `--concurrent-disruption-syncs`, which has no effect in Orrery. */
  DisruptionSyncsFlag: '1.37',
  /** kubeadm refuses configuration files of `v1beta3`. */
  KubeadmWithoutV1beta3: '1.37',
  /** kubeadm sets an empty `mode` of kube-proxy to `iptables`, and warns about `ipvs`. */
  KubeadmExplicitProxyMode: '1.37',

  // kubectl

  /** `kubectl version` reports Kustomize v5.8.1 instead of v5.7.1. */
  KubectlKustomize58: '1.36',
  /** `kubectl apply --dry-run=client` shows the merged object, and says `unchanged` if nothing would change. */
  KubectlMergedDryRun: '1.36',
  /** `kubectl debug` uses the `general` profile by default, instead of `legacy`. */
  KubectlGeneralDebugProfile: '1.36',
  /** `kubectl describe` leaves out the Events for several objects or a prefix of a name, unless `--show-events` is given. */
  KubectlEventsOfOneObject: '1.36',
  /** `kubectl describe` shows a Service's `appProtocol`, a CronJob's time zone and a node's ResourceSlices, and no version of kube-proxy. */
  KubectlDescribeMoreFields: '1.36',
  /** `kubectl describe` keeps the capitals of acronyms in the field names of custom resources. */
  KubectlDescribeAcronyms: '1.36',
  /** `kubectl diff --show-secrets` shows the values of Secrets. */
  KubectlShowSecrets: '1.36',
  /** `kubectl explain` accepts `-R` for `--recursive`. */
  KubectlExplainShorthand: '1.36',
  /** `kubectl explain` prints the `externalDocs` of a schema. */
  KubectlExplainExternalDocs: '1.36',
  /** `kubectl attach` and `run` accept `--detach-keys`, which has no effect here, and always say how to attach again. */
  KubectlDetachKeys: '1.36',
  /** `kubectl label` says `modified` when it both adds and removes labels, and sends no patch when nothing changes. */
  KubectlLabelModified: '1.36',
  /** `kubectl logs -f` waits for a container that has not started yet. */
  KubectlLogsRetry: '1.36',
  /** `kubectl logs`, `exec` and `attach` list the pod's containers when a name is wrong. */
  KubectlContainerNames: '1.36',
  /** `kubectl run -i` prints what the container wrote before kubectl attached to it. */
  KubectlLogsBeforeAttach: '1.36',
  /** `kubectl rollout undo` warns about objects that are managed with `kubectl apply`. */
  KubectlUndoWarning: '1.36',
  /** `kubectl scale -o yaml` shows the new number of replicas. */
  KubectlScaleShowsCount: '1.36',
  /** `kubectl wait` waits for every `--for`, instead of only the last one. */
  KubectlWaitForSeveral: '1.36',
  /** `kubectl drain` no longer says "cannot delete" twice about pods without a controller. */
  KubectlDrainMessage: '1.36',
  /** kubectl suggests a command for `ls`, `remove`, `inspect` and `stats`. */
  KubectlMoreSuggestions: '1.36',
  /** `kubectl kuberc` shows and sets aliases and default flags, in a file that 1.35 already applies. */
  KubectlKuberc: '1.36',
  /** `kubectl explain --max-depth` limits the depth of `--recursive`. */
  KubectlExplainMaxDepth: '1.37',
  /** kubectl knows the flag `--proxy-url`, and says that proxies are not modelled. */
  KubectlProxyURL: '1.37',
  /** `kubectl describe` shows a StatefulSet's Service, pod management policy and claim retention policy. */
  KubectlDescribeStatefulSet: '1.37',
  /** `kubectl describe` writes `successThreshold` and `failureThreshold` for a probe's `#success` and `#failure`. */
  KubectlProbeThresholds: '1.37',
  /** `kubectl run` lists the valid policies in its errors, deprecates `-f`, and prints the pod before its Service. */
  KubectlRunValidation: '1.37',
  /** kubectl names the group of a resource type that the server does not have. */
  KubectlUnknownGroup: '1.37',
  /** kubectl refuses `get -L` with custom columns, `annotate --list` with `-o`, and extra arguments before the `--` of `exec`. */
  KubectlRefusesIgnoredArguments: '1.37',
  /** `kubectl top pod --field-selector` selects by any field that pods can be selected by. */
  KubectlTopFieldSelector: '1.37',
} as const satisfies Record<string, KubernetesVersion>;

export type Feature = keyof typeof FEATURES;

/** Whether a program of this version, such as `v1.36.3`, has the feature. A component passes `env.version`. */
export const hasFeature = (version: string | undefined, feature: Feature): boolean =>
  version !== undefined && minorOf(version) >= minorOf(FEATURES[feature]);
