/** `-p` and `--expose`. Source: docker/go-connections nat/nat.go */
import { NotModelled } from '../../../os/shell/assumptions.ts';
import { Failure } from '../../../os/shell/failure.ts';
import { isAddress } from '../../../os/shell/network.ts';
import type { PublishedPort } from '../container-spec.ts';

const LONGEST_RANGE = 100;

/** `[[IP:]HOST_PORT:]PORT[/PROTOCOL]`, where both ports may be ranges. */
export function readPublished(text: string): PublishedPort[] {
  const [inner = '', outer = '', ...address] = text.split(':').reverse();
  const hostIP = address.reverse().join(':');
  if (hostIP.startsWith('[')) throw new NotModelled('a port on an IPv6 address');
  if (hostIP !== '' && !(isAddress(hostIP) && hostIP.split('.').every((part) => Number(part) < 256)))
    throw new Failure(`invalid IP address: ${hostIP}`);
  if (!/^(|0\.0\.0\.0|127\..*)$/.test(hostIP)) throw new NotModelled(`a port on the address ${hostIP}`);
  if (inner.replace(/\/.*/, '') === '') throw new Failure(`no port specified: ${text}<empty>`);
  const ports = readExposed(inner);
  const hostPorts = outer === '' ? ports.map(() => 0) : rangeOf(outer, 'hostPort');
  if (hostPorts.length !== ports.length) {
    if (ports.length === 1) throw new NotModelled("a choice among the laptop's ports");
    throw new Failure(`invalid ranges specified for container and host Ports: ${inner} and ${outer}`);
  }
  return ports.map((port, i) => ({ port, hostIP, hostPort: hostPorts[i] as number }));
}

/** `80`, `53/udp` or `8000-8002`, as ports with their protocol. */
export function readExposed(text: string): string[] {
  const [range = '', protocol = 'tcp'] = text.toLowerCase().split('/');
  const ports = rangeOf(range, 'containerPort');
  if (!/^(tcp|udp|sctp)$/.test(protocol)) throw new Failure(`invalid proto: ${protocol}`);
  return ports.map((port) => `${port}/${protocol}`);
}

function rangeOf(text: string, what: string): number[] {
  const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(text) ?? [];
  const length = Number(last) - Number(first) + 1;
  if (!(length > 0) || Number(last) > 65_535) throw new Failure(`invalid ${what}: ${text}`);
  if (length > LONGEST_RANGE) throw new NotModelled(`a range of more than ${LONGEST_RANGE} ports`);
  return Array.from({ length }, (_, i) => Number(first) + i);
}
