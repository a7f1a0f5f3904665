import type { Access } from '../../../model/protocol/access.ts';
import type { Address, BaseBody } from '../../kernel/types.ts';
import type { Question, ReplyTo } from '../shell/network.ts';

/** What a tool of a node has printed, and how it ended. */
export interface ToolResult {
  readonly out: string;
  readonly err: string;
  readonly code: number;
}

/** What programs want of the machines themselves, past the API server. `src/engine/programs/node-tools/` does it. */
export interface MachineQueries {
  /** Which node has this name or address. */
  readonly find: { readonly asked: { readonly name: string }; readonly result: string | null };
  /** Whether the machine of this name or address leads to an API server. */
  readonly apiServer: { readonly asked: { readonly name: string }; readonly result: 'server' | 'machine' | null };
  readonly tool: {
    readonly asked: {
      readonly argv: readonly string[];
      readonly cwd: string;
      readonly env?: Readonly<Record<string, string>>;
      /** Its standard input, for the tools that read one. */
      readonly input?: string;
      /** It sees the files of this container, not those of the node. */
      readonly containerId?: string;
    };
    readonly result: ToolResult;
  };
  readonly network: { readonly asked: { readonly question: Question }; readonly result: ReplyTo<Question> };
}

export type MachineQuery = {
  [Kind in keyof MachineQueries]: { readonly kind: Kind } & MachineQueries[Kind]['asked'];
}[keyof MachineQueries];

export interface MachineRequest extends BaseBody {
  readonly type: 'machineRequest';
  readonly requestId: number;
  readonly query: MachineQuery;
  /** The machine that answers, if the request gets there without the network, as it does through Docker. */
  readonly host?: string;
  /** For whom the sender asks; it comes back with the answer. */
  readonly caller?: Address;
}

export interface MachineResponse extends BaseBody {
  readonly type: 'machineResponse';
  readonly reply: true;
  readonly requestId: number;
  readonly result: unknown;
  /** What a tool has changed. */
  readonly forDisplay?: Access | undefined;
  readonly caller?: Address;
}

declare module '../../kernel/types.ts' {
  interface Bodies {
    machineRequests: MachineRequest | MachineResponse;
  }
}
