import { schemaOf, type TypeSchema } from './schema.ts';

/** Strings that are a type of their own in Go, with the fields that are of it. */
const STRINGS: Readonly<Record<string, string>> = {
  AddressType: 'EndpointSlice.addressType',
  Capability: 'Capabilities.add Capabilities.drop',
  ContainerRestartPolicy: 'Container.restartPolicy',
  DNSPolicy: 'PodSpec.dnsPolicy',
  DaemonSetUpdateStrategyType: 'DaemonSetUpdateStrategy.type',
  DeploymentStrategyType: 'DeploymentStrategy.type',
  FinalizerName: 'NamespaceSpec.finalizers',
  HostPathType: 'HostPathVolumeSource.type',
  LabelSelectorOperator: 'LabelSelectorRequirement.operator',
  LimitType: 'LimitRangeItem.type',
  MountPropagationMode: 'VolumeMount.mountPropagation',
  NodeInclusionPolicy: 'TopologySpreadConstraint.nodeAffinityPolicy TopologySpreadConstraint.nodeTaintsPolicy',
  NodeSelectorOperator: 'NodeSelectorRequirement.operator',
  OSName: 'PodOS.name',
  PathType: 'HTTPIngressPath.pathType',
  PersistentVolumeAccessMode: 'PersistentVolumeClaimSpec.accessModes',
  PersistentVolumeReclaimPolicy: 'StorageClass.reclaimPolicy',
  PodConditionType: 'PodReadinessGate.conditionType',
  PodFSGroupChangePolicy: 'PodSecurityContext.fsGroupChangePolicy',
  PodPhase: 'PodStatus.phase',
  PolicyType: 'NetworkPolicySpec.policyTypes',
  PreemptionPolicy: 'PodSpec.preemptionPolicy PriorityClass.preemptionPolicy',
  ProcMountType: 'SecurityContext.procMount',
  Protocol: 'ContainerPort.protocol ServicePort.protocol EndpointPort.protocol NetworkPolicyPort.protocol',
  PullPolicy: 'Container.imagePullPolicy ImageVolumeSource.pullPolicy',
  ResourceName: 'ContainerResizePolicy.resourceName',
  ResourceQuotaScope: 'ResourceQuotaSpec.scopes ScopedResourceSelectorRequirement.scopeName',
  ResourceResizeRestartPolicy: 'ContainerResizePolicy.restartPolicy',
  RestartPolicy: 'PodSpec.restartPolicy',
  ScopeSelectorOperator: 'ScopedResourceSelectorRequirement.operator',
  SeccompProfileType: 'SeccompProfile.type',
  SecretType: 'Secret.type',
  ServiceAffinity: 'ServiceSpec.sessionAffinity',
  ServiceExternalTrafficPolicy: 'ServiceSpec.externalTrafficPolicy',
  ServiceInternalTrafficPolicy: 'ServiceSpec.internalTrafficPolicy',
  ServiceType: 'ServiceSpec.type',
  StorageMedium: 'EmptyDirVolumeSource.medium',
  TaintEffect: 'Toleration.effect Taint.effect',
  TerminationMessagePolicy: 'Container.terminationMessagePolicy',
  TolerationOperator: 'Toleration.operator',
  URIScheme: 'HTTPGetAction.scheme',
  UnhealthyPodEvictionPolicyType: 'PodDisruptionBudgetSpec.unhealthyPodEvictionPolicy',
  UnsatisfiableConstraintAction: 'TopologySpreadConstraint.whenUnsatisfiable',
  VolumeBindingMode: 'StorageClass.volumeBindingMode',
};

const RESOURCE_LISTS: ReadonlySet<string> = new Set(
  'limits requests capacity allocatable hard used overhead podFixed max min default defaultRequest maxLimitRequestRatio'.split(
    ' ',
  ),
);

/** A type as Go names it in its error sentences. */
export function goType(type: TypeSchema, struct: string, field: string): string {
  switch (type.kind) {
    case 'string': {
      const path = `${struct}.${field}`;
      if (path === 'ObjectMeta.uid') return 'types.UID';
      const name = Object.keys(STRINGS).find((key) => STRINGS[key]?.split(' ').includes(path));
      return name === undefined ? 'string' : `v1.${name}`;
    }
    case 'boolean':
      return 'bool';
    case 'double':
      return 'float64';
    case 'bytes':
      return '[]uint8';
    case 'quantity':
      return 'resource.Quantity';
    case 'struct':
      return `v1.${type.struct}`;
    case 'list':
      return `[]${goType(type.item, struct, field)}`;
    case 'map':
      if (type.item.kind === 'quantity' && RESOURCE_LISTS.has(field)) return 'v1.ResourceList';
      return `map[string]${goType(type.item, struct, field)}`;
    default:
      return type.kind;
  }
}

/** Structs that hold another one without a name in the text: its name, and the fields that are not in it. */
const EMBEDDED: Readonly<Record<string, readonly [name: string, own: string]>> = {
  ConfigMapEnvSource: ['LocalObjectReference', 'optional'],
  ConfigMapKeySelector: ['LocalObjectReference', 'key optional'],
  ConfigMapProjection: ['LocalObjectReference', 'items optional'],
  ConfigMapVolumeSource: ['LocalObjectReference', 'items defaultMode optional'],
  EphemeralContainer: ['EphemeralContainerCommon', 'targetContainerName'],
  IngressRule: ['IngressRuleValue', 'host'],
  Probe: [
    'ProbeHandler',
    'initialDelaySeconds timeoutSeconds periodSeconds successThreshold failureThreshold terminationGracePeriodSeconds',
  ],
  SecretEnvSource: ['LocalObjectReference', 'optional'],
  SecretKeySelector: ['LocalObjectReference', 'key optional'],
  SecretProjection: ['LocalObjectReference', 'items optional'],
  Volume: ['VolumeSource', 'name'],
};

/** The names on the way from an object of a kind to a field, as Go tells them: those of embedded structs too. */
export function goPath(kind: string, path: readonly (string | number)[], version?: string): string[] {
  const names: string[] = [];
  let type: TypeSchema | undefined = { kind: 'struct', struct: kind };
  for (const part of path) {
    if (type?.kind === 'struct') {
      const [inner, own] = EMBEDDED[type.struct] ?? [];
      if (inner !== undefined && own?.split(' ').includes(String(part)) === false) names.push(inner);
      names.push(String(part));
      type = schemaOf(type.struct, version).fields.get(String(part))?.type;
    } else if (type?.kind === 'list' || type?.kind === 'map') type = type.item;
  }
  return names;
}
