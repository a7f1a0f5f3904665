import type { KubernetesObject } from '../../../../model/api/object.ts';
import type { Run } from '../../laptop/program.ts';
import type { Kubectl } from '../kubectl.ts';
import { labelText } from '../print/table.ts';
import { at, listAt } from './at.ts';
import type { DescribeWriter, Texts } from './sheet.ts';

interface Port {
  readonly name?: string;
  readonly port: number;
  readonly protocol?: string;
  readonly targetPort?: string | number;
  readonly appProtocol?: string;
  readonly nodePort?: number;
}

type Slices = readonly KubernetesObject[];

function* slicesOf(kubectl: Kubectl, namespace: string, service: string): Run<Slices> {
  const path = `/apis/discovery.k8s.io/v1/namespaces/${namespace}/endpointslices`;
  const labelSelector = `kubernetes.io/service-name=${service}`;
  return (yield* kubectl.get<{ items: Slices }>(path, { labelSelector })).items;
}

/** The first three that are ready. */
function endpointsText(slices: Slices, port: string): string {
  if (slices.length === 0) return '<none>';
  const found = slices.flatMap((slice) => {
    const ready = listAt<{ addresses: readonly string[]; conditions?: { ready?: boolean } }>(slice, 'endpoints').filter(
      ({ conditions }) => conditions?.ready !== false,
    );
    const ports = listAt<Port>(slice, 'ports');
    if (ports.length === 0) return ready.map(({ addresses }) => addresses[0] as string);
    const own = ports.filter(({ name = '' }) => name === port);
    return own.flatMap((entry) => ready.map(({ addresses }) => `${addresses[0]}:${entry.port}`));
  });
  const shown = found.slice(0, 3).join(',');
  return found.length > 3 ? `${shown} + ${found.length - 3} more...` : shown;
}

/** Source: staging/src/k8s.io/kubectl/pkg/describe/describe.go (describeService) */
export function* describeService(sheet: DescribeWriter, object: KubernetesObject, kubectl: Kubectl): Run<void> {
  const { name, namespace = '' } = object.metadata;
  const slices = yield* slicesOf(kubectl, namespace, name);
  sheet.head(object);
  sheet.marks(object.metadata);
  sheet.field('Selector', labelText(at<Texts>(object, 'spec.selector')));
  sheet.field('Type', at(object, 'spec.type'));
  sheet.field('IP Family Policy', at(object, 'spec.ipFamilyPolicy'));
  sheet.fieldOr('IP Families', listAt(object, 'spec.ipFamilies').join(','));
  sheet.field('IP', at(object, 'spec.clusterIP') ?? '');
  sheet.fieldOr('IPs', listAt(object, 'spec.clusterIPs').join(','));
  const external = listAt(object, 'spec.externalIPs');
  if (external.length > 0) sheet.field('External IPs', external.join(','));
  sheet.field('Desired LoadBalancer IP', at(object, 'spec.loadBalancerIP'));
  sheet.field('External Name', at(object, 'spec.externalName'));
  const ingress = listAt<Texts>(object, 'status.loadBalancer.ingress');
  if (ingress.length > 0)
    sheet.field(
      'LoadBalancer Ingress',
      ingress.map(({ ip, ipMode, hostname }) => (ip ? ip + (ipMode ? ` (${ipMode})` : '') : hostname)).join(', '),
    );
  for (const { name: called, port, protocol = 'TCP', targetPort, appProtocol, nodePort } of listAt<Port>(
    object,
    'spec.ports',
  )) {
    const title = called || '<unset>';
    sheet.field('Port', `${title}\t${port}/${protocol}`);
    sheet.field('TargetPort', `${targetPort}/${protocol}`);
    if (kubectl.has('KubectlDescribeMoreFields')) sheet.field('AppProtocol', appProtocol);
    if (nodePort) sheet.field('NodePort', `${title}\t${nodePort}/${protocol}`);
    sheet.field('Endpoints', endpointsText(slices, called ?? ''));
  }
  sheet.field('Session Affinity', at(object, 'spec.sessionAffinity') ?? '');
  sheet.field('External Traffic Policy', at(object, 'spec.externalTrafficPolicy'));
  sheet.field('Internal Traffic Policy', at(object, 'spec.internalTrafficPolicy'));
  sheet.field('HealthCheck NodePort', at(object, 'spec.healthCheckNodePort'));
  const ranges = listAt(object, 'spec.loadBalancerSourceRanges');
  if (ranges.length > 0) sheet.field('LoadBalancer Source Ranges', ranges.join(','));
  sheet.field('Traffic Distribution', at(object, 'spec.trafficDistribution'));
}

export function describeEndpoints(sheet: DescribeWriter, object: KubernetesObject): void {
  sheet.head(object);
  sheet.marks(object.metadata);
  sheet.line(0, 'Subsets:');
  for (const subset of listAt(object, 'subsets')) {
    const ips = (field: string): string =>
      listAt<{ ip: string }>(subset, field)
        .map(({ ip }) => ip)
        .join(',') || '<none>';
    sheet.field('Addresses', ips('addresses'), 1);
    sheet.field('NotReadyAddresses', ips('notReadyAddresses'), 1);
    const ports = listAt<Port>(subset, 'ports');
    if (ports.length > 0) {
      sheet.line(1, 'Ports:');
      sheet.line(2, 'Name\tPort\tProtocol');
      sheet.line(2, '----\t----\t--------');
    }
    for (const { name, port, protocol } of ports) sheet.line(2, `${name || '<unset>'}\t${port}\t${protocol}`);
    sheet.line(0, '');
  }
}

export function describeEndpointSlice(sheet: DescribeWriter, object: KubernetesObject): void {
  sheet.head(object);
  sheet.marks(object.metadata);
  sheet.field('AddressType', at(object, 'addressType'));
  const ports = listAt<Port>(object, 'ports');
  sheet.line(0, ports.length === 0 ? 'Ports: <unset>' : 'Ports:');
  if (ports.length > 0) {
    sheet.line(1, 'Name\tPort\tProtocol');
    sheet.line(1, '----\t----\t--------');
  }
  for (const { name, port, protocol } of ports) sheet.line(1, `${name || '<unset>'}\t${port}\t${protocol}`);
  const endpoints = listAt(object, 'endpoints');
  sheet.line(0, endpoints.length === 0 ? 'Endpoints: <none>' : 'Endpoints:');
  for (const endpoint of endpoints) {
    sheet.field('- Addresses', listAt(endpoint, 'addresses').join(', ') || '<none>', 1);
    sheet.line(2, 'Conditions:');
    sheet.field('Ready', at(endpoint, 'conditions.ready') ?? '<unset>', 3);
    sheet.field('Hostname', at(endpoint, 'hostname') ?? '<unset>', 2);
    const target = at<Texts>(endpoint, 'targetRef');
    if (target !== undefined) sheet.field('TargetRef', `${target.kind}/${target.name}`, 2);
    sheet.field('NodeName', at(endpoint, 'nodeName') ?? '<unset>', 2);
    sheet.field('Zone', at(endpoint, 'zone') ?? '<unset>', 2);
  }
}

interface Backend {
  readonly service?: { readonly name: string; readonly port?: { readonly number?: number; readonly name?: string } };
  readonly resource?: Texts;
}

export function* describeIngress(sheet: DescribeWriter, object: KubernetesObject, kubectl: Kubectl): Run<void> {
  const { name, namespace = '', labels, annotations } = object.metadata;
  sheet.field('Name', name);
  sheet.labels('Labels', labels);
  sheet.field('Namespace', namespace);
  const addresses = listAt<Texts>(object, 'status.loadBalancer.ingress').map(({ ip, hostname }) => ip ?? hostname);
  sheet.field('Address', addresses.join(','));
  sheet.field('Ingress Class', at(object, 'spec.ingressClassName') ?? '<none>');
  const fallback = at<Backend>(object, 'spec.defaultBackend');
  const fallbackText = fallback === undefined ? '<default>' : yield* backendText(kubectl, namespace, fallback);
  sheet.field('Default backend', fallbackText);
  const tls = listAt<{ hosts?: readonly string[]; secretName?: string }>(object, 'spec.tls');
  if (tls.length > 0) sheet.line(0, 'TLS:');
  for (const { hosts = [], secretName } of tls)
    sheet.line(1, secretName ? `${secretName} terminates ${hosts.join(',')}` : `SNI routes ${hosts.join(',')}`);
  sheet.line(0, 'Rules:');
  sheet.line(1, 'Host\tPath\tBackends');
  sheet.line(1, '----\t----\t--------');
  const rules = listAt<{ host?: string; http?: { paths: readonly { path?: string; backend: Backend }[] } }>(
    object,
    'spec.rules',
  );
  for (const { host, http } of rules.filter((rule) => rule.http !== undefined)) {
    sheet.line(1, `${host || '*'}\t`);
    for (const { path = '', backend } of http?.paths ?? [])
      sheet.line(2, `\t${path} \t${yield* backendText(kubectl, namespace, backend)}`);
  }
  if (rules.every(({ http }) => http === undefined)) sheet.line(1, `*\t*\t${fallbackText}`);
  sheet.annotations('Annotations', annotations);
}

function* backendText(kubectl: Kubectl, namespace: string, { service, resource }: Backend): Run<string> {
  if (service === undefined)
    return `APIGroup: ${resource?.apiGroup ?? '<none>'}, Kind: ${resource?.kind}, Name: ${resource?.name}`;
  const { number, name } = service.port ?? {};
  const text = `${service.name}:${number ?? name ?? ''}`;
  const answer = yield* kubectl.ask({
    method: 'GET',
    path: `/api/v1/namespaces/${namespace}/services/${service.name}`,
  });
  if (answer.status >= 400) return `${text} (<error: ${at(answer.body, 'message')}>)`;
  const port = listAt<Port>(answer.body, 'spec.ports').find((entry) => entry.port === number || entry.name === name);
  return `${text} (${endpointsText(yield* slicesOf(kubectl, namespace, service.name), port?.name ?? '')})`;
}

export function describeIngressClass(sheet: DescribeWriter, object: KubernetesObject): void {
  sheet.head(object);
  sheet.marks(object.metadata);
  sheet.field('Controller', at(object, 'spec.controller'));
  const parameters = at<Texts>(object, 'spec.parameters');
  if (parameters === undefined) return;
  sheet.line(0, 'Parameters:');
  sheet.field('APIGroup', parameters.apiGroup, 1);
  sheet.field('Kind', parameters.kind, 1);
  sheet.field('Name', parameters.name, 1);
}
