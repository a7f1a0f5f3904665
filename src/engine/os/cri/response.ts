import type { BaseBody } from '../../kernel/types.ts';

export interface CriResponse extends BaseBody {
  readonly reply: true;
  readonly requestId: number;
  /** Set when the call failed: the text after `rpc error: code = CODE desc = `, as containerd words it. */
  readonly error?: string;
  /** gRPC status code of the error: `NotFound`, `Unavailable`, ...; `Unknown` when not given. */
  readonly code?: string;
}
