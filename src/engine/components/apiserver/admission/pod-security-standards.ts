import type { Container, PodSpec, SecurityContext } from '../../../../model/api/generated/types.ts';
import { hasFeature } from '../../../../model/versions/features.ts';

export type Level = 'baseline' | 'restricted';

/** A level in one version of the standards: `minor` is 30 for `v1.30`, and infinite for `latest`. */
export interface Standard {
  readonly level: Level;
  readonly minor: number;
}

/** Returns the violation as messages word it, or undefined. `minor` is the version of the standard. */
type Check = (spec: PodSpec, containers: readonly Container[], minor: number) => string | undefined;

/**
 * What a pod does that a Pod Security Standard forbids, in the order in which the server lists it. A server that does
 * not know the standard's version yet uses its newest.
 * Source: staging/src/k8s.io/pod-security-admission/policy/check_*.go
 */
export function violations(standard: Standard, spec: PodSpec, serverVersion: string | undefined): string[] {
  const minor = Math.min(standard.minor, hasFeature(serverVersion, 'PodSecurityTcpSysctls') ? 37 : 35);
  const containers = [...(spec.initContainers ?? []), ...spec.containers, ...(spec.ephemeralContainers ?? [])];
  const stricter = standard.level === 'baseline' ? [] : RESTRICTED.filter(({ since = 0 }) => since <= minor);
  const checks = [
    ...BASELINE.filter((check) => !stricter.some(({ replaces }) => replaces === check)),
    ...stricter.filter(({ unless }) => !unless?.(spec, minor)).map(({ check }) => check),
  ];
  return checks.flatMap((check) => check(spec, containers, minor) ?? []);
}

const isOnWindows = (spec: PodSpec, minor: number): boolean => minor >= 25 && spec.os?.name === 'windows';
const hasUserNamespace = (spec: PodSpec, minor: number): boolean => minor >= 35 && spec.hostUsers === false;

const DEFAULT_CAPABILITIES: ReadonlySet<string> = new Set(
  'AUDIT_WRITE CHOWN DAC_OVERRIDE FOWNER FSETID KILL MKNOD NET_BIND_SERVICE SETFCAP SETGID SETPCAP SETUID SYS_CHROOT'.split(
    ' ',
  ),
);
/** With the first version of the standards that allows each. */
const SAFE_SYSCTLS: Readonly<Record<string, number>> = {
  'kernel.shm_rmid_forced': 0,
  'net.ipv4.ip_local_port_range': 0,
  'net.ipv4.tcp_syncookies': 0,
  'net.ipv4.ping_group_range': 0,
  'net.ipv4.ip_unprivileged_port_start': 0,
  'net.ipv4.ip_local_reserved_ports': 27,
  'net.ipv4.tcp_keepalive_time': 29,
  'net.ipv4.tcp_fin_timeout': 29,
  'net.ipv4.tcp_keepalive_intvl': 29,
  'net.ipv4.tcp_keepalive_probes': 29,
  'net.ipv4.tcp_rmem': 32,
  'net.ipv4.tcp_wmem': 32,
  'net.ipv4.tcp_slow_start_after_idle': 37,
  'net.ipv4.tcp_notsent_lowat': 37,
};
const SAFE_VOLUMES: ReadonlySet<string> = new Set(
  'name configMap csi downwardAPI emptyDir ephemeral image persistentVolumeClaim projected secret'.split(' '),
);

const capabilities: Check = (_spec, containers) =>
  addedCapabilities('non-default capabilities', containers, DEFAULT_CAPABILITIES);
const seccomp: Check = (spec, containers) => unconfined(spec, containers, false);
const procMount: Check = (_spec, containers) =>
  forbiddenIn(containers, 'procMount', (context) => context?.procMount === 'Unmasked', 'procMount to "Unmasked"');
const hostsProcMount: Check = (spec, containers, minor) =>
  hasUserNamespace(spec, minor) ? undefined : procMount(spec, containers, minor);

const BASELINE: readonly Check[] = [
  (spec, containers) => {
    const who = setters(spec, containers, (context) => context?.appArmorProfile?.type === 'Unconfined');
    return who && `forbidden AppArmor profile (${who} must not set AppArmor profile type to "Unconfined")`;
  },
  capabilities,
  hostNamespaces,
  hostPathVolumes,
  hostPorts,
  (spec, containers, minor) => (minor >= 34 ? probeHosts(spec, containers) : undefined),
  (_spec, containers) =>
    forbiddenIn(containers, 'privileged', (context) => context?.privileged === true, 'privileged=true'),
  hostsProcMount,
  seLinux,
  seccomp,
  sysctls,
  (spec, containers) => {
    const who = setters(spec, containers, (context) => context?.windowsOptions?.hostProcess === true);
    return who && `hostProcess (${who} must not set securityContext.windowsOptions.hostProcess=true)`;
  },
];

interface Restriction {
  readonly check: Check;
  /** The first version of the standard that has it. */
  readonly since?: number;
  /** The baseline's check that it makes unnecessary. */
  readonly replaces?: Check;
  readonly unless?: (spec: PodSpec, minor: number) => boolean;
}

const RESTRICTED: readonly Restriction[] = [
  { check: privilegeEscalation, since: 8, unless: isOnWindows },
  { check: restrictedCapabilities, since: 22, replaces: capabilities, unless: isOnWindows },
  { check: procMount, since: 35, replaces: hostsProcMount },
  { check: restrictedVolumes, replaces: hostPathVolumes },
  { check: runAsNonRoot, unless: hasUserNamespace },
  { check: runAsUser, since: 23, unless: hasUserNamespace },
  {
    check: (spec, containers) => unconfined(spec, containers, true),
    since: 19,
    replaces: seccomp,
    unless: isOnWindows,
  },
];

function privilegeEscalation(_spec: PodSpec, containers: readonly Container[]): string | undefined {
  const bad = containers.filter(({ securityContext }) => securityContext?.allowPrivilegeEscalation !== false);
  if (bad.length === 0) return undefined;
  return `allowPrivilegeEscalation != false (${named(bad)} must set securityContext.allowPrivilegeEscalation=false)`;
}

function hostNamespaces(spec: PodSpec): string | undefined {
  const used = (['hostNetwork', 'hostPID', 'hostIPC'] as const).filter((field) => spec[field]);
  return used.length === 0 ? undefined : `host namespaces (${used.map((field) => `${field}=true`).join(', ')})`;
}

function hostPorts(_spec: PodSpec, containers: readonly Container[]): string | undefined {
  const bad = containers.filter(({ ports = [] }) => ports.some((port) => port.hostPort));
  if (bad.length === 0) return undefined;
  const ports = [...new Set(bad.flatMap(({ ports: all = [] }) => all.flatMap((port) => port.hostPort || [])))].sort(
    (a, b) => a - b,
  );
  return `hostPort (${named(bad)} ${bad.length === 1 ? 'uses' : 'use'} ${ports.length === 1 ? 'hostPort' : 'hostPorts'} ${ports.join(', ')})`;
}

function probeHosts(_spec: PodSpec, containers: readonly Container[]): string | undefined {
  const hostsOf = ({ livenessProbe, readinessProbe, startupProbe, lifecycle }: Container): string[] =>
    [livenessProbe, readinessProbe, startupProbe, lifecycle?.postStart, lifecycle?.preStop].flatMap(
      (one) => one?.httpGet?.host || one?.tcpSocket?.host || [],
    );
  const bad = containers.filter((container) => hostsOf(container).length > 0);
  const hosts = [...new Set(bad.flatMap(hostsOf))].sort();
  if (bad.length === 0) return undefined;
  return `probe or lifecycle host (${named(bad)} ${bad.length === 1 ? 'uses' : 'use'} probe or lifecycle host${hosts.length > 1 ? 's' : ''} ${quoted(hosts)})`;
}

function seLinux(spec: PodSpec, containers: readonly Container[], minor: number): string | undefined {
  const allowed = minor >= 31 ? /^(container_(init_|kvm_|engine_)?t)?$/ : /^(container_(init_|kvm_)?t)?$/;
  const faultsOf = ({ seLinuxOptions: { type = '', user, role } = {} }: SecurityContext = {}): string[] => [
    ...(allowed.test(type) ? [] : [`type "${type}"`]),
    ...(user ? ['user may not be set'] : []),
    ...(role ? ['role may not be set'] : []),
  ];
  const who = setters(spec, containers, (context) => faultsOf(context).length > 0);
  const faults = new Set([spec, ...containers].flatMap(({ securityContext }) => faultsOf(securityContext)));
  return who && `seLinuxOptions (${who} set forbidden securityContext.seLinuxOptions: ${[...faults].join('; ')})`;
}

/** `pod and container "a"`; undefined if none of them has such a security context. */
function setters(
  spec: PodSpec,
  containers: readonly Container[],
  isBad: (context: SecurityContext | undefined) => boolean,
): string | undefined {
  const bad = containers.filter(({ securityContext }) => isBad(securityContext));
  return (
    [...(isBad(spec.securityContext) ? ['pod'] : []), ...(bad.length > 0 ? [named(bad)] : [])].join(' and ') ||
    undefined
  );
}

function sysctls(spec: PodSpec, _containers: readonly Container[], minor: number): string | undefined {
  const bad = (spec.securityContext?.sysctls ?? []).filter(
    ({ name }) => !((SAFE_SYSCTLS[name] ?? Number.POSITIVE_INFINITY) <= minor),
  );
  return bad.length === 0 ? undefined : `forbidden sysctls (${bad.map(({ name }) => name).join(', ')})`;
}

function hostPathVolumes(spec: PodSpec): string | undefined {
  const bad = (spec.volumes ?? []).filter((volume) => volume.hostPath !== undefined).map(({ name }) => name);
  return bad.length === 0 ? undefined : `hostPath volumes (${bad.length === 1 ? 'volume' : 'volumes'} ${quoted(bad)})`;
}

function restrictedCapabilities(_spec: PodSpec, containers: readonly Container[]): string | undefined {
  const undropped = containers.filter(({ securityContext }) => !securityContext?.capabilities?.drop?.includes('ALL'));
  const added = addedCapabilities('', containers, new Set(['NET_BIND_SERVICE']));
  const details: string[] = [];
  if (undropped.length > 0) details.push(`${named(undropped)} must set securityContext.capabilities.drop=["ALL"]`);
  if (added !== undefined) details.push(added.slice(2, -1));
  return details.length === 0 ? undefined : `unrestricted capabilities (${details.join('; ')})`;
}

function addedCapabilities(
  reason: string,
  containers: readonly Container[],
  allowed: ReadonlySet<string>,
): string | undefined {
  const extra = (container: Container): string[] =>
    (container.securityContext?.capabilities?.add ?? []).filter((name) => !allowed.has(name));
  const bad = containers.filter((container) => extra(container).length > 0);
  if (bad.length === 0) return undefined;
  const names = [...new Set(bad.flatMap(extra))].sort();
  return `${reason} (${named(bad)} must not include ${quoted(names)} in securityContext.capabilities.add)`;
}

function restrictedVolumes(spec: PodSpec): string | undefined {
  const names: string[] = [];
  const types = new Set<string>();
  for (const volume of spec.volumes ?? []) {
    const type = Object.keys(volume).find((field) => !SAFE_VOLUMES.has(field));
    if (type === undefined) continue;
    names.push(volume.name);
    types.add(type);
  }
  if (names.length === 0) return undefined;
  const many = names.length > 1;
  const kinds = [...types].sort();
  return `restricted volume types (${many ? 'volumes' : 'volume'} ${quoted(names)} ${many ? 'use' : 'uses'} restricted volume ${kinds.length > 1 ? 'types' : 'type'} ${quoted(kinds)})`;
}

function runAsNonRoot(spec: PodSpec, containers: readonly Container[]): string | undefined {
  const ofPod = spec.securityContext?.runAsNonRoot;
  const explicit = containers.filter(({ securityContext }) => securityContext?.runAsNonRoot === false);
  const silent = containers.filter(({ securityContext }) => securityContext?.runAsNonRoot === undefined);
  const details: string[] = [];
  if (ofPod === false && silent.length > 0) details.push('pod must not set securityContext.runAsNonRoot=false');
  if (explicit.length > 0) details.push(`${named(explicit)} must not set securityContext.runAsNonRoot=false`);
  if (ofPod === undefined && silent.length > 0) {
    details.push(`pod or ${named(silent)} must set securityContext.runAsNonRoot=true`);
  }
  return details.length === 0 ? undefined : `runAsNonRoot != true (${details.join(', ')})`;
}

function runAsUser(spec: PodSpec, containers: readonly Container[]): string | undefined {
  const bad = containers.filter(({ securityContext }) => securityContext?.runAsUser === 0);
  const details: string[] = [];
  if (spec.securityContext?.runAsUser === 0) details.push('pod must not set runAsUser=0');
  if (bad.length > 0) details.push(`${named(bad)} must not set runAsUser=0`);
  return details.length === 0 ? undefined : `runAsUser=0 (${details.join(', ')})`;
}

function unconfined(spec: PodSpec, containers: readonly Container[], mustBeSet: boolean): string | undefined {
  const ofPod = spec.securityContext?.seccompProfile?.type;
  const bad = containers.filter(({ securityContext }) => securityContext?.seccompProfile?.type === 'Unconfined');
  const silent = containers.filter(({ securityContext }) => securityContext?.seccompProfile === undefined);
  const field = 'securityContext.seccompProfile.type';
  const details: string[] = [];
  if (ofPod === 'Unconfined') details.push(`pod must not set ${field} to "Unconfined"`);
  if (bad.length > 0) details.push(`${named(bad)} must not set ${field} to "Unconfined"`);
  if (mustBeSet && ofPod === undefined && silent.length > 0) {
    details.push(`pod or ${named(silent)} must set ${field} to "RuntimeDefault" or "Localhost"`);
  }
  return details.length === 0 ? undefined : `seccompProfile (${details.join(', ')})`;
}

function forbiddenIn(
  containers: readonly Container[],
  reason: string,
  isBad: (context: SecurityContext | undefined) => boolean,
  what: string,
): string | undefined {
  const bad = containers.filter(({ securityContext }) => isBad(securityContext));
  return bad.length === 0 ? undefined : `${reason} (${named(bad)} must not set securityContext.${what})`;
}

function named(containers: readonly Container[]): string {
  return `${containers.length === 1 ? 'container' : 'containers'} ${quoted(containers.map(({ name }) => name))}`;
}

function quoted(names: readonly string[]): string {
  return names.map((name) => JSON.stringify(name)).join(', ');
}
