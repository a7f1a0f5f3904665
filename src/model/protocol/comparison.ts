/** What the shown cluster is compared with: another future, or the same acts done to a cluster with one difference. */
export type CompareWith =
  | { readonly with: 'branch'; readonly branch: number }
  /** `readinessProbe` and `preStop` are in seconds; 0 takes them away. */
  | {
      readonly with: 'etcdMembers' | 'seed' | 'maxSurge' | 'replicas' | 'readinessProbe' | 'preStop';
      readonly value: number;
    };

/** Something that two clusters do not have in common. */
export interface Difference {
  readonly kind: 'object' | 'machine' | 'component' | 'fault';
  /** `Pod/default/web-1`, a machine's name, an address, a fault as JSON. */
  readonly key: string;
  /** Only in the shown cluster, only in the other one, or in both but not the same. */
  readonly what: 'here' | 'there' | 'differs';
  /** For `differs`: paths with both values as text, at most four. */
  readonly fields: readonly (readonly [path: string, here: string, there: string])[];
}
