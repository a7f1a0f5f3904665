import { defineTable } from '../../kernel/table.ts';
import type { KernelBody } from '../../kernel/types.ts';
import type { CniAdd, CniDel } from '../../os/cri/cni.ts';
import type { AddressBook } from './addresses.ts';

export type CniState = AddressBook;

export type CniMessage = CniAdd | CniDel | KernelBody;

export interface CniPluginConfig {
  readonly boots: number;
}

const newAddresses = defineTable<string>('cni/addresses', { ip: (ip) => ip });

export function createCni({ boots }: CniPluginConfig, disk: unknown): CniState {
  const kept = disk as CniState | undefined;
  if (kept?.boots === boots) return { ...kept };
  // The first two numbers are the network and the gateway.
  return { boots, addresses: newAddresses(), lastReserved: 1 };
}
