import { defineTable, type Table } from '../../kernel/table.ts';
import type { EditedRules } from '../../os/network/edited-rules.ts';
import type { PacketFilter, ServiceRules } from '../../os/network/packet-filter.ts';
import type { NodeRoute } from '../../os/network/routes.ts';
import type { MachineConfig } from '../../os/node/config.ts';
import type { Service } from './messages.ts';

export interface MachineState {
  readonly config: MachineConfig;
  booted: boolean;
  agentsStarted: boolean;
  /** What systemd keeps alive. A service that a user stopped stays stopped until started or the next boot. */
  readonly services: Record<Service, 'active' | 'stopped' | 'restarting' | 'inactive'>;
  /** The kubelet's unit files by path, as systemd last read them; absent while they are as the package has them. */
  unitFiles?: Readonly<Record<string, string>>;
  /** The rules in the OS packet filter, as kube-proxy last wrote them; they outlive kube-proxy, not the power. */
  packetFilter: PacketFilter | null;
  packetFilterAt: number;
  /** Once somebody has edited the rules, packets follow these, and `packetFilter` is only what kube-proxy has meant to write. */
  editedRules?: EditedRules;
  /** The machine whose rules stand for its own, while their kube-proxies share watches. Read them through `networkOf`. */
  rulesFrom?: string;
  /** The rules that were replaced last, oldest first, so that the view of the node can show before and after. */
  forDisplay?: Table<ReplacedRules>;
  /** The ways to the pods of other nodes, as kindnet has given them; they outlive kindnet, not the power. */
  readonly routes: Table<NodeRoute>;
  /**
   * When each source was last seen by a `recent` match, by list and address: that is session affinity. By `icmp` and
   * address, until when it has had all refusals that it may get.
   */
  readonly recent: Table<number>;
  /** How many connections each rule has matched, by its text. */
  readonly counters: Table<number>;
}

export interface ReplacedRules {
  readonly at: number;
  /** The Service's `namespace/name`. */
  readonly key: string;
  /** Null: it had none. */
  readonly rules: ServiceRules | null;
}

export const newReplaced = defineTable<ReplacedRules>('machine/replaced-rules');
export const newRecent = defineTable<number>('machine/recent');
export const newCounters = defineTable<number>('machine/counters');
