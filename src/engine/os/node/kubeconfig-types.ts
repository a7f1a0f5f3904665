export interface Named {
  readonly name: string;
}

export interface ClusterEntry extends Named {
  readonly cluster?: { readonly server?: string; readonly [field: string]: unknown };
}

export interface ContextEntry extends Named {
  readonly context?: { readonly cluster?: string; readonly user?: string; readonly namespace?: string };
}

export interface UserEntry extends Named {
  readonly user?: {
    readonly token?: string;
    readonly 'client-certificate-data'?: string;
    readonly [field: string]: unknown;
  };
}

export interface Kubeconfig {
  readonly clusters?: readonly ClusterEntry[];
  readonly contexts?: readonly ContextEntry[];
  readonly users?: readonly UserEntry[];
  readonly 'current-context'?: string;
  readonly [field: string]: unknown;
}
