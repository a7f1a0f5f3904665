import type { KubernetesObject } from '../../../../model/api/object.ts';
import { wrong } from '../failure.ts';
import type { Kubectl } from '../kubectl.ts';
import { needed, object } from './workloads.ts';

const TYPES: Readonly<Record<string, string>> = {
  clusterip: 'ClusterIP',
  externalname: 'ExternalName',
  loadbalancer: 'LoadBalancer',
  nodeport: 'NodePort',
};

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/create/create_service.go */
export function service(kubectl: Kubectl, name: string): KubernetesObject {
  const { command, flags } = kubectl;
  const type = TYPES[command.split(' ').at(-1) ?? ''] ?? '';
  const clusterIP = flags.text('clusterip');
  const tcp = flags.list('tcp');
  const isHeadless = clusterIP === 'None';
  if (!isHeadless && tcp.length === 0 && type !== 'ExternalName')
    throw wrong('at least one tcp port specifier must be provided');
  const nodePort = flags.number('node-port') ?? 0;
  const ports = tcp.map((text) => {
    const [port = '', target = port] = text.split(':');
    const number = portNumber(port);
    return {
      name: text.replaceAll(':', '-'),
      ...(nodePort > 0 && { nodePort }),
      port: number,
      protocol: 'TCP',
      targetPort: /^\d+$/.test(target) ? portNumber(target) : target,
    };
  });
  const labels = { app: name };
  const spec = {
    ...(clusterIP !== '' && { clusterIP }),
    ...(type === 'ExternalName' && { externalName: needed(kubectl, 'external-name') }),
    ...(ports.length > 0 && { ports }),
    selector: labels,
    type,
  };
  return { ...object('v1', 'Service', name, { spec, status: { loadBalancer: {} } }), metadata: { name, labels } };
}

function portNumber(text: string): number {
  if (!/^\d+$/.test(text)) throw wrong(`strconv.ParseUint: parsing ${JSON.stringify(text)}: invalid syntax`);
  const port = Number(text);
  if (port > 65_535) throw wrong('must be between 1 and 65535, inclusive');
  return port;
}

const RULE = /^(?<host>[^/]*)(?<path>\/[^=]*)=(?<service>[^:,]+):(?<port>[\w-]+)(?<tls>,tls(=(?<secret>[\w.-]+))?)?$/;

/** Source: pkg/cmd/create/create_ingress.go */
export function ingress({ flags }: Kubectl, name: string): KubernetesObject {
  const fallback = flags.text('default-backend');
  const rules = flags.texts('rule');
  if (fallback === '' && rules.length === 0)
    throw wrong(
      'not enough information provided: every ingress has to either specify a default-backend (which catches all traffic) or a list of rules (which catch specific paths)',
    );
  if (fallback !== '' && fallback.split(':').length !== 2)
    throw wrong('default-backend should be in format servicename:serviceport');
  const byHost = new Map<string, object[]>();
  const tls = new Map<string, string[]>();
  for (const rule of rules) {
    const groups = RULE.exec(rule)?.groups;
    if (groups === undefined)
      throw wrong(`rule ${rule} is invalid and should be in format host/path=svcname:svcport[,tls[=secret]]`);
    const { host = '', path = '/', service: to = '', port = '' } = groups;
    const isPrefix = path.endsWith('*');
    const entry = {
      backend: backendOf(to, port),
      path: isPrefix ? path.slice(0, -1) : path,
      pathType: isPrefix ? 'Prefix' : 'Exact',
    };
    byHost.set(host, [...(byHost.get(host) ?? []), entry]);
    if (groups.tls === undefined) continue;
    const hosts = tls.get(groups.secret ?? '') ?? [];
    if (host !== '' && !hosts.includes(host)) hosts.push(host);
    tls.set(groups.secret ?? '', hosts);
  }
  const annotations = Object.fromEntries(
    flags.texts('annotation').map((text) => {
      if (!text.includes('=')) throw wrong(`annotation ${text} is invalid and should be in format key=[value]`);
      return text.split(/=([\s\S]*)/, 2);
    }),
  );
  const [to = '', port = ''] = fallback.split(':');
  const spec = {
    ...(fallback !== '' && { defaultBackend: backendOf(to, port) }),
    ...(flags.has('class') && { ingressClassName: flags.text('class') }),
    ...(rules.length > 0 && {
      rules: [...byHost].map(([host, paths]) => ({ ...(host !== '' && { host }), http: { paths } })),
    }),
    ...(tls.size > 0 && {
      tls: [...tls].map(([secretName, hosts]) => ({
        ...(hosts.length > 0 && { hosts }),
        ...(secretName !== '' && { secretName }),
      })),
    }),
  };
  const made = object('networking.k8s.io/v1', 'Ingress', name, { spec, status: { loadBalancer: {} } });
  return Object.keys(annotations).length === 0 ? made : { ...made, metadata: { name, annotations } };
}

const backendOf = (name: string, port: string): object => ({
  service: { name, port: /^\d+$/.test(port) ? { number: Number(port) } : { name: port } },
});
