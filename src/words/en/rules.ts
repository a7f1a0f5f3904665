import type { RuleFacts } from '../facts.ts';
import type { Words } from '../language.ts';

/** `shop/web:http` is told as `web`. */
const nameOf = (service: string): string => service.replace(/^[^/]*\//, '').replace(/:.*/, '');

const DROPPED: Readonly<Record<RuleFacts['rule-drops']['because'], string>> = {
  far: 'no pod of it runs on this machine, and only those may answer',
  source: 'its load balancer takes nothing from that address',
  unallocated: 'no Service has that address',
  other: 'nothing may come to such an address from there',
};

/** What a rule of a machine's packet filter means for the packet that it matches. */
export const RULES: Words<RuleFacts> = {
  'rule-address': ({ service, address, port }) => `${address}, port ${port}: that is Service ${nameOf(service)}.`,
  'rule-own-address': () => "The address is this machine's own: the port may belong to a Service.",
  'rule-node-port': ({ service, port }) => `Port ${port}: that is Service ${nameOf(service)}.`,
  'rule-host-port': ({ port }) => `Port ${port} of this machine is taken by a pod.`,
  'rule-picks': ({ endpoint, oneIn }) =>
    oneIn === 1 ? `${endpoint} is what is left.` : `${endpoint} is drawn, with a chance of 1 in ${oneIn}.`,
  'rule-keeps': ({ endpoint }) => `Who has asked ${endpoint} lately stays with it.`,
  'rule-sends': ({ endpoint }) => `Send it on to ${endpoint}.`,
  'rule-marks': ({ because }) =>
    because === 'itself'
      ? 'The pod has asked itself: it gets the address of its machine as sender, or the answer would not come back here.'
      : "The sender is no pod: it gets this machine's address as sender, so that the answer comes back here.",
  'rule-mark': ({ isSet }) => (isSet ? 'Mark it for that.' : 'Take the mark off.'),
  'rule-masquerades': () => "It leaves with this machine's address as sender.",
  'rule-wrong-port': ({ service }) => `Service ${nameOf(service)} has no such port: refuse it at once.`,
  'rule-refuses': ({ service }) => `Nobody stands behind Service ${nameOf(service)}: refuse it at once.`,
  'rule-drops': ({ service, because }) =>
    `${service === undefined ? 'Lose it' : `Service ${nameOf(service)}: lose it`} without a word, for ${DROPPED[because]}.`,
  'rule-accepts': () => 'Let it through.',
  'rule-leads': ({ chain }) => (chain.startsWith('@') ? `Look it up in ${chain.slice(1)}.` : `Go on in ${chain}.`),
};
