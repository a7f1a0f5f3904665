/**
 * Work that the page asks of the worker. Unlike other queries, a call may act on the cluster and move its time. Calls
 * are grouped into services, and the worker downloads the code of a service when it is first called.
 */

import type { DrillCalls } from '../drill/protocol.ts';
import type { ImportCalls } from '../import/protocol.ts';
import type { Telling, WholeStory } from '../protocol/story.ts';
import type { SharingCalls } from '../runs/sharing.ts';
import type { Setback } from '../steps/setback.ts';
import type { UsersSpec } from '../views/users.ts';

/** Lessons add their own, in src/lessons/format/calls.ts. */
export interface Services {
  run: RunCalls;
  import: ImportCalls;
  drill: DrillCalls;
  sharing: SharingCalls;
}

export interface RunCalls {
  /** Lets time pass up to then. */
  pass(to: number): null;
  /** Users begin to call, without a story and without counting as an unscripted act. */
  sendUsers(users: UsersSpec): null;
  /** When a typed command last changed more than its own shell, or may have. */
  lastTypedWriteAt(nothing: null): number | null;
  /** The whole story that begins at a moment of the run, and ends at `until` at the latest. */
  story(what: { readonly since: number; readonly telling: Telling; readonly until?: number }): WholeStory;
}

export type Given<Method> = Method extends (given: infer Value) => unknown ? Value : never;
export type Result<Method> = Method extends (given: never) => infer Value ? Value : never;

/** Rejects with a `SetbackError` when the worker cannot do what is asked. */
export type Call = <Service extends keyof Services, Name extends keyof Services[Service] & string>(
  service: Service,
  name: Name,
  given: Given<Services[Service][Name]>,
) => Promise<Result<Services[Service][Name]>>;

/** A call on its way. Its types were checked where it was made. */
export interface CallMessage {
  readonly service: keyof Services;
  readonly name: string;
  readonly given: unknown;
}

export type CallReply = { readonly result: unknown } | { readonly setback: Setback };
