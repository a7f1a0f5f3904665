import type { Address, BaseBody } from '../../kernel/types.ts';

export interface HttpRequest {
  readonly method: string;
  /** With its query. */
  readonly path: string;
  /** Names are in lower case. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string;
}

/** An answer, or why there is none. */
export type HttpReply =
  | { readonly status: number; readonly text: string; readonly contentType?: string }
  | { readonly failure: 'no-name' | 'refused' | 'silence' | 'empty' };

/** What a tool of a node has printed, how it ended, and the files that it wrote. */
export interface ToolResult {
  readonly out?: string;
  readonly err?: string;
  readonly code?: number;
  readonly files?: Readonly<Record<string, string>>;
}

/** What programs want of the machines themselves, past the API server. `src/engine/programs/node-tools/` does it. */
export interface Errands {
  /** Which node has this name or address. */
  readonly find: { readonly asked: { readonly name: string }; readonly result: string | null };
  readonly tool: { readonly asked: { readonly argv: readonly string[] }; readonly result: ToolResult };
  readonly http: {
    readonly asked: { readonly address: string; readonly port: number; readonly request: HttpRequest };
    readonly result: HttpReply;
  };
}

export type Errand = { [Kind in keyof Errands]: { readonly kind: Kind } & Errands[Kind]['asked'] }[keyof Errands];

export interface ErrandRequest extends BaseBody {
  readonly type: 'errand';
  readonly requestId: number;
  readonly errand: Errand;
  /** For whom the sender asks; it comes back with the answer. */
  readonly caller?: Address;
}

export interface ErrandDone extends BaseBody {
  readonly type: 'errandDone';
  readonly reply: true;
  readonly requestId: number;
  readonly result: unknown;
  readonly caller?: Address;
}

declare module '../../kernel/types.ts' {
  interface Bodies {
    laptopErrands: ErrandRequest | ErrandDone;
  }
}
