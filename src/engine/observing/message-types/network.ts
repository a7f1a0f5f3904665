import type { ReplyOutcome } from '../../../words/facts.ts';
import type { Body } from '../../kernel/types.ts';
import type { ConnectAnswer, DnsAnswer, PacketRouted } from '../../network/messages.ts';
import { calls } from './call.ts';
import { always, type MessageType, type MessageTypes, messageType } from './type.ts';

const VERDICTS = { refused: 'refused', dropped: 'lost', 'no-route': 'no-way' } as const;
const OUTCOMES = { answered: 'done', refused: 'refused', timeout: 'no-answer' } as const;

/** To a machine's packet filter and routes, and over the network of pods. */
export const NETWORK: MessageTypes = {
  ...calls(['iptablesRestore'], { traffic: 'packet-filter', label: () => 'iptables-restore', carries: always }),
  iptablesRestored: { traffic: 'packet-filter', label: () => 'ok' },
  ...calls(['replaceRoutes'], { traffic: 'packet-filter', label: () => 'ip route replace' }),
  ...calls(['routePacket', 'findRoute', 'dnsQuery', 'connect']),
  packetRouted: reply<PacketRouted>((answer) =>
    answer.verdict === 'forward' ? { outcome: 'done', address: answer.ip } : { outcome: VERDICTS[answer.verdict] },
  ),
  connectAnswer: reply<ConnectAnswer>(({ outcome }) => ({ outcome: OUTCOMES[outcome] })),
  dnsAnswer: reply<DnsAnswer>((answer) =>
    answer.rcode === 'NOERROR'
      ? { outcome: 'done', address: answer.addresses[0] }
      : { outcome: answer.rcode === 'NXDOMAIN' ? 'no-name' : 'no-answer' },
  ),
};

function reply<B extends Body>(cameTo: (body: B) => { outcome: ReplyOutcome; address?: string }): MessageType {
  return messageType<B>({ means: ({ body }, who, whom) => ({ say: 'replied', who, whom, ...cameTo(body) }) });
}
