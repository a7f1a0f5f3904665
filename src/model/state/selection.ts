/** What the inspector shows and the diagram highlights. */
export type Selection =
  /** An API object, by `Kind/namespace/name`. A node is `Node//<name>`. */
  | { readonly type: 'object'; readonly key: string }
  /** A process, by its address: `scheduler@kind-control-plane`. */
  | {
      readonly type: 'component';
      readonly address: string;
      /** One of the controllers in a controller manager. */
      readonly actor?: string;
    }
  /** A computer that has no Node object (the laptop, a hosted control plane). */
  | { readonly type: 'machine'; readonly name: string }
  | { readonly type: 'message'; readonly id: number }
  /** A part that this cluster does not have, such as `cloud-controller-manager`, or the `users` or the `registry` outside it. Saved runs contain the name `ghost`. */
  | { readonly type: 'ghost'; readonly component: string };

/** The two ends of a line on the diagram, as machines and addresses. */
export interface Link {
  readonly from: readonly string[];
  readonly to: readonly string[];
}
