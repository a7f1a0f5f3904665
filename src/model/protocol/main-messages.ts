import type { MessageFacts } from '../../words/facts.ts';
import type { MessageView } from '../state/frame.ts';

const READS: ReadonlySet<MessageFacts['object-wanted']['verb']> = new Set(['watch', 'list', 'read']);
const CALLS: ReadonlySet<MessageFacts['called']['call']> = new Set([
  'pullImage',
  'startContainer',
  'stopContainer',
  'iptablesRestore',
]);
const CLOUD_READS: ReadonlySet<MessageFacts['cloud-asked']['action']> = new Set([
  'GetInstance',
  'GetLoadBalancer',
  'ListRoutes',
  'ListNodeGroups',
]);

/** Whether a message changes something, as opposed to reading, answering or reporting a heartbeat. */
export function isCommand({ fact }: MessageView): boolean {
  switch (fact?.say) {
    case 'object-wanted':
      return !READS.has(fact.verb) && fact.kind !== 'Event' && fact.kind !== 'Lease';
    case 'called':
      return CALLS.has(fact.call);
    case 'cloud-asked':
      return !CLOUD_READS.has(fact.action);
    default:
      return fact?.say === 'binding-wanted';
  }
}
