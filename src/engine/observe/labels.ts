import type { MessageView, Traffic } from '../../model/cluster.ts';
import { type Body, componentOf, type Message } from '../kernel/types.ts';
import { meaningOf, typeOf } from './message-types/index.ts';
import type { Find, Label } from './message-types/type.ts';

/** What the page sees of a message. */
export function viewMessage(message: Message, find: Find): MessageView {
  const { id, from, to, sentAt, dueAt, cause, periodic, body } = message;
  const type = typeOf(body);
  const traffic = type.traffic ?? trafficBetween(message);
  const label = type.label?.(message, find) ?? ownName(body);
  const view = {
    id,
    from,
    to,
    sentAt,
    dueAt,
    cause,
    periodic,
    traffic,
    ...(typeof label === 'string' ? { label } : label),
  };
  return from === to ? view : { ...view, fact: meaningOf(message) };
}

function trafficBetween({ from, to }: Message): Traffic {
  const ends = [componentOf(from), componentOf(to)];
  return ends.includes('cni') ? 'cni' : ends.includes('containerd') ? 'cri' : 'signal';
}

/** CRI and CNI calls and the rest are spelled as in their interface. */
function ownName(body: Body): Label {
  const { type, image, containerName, error } = body as Body & Record<string, unknown>;
  const name = type.charAt(0).toUpperCase() + type.slice(1);
  const detail = image ?? containerName;
  const label = typeof detail === 'string' ? `${name} ${detail}` : name;
  return error === undefined || error === null ? { label } : { label, failed: true };
}
