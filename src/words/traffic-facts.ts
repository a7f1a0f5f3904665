import type { OneOf } from './facts.ts';

/** Who asks the apps for something. */
export interface UsersFacts {
  /** `to`: an address, or `Service/namespace/name`; `from`: a pod or machine; absent: from outside. */
  'users-ask': { users?: string; to: string; from?: string; perSecond: number };
  /** Without a name: all. */
  'users-rest': { users?: string };
}

/** What a rule of a packet filter means for a packet. `service`: `namespace/name` or `namespace/name:port`. */
export interface RuleFacts {
  'rule-address': { service: string; address: string; port: number };
  'rule-own-address': object;
  'rule-node-port': { service: string; port: number };
  /** A pod has taken this port of the machine. */
  'rule-host-port': { port: number };
  /** `oneIn`: 1 for the last one, which takes what is left. */
  'rule-picks': { endpoint: string; oneIn: number };
  /** Session affinity. */
  'rule-keeps': { endpoint: string; seconds: number };
  'rule-sends': { endpoint: string };
  /** It is to leave with the machine's address: a pod has asked itself, or the sender is no pod. */
  'rule-marks': { because: 'itself' | 'stranger' };
  /** The mark that says so is set, or taken off again. */
  'rule-mark': { isSet: boolean };
  'rule-masquerades': object;
  'rule-wrong-port': { service: string };
  'rule-refuses': { service: string };
  /** `far`: pods on other machines do not count; `source`: not from that address. */
  'rule-drops': { service?: string; because: 'far' | 'source' | 'unallocated' | 'other' };
  /** A rule or a policy that belongs to no Service rejects or drops the packet. */
  'rule-stops': { isRefused: boolean };
  'rule-accepts': object;
  'rule-leads': { chain: string };
}

export type RuleFact = OneOf<RuleFacts>;
