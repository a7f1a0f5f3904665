import type { RecordType } from './messages.ts';

export const KUBEADM_COREFILE = `.:53 {
    errors
    health {
       lameduck 5s
    }
    ready
    kubernetes cluster.local in-addr.arpa ip6.arpa {
       pods insecure
       fallthrough in-addr.arpa ip6.arpa
       ttl 30
    }
    prometheus :9153
    forward . /etc/resolv.conf {
       max_concurrent 1000
    }
    cache 30 {
       disable success cluster.local
       disable denial cluster.local
    }
    loop
    reload
    loadbalance
}
`;

/** What CoreDNS does with a Corefile when it starts: it fails with a line, or logs some and listens. */
export type CorefileStart =
  | { readonly error: string; readonly isSyntax?: true }
  | { readonly logs: readonly string[]; readonly ports: readonly number[]; readonly reloadMs: number | undefined };

/** One query, and what the plugins can ask. */
export interface DnsQuery {
  readonly name: string;
  readonly type: RecordType;
  /** Address and port of whoever asks. */
  readonly client: string;
  /** The records of a name under `cluster.local`, or of a reverse name; undefined when it does not exist. */
  inCluster(name: string): readonly string[] | undefined;
  log(line: string): void;
}

export interface DnsAnswer {
  readonly rcode: 'NOERROR' | 'NXDOMAIN' | 'SERVFAIL' | 'REFUSED';
  readonly records: readonly string[];
  readonly ttl: number;
  readonly isForwarded?: true;
  /** `loadbalance` is on. */
  readonly isShuffled?: boolean;
}

export interface CorefileReader {
  start(text: string, path: string): CorefileStart;
  answer(text: string, query: DnsQuery): DnsAnswer;
}

declare module '../../kernel/parts.ts' {
  interface Parts {
    corefile: CorefileReader;
  }
}
