import type { Pod } from '../api/generated/types.ts';
import { answerOf, serverAt } from '../packets/servers.ts';
import type { Site } from '../packets/site.ts';
import type { Forwarded, Piece } from './pieces.ts';

/** What a pod says through a forwarded port, which passes no packet filter. Source: containerd, sandbox_portforward_linux.go */
export function answerForwarded(site: Site, { namespace, pod, port, host, path }: Forwarded): Piece {
  const found = site.get('Pod', namespace, pod) as Pod | undefined;
  const node = found?.spec.nodeName ?? '';
  const address = site.kernel.machines.get(node)?.powered ? found?.status?.podIP : undefined;
  const server = address && serverAt(site.kernel, node, address, port);
  const answer = server ? answerOf(site.kernel, node, server, { host, path, client: '127.0.0.1' }) : undefined;
  const message = `error forwarding port ${port} to pod ${pod}: dial tcp4 127.0.0.1:${port}: connect: connection refused`;
  return { is: 'answer', response: { status: answer?.status ?? 0, headers: {}, body: answer?.body ?? { message } } };
}
