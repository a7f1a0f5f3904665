export interface CoreDnsView {
  readonly synced: boolean;
  readonly services: number;
  readonly answered: number;
}

export interface IngressNginxView {
  readonly synced: boolean;
  readonly ingresses: number;
}

export interface MetricsServerView {
  readonly nodes: number;
  /** How many times it has scraped the kubelets. */
  readonly rounds: number;
}
