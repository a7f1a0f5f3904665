import type { PingReply } from '../os/shell/network.ts';
import type { Site } from './site.ts';
import { openWay } from './way.ts';

/** What the two kernels take for an echo. */
const ECHO_MS = 0.05;

/** Sends one ICMP packet. No rule of kube-proxy takes it, so pods and machines answer and the address of a Service does not. */
export function ping(site: Site, source: string, destination: string, from: string, first = from): PingReply {
  if (destination.startsWith('127.')) return { ms: ECHO_MS };
  const { hops, obstacle } = openWay(
    site,
    { protocol: 'icmp', source, sourcePort: 0, destination, port: 0 },
    from,
    first,
  );
  if (obstacle !== undefined) return {};
  return { ms: ECHO_MS + 2 * (hops.at(-1)?.afterMs ?? 0), hops: hops.length - 1 };
}
