import type { LabelSelector } from '../../../model/api/generated/types.ts';
import { schemaOf, type TypeSchema } from '../schema.ts';
import { Verbatim } from '../status.ts';

/** Order of fields where it is not alphabetical; structs that are not listed are rare in a spec. */
const ORDER: Record<string, string> = {
  AppArmorProfile: 'type localhostProfile',
  CSIPersistentVolumeSource:
    'driver volumeHandle readOnly fsType volumeAttributes controllerPublishSecretRef nodeStageSecretRef nodePublishSecretRef controllerExpandSecretRef nodeExpandSecretRef',
  CSIVolumeSource: 'driver readOnly fsType volumeAttributes nodePublishSecretRef',
  ConfigMapKeySelector: 'name key optional',
  ConfigMapProjection: 'name items optional',
  ConfigMapVolumeSource: 'name items defaultMode optional',
  Container:
    'name image command args workingDir ports envFrom env resources resizePolicy restartPolicy restartPolicyRules volumeMounts volumeDevices livenessProbe readinessProbe startupProbe lifecycle terminationMessagePath terminationMessagePolicy imagePullPolicy securityContext stdin stdinOnce tty',
  ContainerPort: 'name hostPort containerPort protocol hostIP',
  DaemonSetUpdateStrategy: 'type rollingUpdate',
  DeploymentStrategy: 'type rollingUpdate',
  DownwardAPIVolumeFile: 'path fieldRef resourceFieldRef mode',
  DownwardAPIVolumeSource: 'items defaultMode',
  EnvFromSource: 'prefix configMapRef secretRef',
  EnvVarSource: 'fieldRef resourceFieldRef configMapKeyRef secretKeyRef fileKeyRef',
  FileKeySelector: 'volumeName path key optional',
  HTTPGetAction: 'path port host scheme httpHeaders',
  HostAlias: 'ip hostnames',
  ImageVolumeSource: 'reference pullPolicy',
  KeyToPath: 'key path mode',
  LifecycleHandler: 'exec httpGet tcpSocket sleep',
  LocalVolumeSource: 'path fsType',
  NFSVolumeSource: 'server path readOnly',
  NodeAffinity: 'requiredDuringSchedulingIgnoredDuringExecution preferredDuringSchedulingIgnoredDuringExecution',
  PersistentVolumeClaimSpec:
    'accessModes selector resources volumeName storageClassName volumeMode dataSource dataSourceRef volumeAttributesClassName',
  // Only where its data is: nothing else of it is ever shown.
  PersistentVolumeSpec:
    'gcePersistentDisk awsElasticBlockStore hostPath glusterfs nfs rbd quobyte iscsi flexVolume cinder cephfs fc flocker azureFile vsphereVolume azureDisk photonPersistentDisk portworxVolume scaleIO local storageos csi',
  PodAffinity: 'requiredDuringSchedulingIgnoredDuringExecution preferredDuringSchedulingIgnoredDuringExecution',
  PodAffinityTerm: 'labelSelector namespaces topologyKey namespaceSelector matchLabelKeys mismatchLabelKeys',
  PodDNSConfig: 'nameservers searches options',
  PodFailurePolicyOnPodConditionsPattern: 'type status',
  PodSecurityContext:
    'seLinuxOptions windowsOptions runAsUser runAsGroup runAsNonRoot supplementalGroups supplementalGroupsPolicy fsGroup fsGroupChangePolicy sysctls seccompProfile appArmorProfile seLinuxChangePolicy',
  PodSpec:
    'volumes initContainers containers ephemeralContainers restartPolicy terminationGracePeriodSeconds activeDeadlineSeconds dnsPolicy nodeSelector serviceAccountName automountServiceAccountToken nodeName securityContext imagePullSecrets hostname subdomain setHostnameAsFQDN affinity schedulerName tolerations hostAliases priorityClassName priority preemptionPolicy dnsConfig readinessGates runtimeClassName overhead enableServiceLinks topologySpreadConstraints os schedulingGates resourceClaims resources hostnameOverride workloadRef schedulingGroup',
  PreferredSchedulingTerm: 'weight preference',
  Probe:
    'exec httpGet tcpSocket grpc initialDelaySeconds timeoutSeconds periodSeconds successThreshold failureThreshold terminationGracePeriodSeconds',
  ProjectedVolumeSource: 'sources defaultMode',
  ResourceFieldSelector: 'containerName resource divisor',
  ResourceRequirements: 'limits requests claims',
  RollingUpdateDaemonSet: 'maxUnavailable maxSurge',
  RollingUpdateDeployment: 'maxUnavailable maxSurge',
  SELinuxOptions: 'user role type level',
  SeccompProfile: 'type localhostProfile',
  SecretKeySelector: 'name key optional',
  SecretProjection: 'name items optional',
  SecretVolumeSource: 'secretName items defaultMode optional',
  SecurityContext:
    'capabilities privileged seLinuxOptions windowsOptions runAsUser runAsGroup runAsNonRoot readOnlyRootFilesystem allowPrivilegeEscalation procMount seccompProfile appArmorProfile',
  StatefulSetUpdateStrategy: 'type rollingUpdate',
  SuccessPolicyRule: 'succeededIndexes succeededCount',
  TCPSocketAction: 'port host',
  Taint: 'key value effect timeAdded',
  Toleration: 'key operator value effect tolerationSeconds',
  TopologySpreadConstraint:
    'maxSkew topologyKey whenUnsatisfiable labelSelector minDomains nodeAffinityPolicy nodeTaintsPolicy matchLabelKeys',
  Volume:
    'name hostPath emptyDir gcePersistentDisk awsElasticBlockStore gitRepo secret nfs iscsi glusterfs persistentVolumeClaim rbd quobyte flexVolume cinder cephfs flocker downwardAPI fc azureFile configMap vsphereVolume azureDisk photonPersistentDisk projected portworxVolume scaleIO storageos csi ephemeral image',
  VolumeAttachmentSource: 'persistentVolumeName inlineVolumeSpec',
  VolumeAttachmentSpec: 'attacher source nodeName',
  VolumeDevice: 'name devicePath',
  VolumeMount: 'name readOnly recursiveReadOnly mountPath subPath mountPropagation subPathExpr',
  VolumeProjection: 'secret downwardAPI configMap serviceAccountToken clusterTrustBundle podCertificate',
  WeightedPodAffinityTerm: 'weight podAffinityTerm',
  WindowsSecurityContextOptions: 'gmsaCredentialSpecName gmsaCredentialSpec runAsUserName hostProcess',
};
ORDER.EphemeralContainer = `${ORDER.Container} targetContainerName`;
ORDER.PodAntiAffinity = ORDER.PodAffinity as string;

/** Of another package, whose structs are shown as everybody knows them, in an order of its own. */
function selectorForm({ matchLabels, matchExpressions }: LabelSelector): LabelSelector {
  const labels = matchLabels && Object.fromEntries(Object.entries(matchLabels).sort(([a], [b]) => (a < b ? -1 : 1)));
  const rules = matchExpressions?.map(({ key, operator, values }) => ({ key, operator, values }));
  return { matchLabels: labels, matchExpressions: rules };
}

const HOST_FIELDS = ['hostNetwork', 'hostPID', 'hostIPC', 'shareProcessNamespace', 'hostUsers'] as const;

/** Names that Go does not write with just a first capital. */
const GO_NAMES: Readonly<Record<string, string>> = {
  ip: 'IP',
  apiVersion: 'APIVersion',
  apiGroup: 'APIGroup',
  fsType: 'FSType',
  gmsaCredentialSpec: 'GMSACredentialSpec',
  gmsaCredentialSpecName: 'GMSACredentialSpecName',
  dnsPolicy: 'DNSPolicy',
  dnsConfig: 'DNSConfig',
  os: 'OS',
  tty: 'TTY',
  httpGet: 'HTTPGet',
  tcpSocket: 'TCPSocket',
  grpc: 'GRPC',
  httpHeaders: 'HTTPHeaders',
  seLinuxOptions: 'SELinuxOptions',
  seLinuxChangePolicy: 'SELinuxChangePolicy',
  fsGroup: 'FSGroup',
  fsGroupChangePolicy: 'FSGroupChangePolicy',
  gcePersistentDisk: 'GCEPersistentDisk',
  awsElasticBlockStore: 'AWSElasticBlockStore',
  nfs: 'NFS',
  iscsi: 'ISCSI',
  rbd: 'RBD',
  cephfs: 'CephFS',
  fc: 'FC',
  csi: 'CSI',
  storageos: 'StorageOS',
};

/**
 * An object in the server's internal form, which some of its sentences show: Go's field names and order, nothing left out.
 * Source: pkg/apis/core/types.go
 */
export function internalForm(struct: string, value: object | undefined, version?: string): Verbatim {
  const shown = Array.isArray(value)
    ? value.map((item) => internal(struct, item))
    : value && internal(struct, value, version);
  return new Verbatim(JSON.stringify(shown ?? null));
}

export function internal(struct: string, object: object, version?: string): Record<string, unknown> {
  if (struct === 'LabelSelector') return { ...selectorForm(object) };
  const value = object as Record<string, unknown>;
  if (struct === 'RollingUpdateStatefulSetStrategy')
    return { Partition: value.partition ?? 0, MaxUnavailable: value.maxUnavailable ?? null };
  const { fields } = schemaOf(struct, version);
  const out: Record<string, unknown> = {};
  for (const name of ORDER[struct]?.split(' ') ?? fields.keys()) {
    const field = fields.get(name);
    if (field === undefined) continue;
    if (name === 'metadata') {
      Object.assign(out, value[name]);
      continue;
    }
    const isPointer = field.presence === 'pointer';
    out[goName(name)] = internalValue(field.type, value[name], isPointer, version);
    if (struct === 'PodSpec' && name === 'securityContext')
      out.SecurityContext = { ...internalHost(value), ...(out.SecurityContext as object | null) };
  }
  return out;
}

function internalHost(spec: Record<string, unknown>): Record<string, unknown> {
  const isPlain = (name: string) => name !== 'shareProcessNamespace' && name !== 'hostUsers';
  return Object.fromEntries(HOST_FIELDS.map((name) => [goName(name), spec[name] ?? (isPlain(name) ? false : null)]));
}

function internalValue(type: TypeSchema, value: unknown, isPointer: boolean, version?: string): unknown {
  if (value === undefined || value === null) return isPointer && type.kind !== 'intOrString' ? null : zero(type);
  if (type.kind === 'struct')
    return type.struct === 'LabelSelector' ? selectorForm(value) : internal(type.struct, value, version);
  if (type.kind === 'list') return (value as unknown[]).map((item) => internalValue(type.item, item, false));
  if (type.kind === 'map') return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
  return value;
}

function zero(type: TypeSchema): unknown {
  switch (type.kind) {
    case 'string':
      return '';
    case 'boolean':
      return false;
    case 'int32':
    case 'int64':
    case 'intOrString':
      return 0;
    case 'struct':
      return internal(type.struct, {});
    default:
      return null;
  }
}

function goName(name: string): string {
  return GO_NAMES[name] ?? name.charAt(0).toUpperCase() + name.slice(1);
}
