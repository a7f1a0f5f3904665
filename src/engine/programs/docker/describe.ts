/** What Docker knows of a node's container and of its network. Source: kubernetes-sigs/kind, providers/docker */
import { toRFC3339 } from '../../api/time.ts';
import { sha256Hex } from '../../kernel/sha256.ts';
import { SERVER } from '../../os/node/credentials.ts';
import { addressIn } from '../../os/node/kubeconfig.ts';
import { macOf } from '../../os/shell/network.ts';
import type { Dict } from '../go-template/values.ts';
import type { LocalCluster } from '../local-clusters/cluster.ts';
import type { PublishedPort } from './container-spec.ts';
import type { AnyContainer, NodeContainer } from './containers.ts';
import type { LaptopContainer, Network } from './laptop-containers.ts';

const API_PORT = 6443;
export const NEVER = '0001-01-01T00:00:00Z';
const ROLES: Readonly<Record<string, string>> = { outside: 'external-load-balancer', etcd: 'external-etcd' };

/** All that Docker has. */
export interface DockerHost {
  readonly cluster: LocalCluster;
  /** The cluster's nodes, unless they are in a cloud. */
  readonly containers: readonly NodeContainer[];
  readonly own: readonly LaptopContainer[];
  /** Those that the user has created. */
  readonly networks: readonly Network[];
}

export const allIn = ({ containers, own }: DockerHost): AnyContainer[] => [...containers, ...own];

const isMinikube = ({ cluster }: DockerHost): boolean => cluster.tool === 'minikube';
export const networkOf = (host: DockerHost): string => (isMinikube(host) ? host.cluster.name : 'kind');
export const networkIdOf = (host: DockerHost): string => sha256Hex(`network ${networkOf(host)}`);

export function imageOf(host: DockerHost, { role, kubeletVersion }: NodeContainer): string {
  const version = kubeletVersion || host.containers.find((one) => one.kubeletVersion)?.kubeletVersion;
  if (isMinikube(host)) return 'gcr.io/k8s-minikube/kicbase';
  return role === 'outside' ? 'kindest/haproxy' : `kindest/node:${version}`;
}

export const commandOf = ({ role }: NodeContainer): string[] =>
  role === 'outside'
    ? ['haproxy', '-W', '-db', '-f', '/usr/local/etc/haproxy/haproxy.cfg']
    : ['/usr/local/bin/entrypoint', '/sbin/init'];

export function labelsOf(host: DockerHost, { name, role }: NodeContainer): Record<string, string> {
  if (isMinikube(host)) return { 'created_by.minikube.sigs.k8s.io': 'true', 'name.minikube.sigs.k8s.io': name };

  return { 'io.x-k8s.kind.cluster': host.cluster.name, 'io.x-k8s.kind.role': ROLES[role] ?? role };
}

export interface PortBinding {
  /** Such as `6443/tcp`. */
  readonly port: string;
  readonly HostIp: string;
  readonly HostPort: string;
}

/** A port without an address is published for IPv4 and for IPv6. */
export const bindingsOf = (published: readonly PublishedPort[]): PortBinding[] =>
  published
    .toSorted((a, b) => Number.parseInt(a.port, 10) - Number.parseInt(b.port, 10))
    .flatMap(({ port, hostIP, hostPort }) =>
      (hostIP === '' ? ['0.0.0.0', '::'] : [hostIP]).map((HostIp) => ({ port, HostIp, HostPort: String(hostPort) })),
    );

export const placeOf = ({ HostIp, HostPort }: PortBinding): string =>
  `${HostIp === '::' ? '[::]' : HostIp}:${HostPort}`;

function bindingsOfNode({ publishedPorts = {}, servesApi }: NodeContainer): PortBinding[] {
  const api = { port: `${API_PORT}/tcp`, HostIp: '127.0.0.1', HostPort: String(addressIn(SERVER).port) };
  const mapped = Object.entries(publishedPorts).map(([HostPort, port]) => ({
    port: `${port}/tcp`,
    HostIp: '0.0.0.0',
    HostPort,
  }));
  return servesApi ? [...mapped, api] : mapped;
}

export const isConnected = ({ cuts }: NodeContainer): boolean => cuts.length === 0;
const hasAddress = (one: NodeContainer): boolean => one.state !== 'exited' && isConnected(one);

/** The ports that lead to it now. */
export const portsOf = (one: NodeContainer): PortBinding[] => (hasAddress(one) ? bindingsOfNode(one) : []);

export function byPort(bindings: readonly PortBinding[]): Dict {
  const ports: Record<string, object[]> = {};
  for (const { port, ...binding } of bindings) ports[port] = [...(ports[port] ?? []), binding];
  return ports;
}

function subnetOf(host: DockerHost): { Subnet: string; Gateway: string; length: number } {
  const address = host.containers[0]?.internalIP ?? '172.18.0.2';
  const length = isMinikube(host) ? 24 : 16;
  const start = isMinikube(host) ? address.replace(/\.\d+$/, '') : address.replace(/\.\d+\.\d+$/, '.0');
  return { Subnet: `${start}.0/${length}`, Gateway: `${start}.1`, length };
}

/** The fields of `docker inspect` that the model knows. */
export function describeContainer(host: DockerHost, one: NodeContainer): Dict {
  const { id, name, state, startedAt, outages, internalIP } = one;
  const [Path, ...Args] = commandOf(one);
  const { Gateway, length } = subnetOf(host);
  const address = hasAddress(one)
    ? { Gateway, IPAddress: internalIP, MacAddress: macOf(internalIP), IPPrefixLen: length }
    : { Gateway: '', IPAddress: '', MacAddress: '', IPPrefixLen: 0 };
  return {
    Id: id,
    Created: toRFC3339(one.createdAt),
    Path,
    Args,
    State: {
      Status: state,
      Running: state !== 'exited',
      Paused: state === 'paused',
      Restarting: false,
      OOMKilled: false,
      Dead: false,
      ExitCode: one.exitCode,
      Error: '',
      ...(startedAt !== undefined && { StartedAt: toRFC3339(startedAt) }),
      FinishedAt: outages[0] ? toRFC3339(outages[0].since) : NEVER,
    },
    Name: `/${name}`,
    RestartCount: 0,
    Platform: 'linux',
    HostConfig: {
      NetworkMode: networkOf(host),
      PortBindings: byPort(bindingsOfNode(one)),
      Privileged: one.role !== 'outside',
    },
    Config: { Hostname: name, Image: imageOf(host, one), Entrypoint: commandOf(one), Labels: labelsOf(host, one) },
    NetworkSettings: {
      Ports: byPort(portsOf(one)),
      Networks: isConnected(one) ? { [networkOf(host)]: { NetworkID: networkIdOf(host), ...address } } : {},
    },
  };
}

export function describeNodesNetwork(host: DockerHost): Dict {
  const { Subnet, Gateway, length } = subnetOf(host);
  const members = host.containers
    .filter(hasAddress)
    .map(({ id, name, internalIP }) => [
      id,
      { Name: name, MacAddress: macOf(internalIP), IPv4Address: `${internalIP}/${length}` },
    ]);
  return {
    Name: networkOf(host),
    Id: networkIdOf(host),
    Scope: 'local',
    Driver: 'bridge',
    IPAM: { Driver: 'default', Config: [{ Subnet, Gateway }] },
    Containers: Object.fromEntries(members),
  };
}
