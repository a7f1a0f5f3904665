import type { BaseBody } from '../../kernel/types.ts';

/**
 * The container network interface: containerd runs the plugin named in /etc/cni/net.d for each sandbox, and kindnet
 * writes that file. Source: containernetworking/cni SPEC.md, kubernetes-sigs/kind images/kindnetd.
 */
/** CNI_COMMAND=ADD: a veth pair, an address from the node's range, routes. */
export interface CniAdd extends BaseBody {
  readonly type: 'cniAdd';
  readonly requestId: number;
  /** Id of the sandbox (CNI_CONTAINERID). */
  readonly containerId: string;
  readonly ifName: string;
  readonly namespace: string;
  readonly pod: string;
  /** Range in the configuration, which is the node's podCIDR. */
  readonly subnet: string;
}

/** CNI_COMMAND=DEL: must succeed when there is nothing left to undo. */
export interface CniDel extends BaseBody {
  readonly type: 'cniDel';
  readonly requestId: number;
  readonly containerId: string;
}

export interface CniResult extends BaseBody {
  readonly type: 'cniResult';
  readonly reply: true;
  readonly requestId: number;
  /** Address given by ADD. */
  readonly ip?: string;
  readonly gateway?: string;
  readonly error?: string;
}

/** kindnet has written /etc/cni/net.d/10-kindnet.conflist; containerd watches the directory. */
export interface CniConfig extends BaseBody {
  readonly type: 'cniConfig';
  /** Empty when there is no usable file any more. */
  readonly subnet: string;
  /** Somebody has changed the directory, and this is what it says now. */
  readonly isFromFile?: true;
}

declare module '../../kernel/types.ts' {
  interface Bodies {
    criCni: CniAdd | CniDel | CniResult | CniConfig;
  }
}
