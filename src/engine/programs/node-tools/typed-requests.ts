/** A terminal's request is answered at once, so the pictures learn of it only from this record. */
import { castDraft } from 'immer';
import type { Way } from '../../../model/packet.ts';
import type { Failure } from '../../../model/views/users.ts';

import type { HttpReply } from '../../os/shell/network.ts';
import type { Site } from '../../packets/site.ts';
import { NOWHERE, type Target } from '../../packets/target.ts';
import { endpointOf, machineOf } from '../../packets/way.ts';
import { LAPTOP } from '../../setup/machines.ts';
import type { KubectlState } from '../api-client/state.ts';
import type { TypedRequest } from '../laptop/state.ts';

const MOST_KEPT = 24;
const BODY_LENGTH = 120;

/** Returns the reply that it has noted. */
export function recorded(
  { kernel }: Site,
  asked: Partial<Target>,
  reply: HttpReply,
  way: Way = { hops: [] },
): HttpReply {
  const target = { ...NOWHERE, ...asked };
  const { host, port } = target;
  const packet = way.hops[0]?.came ?? { protocol: 'tcp', source: '', sourcePort: 0, destination: host, port };
  const { destination: address, port: lastPort } = way.hops.at(-1)?.goes ?? packet;
  const machine = machineOf(way);
  const failureOf = (said: string): Failure => {
    if (said === 'no-name') return { because: 'no-name', name: host };
    return said === 'refused'
      ? { because: 'nobody-listens', machine, address, port: lastPort }
      : { because: 'reset', machine, address };
  };
  const result: Pick<TypedRequest, 'end' | 'status' | 'body' | 'failure'> =
    'status' in reply
      ? {
          end: reply.status >= 500 ? 'failed' : 'answered',
          status: reply.status,
          body: reply.text.slice(0, BODY_LENGTH),
        }
      : {
          end: reply.failure === 'silence' ? 'lost' : 'refused',
          status: null,
          failure: way.obstacle ?? failureOf(reply.failure),
        };
  const noted = { sentAt: kernel.now, target, packet, way, endpoint: endpointOf(kernel, way) ?? null, ...result };
  kernel.update<KubectlState>(`kubectl@${LAPTOP}`, ({ laptop }) => {
    if (laptop === undefined) return;
    const earlier = laptop.forDisplay?.requests ?? [];
    const id = (earlier.at(-1)?.id ?? 0) - 1;
    laptop.forDisplay = {
      ...laptop.forDisplay,
      requests: [...earlier.slice(1 - MOST_KEPT), castDraft({ id, ...noted })],
    };
  });
  return reply;
}
