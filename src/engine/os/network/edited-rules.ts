/**
 * Until somebody edits a node's packet filter, its rules follow from the Services that kube-proxy has written. From the
 * first edit on, the node keeps the text of every rule. The code for that is in `packets/edited/`, in a part of the engine.
 */
import type { BaseBody } from '../../kernel/types.ts';

/** An edit works on a copy, so what a machine has stored never changes. */
export interface EditedRules {
  iptables: IptablesTable[];
  nftables: NftTable[];
  /** The chains of pods with host ports that the CNI plugin has added so far, whether or not they are still there. */
  hostPorts: string[];
  /** The Services that have endpoints, to none of which the rules lead any more. */
  lost: string[];
}

export interface IptablesTable {
  readonly name: string;
  chains: IptablesChain[];
}

export interface IptablesChain {
  name: string;
  /** Only a built-in chain has one. */
  policy?: 'ACCEPT' | 'DROP';
  /** As `iptables-save` prints them, after the name of the chain. */
  rules: string[];
}

export interface NftTable {
  readonly family: string;
  readonly name: string;
  readonly handle: number;
  comment?: string;
  sets: NftSet[];
  chains: NftChain[];
  /** The last one that it has given to a set, a chain or a rule. */
  lastHandle: number;
}

export interface NftSet {
  readonly kind: 'set' | 'map';
  readonly name: string;
  readonly handle: number;
  /** Its type, flags and comment, a line each. */
  properties: string[];
  elements: string[];
}

export interface NftChain {
  readonly name: string;
  readonly handle: number;
  comment?: string;
  base?: { readonly type: string; readonly hook: string; readonly priority: string };
  policy?: 'accept' | 'drop';
  rules: { readonly text: string; readonly handle: number }[];
}

/** A tool has changed the rules of the machine. */
interface RulesEdited extends BaseBody {
  readonly type: 'rulesEdited';
}

/** It is time for a process to look whether its rules are still there. */
export interface CheckRules extends BaseBody {
  readonly type: 'checkRules';
  readonly owner: 'kube-proxy' | 'kubelet' | 'kindnet';
  /** It has already waited for the other tables to be flushed too. */
  readonly hasWaited?: true;
}

/** kube-proxy has found its canary chain gone. */
interface CanaryDeleted extends BaseBody {
  readonly type: 'canaryDeleted';
}

declare module '../../kernel/types.ts' {
  interface Bodies {
    editedRules: RulesEdited | CheckRules | CanaryDeleted;
  }
}
