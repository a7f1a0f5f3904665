/** What was found in an app's files that raises a question, and where. */

export interface Place {
  /** The key of an object. */
  readonly object?: string;
  /** A path in the repository, for something that is not in an object. */
  readonly file?: string;
  readonly line?: number;
}

export interface Evidence extends Place {
  /** Which sentence says it. */
  readonly say:
    | 'absent'
    | 'key'
    | 'volume'
    | 'label'
    | 'image'
    | 'file'
    | 'value'
    | 'version'
    | 'kubeVersion'
    | 'neverPulled'
    | 'ko'
    | 'nameless'
    | 'port'
    | 'failed'
    | 'mount'
    | 'loopback'
    | 'literal'
    | 'idle'
    | 'wrongPort'
    | 'wrongName'
    | 'secretName'
    | 'isolated'
    | 'noWayOut';
  /** The name, value or message that was found. */
  readonly what?: string;
  /** The field, setting or policy that has it. */
  readonly field?: string;
  /** What the app has instead. */
  readonly instead?: string;
}

/** Something that was taken to be true, and without which a workload would not start, serve or keep its data. */
export interface Unconfirmed {
  readonly question:
    | 'provided'
    | 'prepared'
    | 'listens'
    | 'healthy'
    | 'writes'
    | 'loopback'
    | 'literal'
    | 'idle'
    | 'address'
    | 'isolated';
  /** As `--confirm` takes it, such as `Secret/db` or `port/web:8080`. */
  readonly name: string;
  readonly found: Evidence;
}
