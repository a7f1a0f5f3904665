import type { Container, ContainerState, ContainerStatus, Pod, Probe } from '../../../../model/api/generated/types.ts';
import { hasFeature } from '../../../../model/versions/features.ts';
import { type DescribeWriter, longTime, type Texts } from './sheet.ts';

export function containers(
  sheet: DescribeWriter,
  title: string,
  list: readonly Container[],
  statuses: readonly ContainerStatus[],
  pod: Pod | undefined,
  indent = '',
): void {
  sheet.line(0, `${indent}${title}:${list.length === 0 ? ' <none>' : ''}`);
  for (const container of list) {
    const status = statuses.find(({ name }) => name === container.name);
    sheet.line(1, `${indent && ' '}${container.name}:`);
    if (status !== undefined) sheet.field('Container ID', status.containerID ?? '', 2);
    sheet.field('Image', container.image, 2);
    if (status !== undefined) sheet.field('Image ID', status.imageID, 2);
    ports(sheet, container);
    words(sheet, 'Command', container.command);
    words(sheet, 'Args', container.args);
    if (status !== undefined) states(sheet, status);
    resources(sheet, container.resources, 2);
    for (const [name, probe] of [
      ['Liveness', container.livenessProbe],
      ['Readiness', container.readinessProbe],
      ['Startup', container.startupProbe],
    ] as const)
      if (probe !== undefined) sheet.field(name, probeText(probe, sheet.version), 2);
    environment(sheet, container, pod);
    mounts(sheet, container);
  }
}

function ports(sheet: DescribeWriter, { ports: list = [] }: Container): void {
  const text = (field: 'containerPort' | 'hostPort'): string =>
    list.map((port) => `${port[field] ?? 0}/${port.protocol ?? 'TCP'}${port.name ? ` (${port.name})` : ''}`).join(', ');
  const plural = list.length > 1 ? 's' : '';
  sheet.fieldOr(`Port${plural}`, text('containerPort'), '<none>', 2);
  sheet.fieldOr(`Host Port${plural}`, text('hostPort'), '<none>', 2);
}

function words(sheet: DescribeWriter, title: string, list: readonly string[] | undefined): void {
  if (!list?.length) return;
  sheet.line(2, `${title}:`);
  for (const word of list) for (const line of word.split('\n')) sheet.line(3, line);
}

function states(sheet: DescribeWriter, status: ContainerStatus): void {
  state(sheet, 'State', status.state);
  if (status.lastState?.terminated !== undefined) state(sheet, 'Last State', status.lastState);
  sheet.field('Ready', status.ready ? 'True' : 'False', 2);
  sheet.field('Restart Count', status.restartCount, 2);
}

function state(sheet: DescribeWriter, title: string, { running, waiting, terminated }: ContainerState = {}): void {
  if (running !== undefined) {
    sheet.field(title, 'Running', 2);
    sheet.field('Started', longTime(running.startedAt), 3);
  } else if (terminated !== undefined) {
    sheet.field(title, 'Terminated', 2);
    if (terminated.reason) sheet.field('Reason', terminated.reason, 3);
    if (terminated.message) sheet.field('Message', terminated.message, 3);
    sheet.field('Exit Code', terminated.exitCode, 3);
    if (terminated.signal) sheet.field('Signal', terminated.signal, 3);
    sheet.field('Started', longTime(terminated.startedAt), 3);
    sheet.field('Finished', longTime(terminated.finishedAt), 3);
  } else {
    sheet.field(title, 'Waiting', 2);
    if (waiting?.reason) sheet.field('Reason', waiting.reason, 3);
  }
}

export function resources(sheet: DescribeWriter, given: Container['resources'], level: number): void {
  for (const [title, list] of [
    ['Limits', given?.limits],
    ['Requests', given?.requests],
  ] as const) {
    const entries = Object.entries(list ?? {}).sort(([a], [b]) => (a < b ? -1 : 1));
    if (entries.length > 0) sheet.line(level, `${title}:`);
    for (const [name, quantity] of entries) sheet.field(name, quantity, level + 1);
  }
}

function probeText(probe: Probe, version: string | undefined): string {
  const {
    initialDelaySeconds = 0,
    timeoutSeconds = 1,
    periodSeconds = 10,
    successThreshold = 1,
    failureThreshold = 3,
  } = probe;
  const thresholds = hasFeature(version, 'KubectlProbeThresholds')
    ? `successThreshold=${successThreshold} failureThreshold=${failureThreshold}`
    : `#success=${successThreshold} #failure=${failureThreshold}`;
  const times = `delay=${initialDelaySeconds}s timeout=${timeoutSeconds}s period=${periodSeconds}s ${thresholds}`;
  if (probe.exec) return `exec [${(probe.exec.command ?? []).join(' ')}] ${times}`;
  if (probe.httpGet) {
    const { scheme = 'HTTP', host = '', port, path = '' } = probe.httpGet;
    return `http-get ${scheme.toLowerCase()}://${host}:${port}${path} ${times}`;
  }
  if (probe.tcpSocket) return `tcp-socket ${probe.tcpSocket.host ?? ''}:${probe.tcpSocket.port} ${times}`;
  if (probe.grpc) return `grpc <pod>:${probe.grpc.port} ${probe.grpc.service ?? ''} ${times}`;
  return `unknown ${times}`;
}

function environment(
  sheet: DescribeWriter,
  { env = [], envFrom = [], resources: own }: Container,
  pod: Pod | undefined,
): void {
  if (envFrom.length > 0) sheet.line(2, 'Environment Variables from:');
  for (const { configMapRef, secretRef, prefix } of envFrom) {
    const ref = configMapRef ?? secretRef;
    const from = `${configMapRef ? 'ConfigMap' : secretRef ? 'Secret' : ''}${prefix ? ` with prefix '${prefix}'` : ''}`;
    sheet.line(3, `${ref?.name ?? ''}\t${from}\tOptional: ${ref?.optional === true}`);
  }
  sheet.line(2, `Environment:${env.length === 0 ? '\t<none>' : ''}`);
  for (const { name, value = '', valueFrom } of env) {
    const { fieldRef, resourceFieldRef, secretKeyRef, configMapKeyRef } = valueFrom ?? {};
    if (fieldRef) {
      const found = pod === undefined ? '' : fieldValue(pod, fieldRef.fieldPath);
      sheet.field(name, `${found} (${fieldRef.apiVersion ?? 'v1'}:${fieldRef.fieldPath})`, 3);
    } else if (resourceFieldRef) {
      const [kind = '', what = ''] = resourceFieldRef.resource.split('.');
      const amount = (own as Record<string, Texts> | undefined)?.[kind]?.[what];
      const unset = kind === 'limits' ? 'node allocatable' : '0';
      sheet.field(name, `${amount ?? unset} (${resourceFieldRef.resource})`, 3);
    } else if (secretKeyRef) {
      const optional = secretKeyRef.optional === true;
      sheet.field(
        name,
        `<set to the key '${secretKeyRef.key}' in secret '${secretKeyRef.name}'>\tOptional: ${optional}`,
        3,
      );
    } else if (configMapKeyRef) {
      const optional = configMapKeyRef.optional === true;
      const text = `<set to the key '${configMapKeyRef.key}' of config map '${configMapKeyRef.name}'>`;
      sheet.field(name, `${text}\tOptional: ${optional}`, 3);
    } else for (const [i, line] of value.split('\n').entries()) sheet.line(3, `${i === 0 ? `${name}:` : ''}\t${line}`);
  }
}

/** `metadata.labels['app']`, `status.podIP`. */
/** kubectl resolves only the two fields that every kind has. Source: describe.go (EnvValueRetriever) */
function fieldValue({ metadata }: Pod, path: string): string {
  if (path === 'metadata.name') return metadata.name;
  return path === 'metadata.namespace' ? (metadata.namespace ?? '') : '';
}

function mounts(sheet: DescribeWriter, { volumeMounts = [], volumeDevices = [] }: Container): void {
  sheet.line(2, `Mounts:${volumeMounts.length === 0 ? '\t<none>' : ''}`);
  const sorted = [...volumeMounts].sort((a, b) => (a.mountPath < b.mountPath ? -1 : 1));
  for (const { mountPath, name, readOnly, subPath } of sorted) {
    const how = `${readOnly ? 'ro' : 'rw'}${subPath ? `,path=${JSON.stringify(subPath)}` : ''}`;
    sheet.line(3, `${mountPath} from ${name} (${how})`);
  }
  if (volumeDevices.length > 0) sheet.line(2, 'Devices:');
  for (const { devicePath, name } of volumeDevices) sheet.line(3, `${devicePath} from ${name}`);
}
