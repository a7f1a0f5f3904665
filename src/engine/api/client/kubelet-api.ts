import { type Address, type BaseBody, type Effect, send } from '../../kernel/types.ts';

/** What the API server asks the kubelet on port 10250, for `pods/log` and `pods/exec`. */
export interface KubeletRequest extends BaseBody {
  readonly type: 'kubeletRequest';
  readonly requestId: number;
  readonly op: 'logs' | 'exec' | 'attach' | 'port';
  /** One of the kubelet's own endpoints, such as `/pods`, in the place of a pod. */
  readonly endpoint?: string;
  readonly http?: PortRequest;
  readonly namespace: string;
  readonly pod: string;
  /** '' for the only (or first) container. */
  readonly container: string;
  /** Logs of the container before the present one. */
  readonly previous?: boolean;
  readonly tailLines?: number;
  /** Only lines of the last so many seconds. */
  readonly sinceSeconds?: number;
  /** Only lines that are not older. */
  readonly sinceTime?: string;
  readonly timestamps?: boolean;
  readonly command?: readonly string[];
  /** The answer comes piece by piece while it is made, as `StreamData`. */
  readonly stream?: true;
  /** With a terminal, in which a shell shows its prompt. */
  readonly tty?: true;
  readonly size?: StreamInput['size'];
  /** What a file or pipe brings to the command. */
  readonly input?: string;
}

/** One HTTP request to a port of a pod. */
export interface PortRequest {
  readonly port: number;
  readonly method: string;
  readonly host: string;
  readonly path: string;
  /** The API server's address, if that acts as a proxy. A forwarded port is asked from inside the pod. */
  readonly client?: string;
  /** TCP if absent. */
  readonly transport?: 'udp' | 'sctp';
}

/** A piece of an answer that comes while it is made: of a log that is followed, or of a session in a container. */
export interface StreamData extends BaseBody {
  readonly type: 'streamData';
  readonly reply: true;
  readonly requestId: number;
  readonly text: string;
  /** Standard error of a command without a terminal. */
  readonly isError?: true;
}

/** What somebody types in such a session: a line, or without `text` that nobody will type any more. */
export interface StreamInput extends BaseBody {
  readonly type: 'streamInput';
  /** Id of the request that opened it. */
  readonly streamId: number;
  readonly text?: string;
  /** The text is all that a pipe has brought, with its own line ends, and not one typed line. */
  readonly isRaw?: true;
  /** Of the window in which they type. */
  readonly size?: { readonly columns: number; readonly rows: number };
  /** Nobody listens any more. */
  readonly isOver?: true;
}

export function sendData(to: Address, requestId: number, text: string, isError = false): Effect {
  const data: StreamData = { type: 'streamData', reply: true, requestId, text, ...(isError && { isError }) };
  return send(to, data, { periodic: false });
}

/** Passes on what somebody types, to where the session has that id. */
export function sendInput(
  to: Address,
  streamId: number,
  { text, isRaw, isOver, size }: Omit<StreamInput, 'type' | 'streamId'>,
): Effect {
  const line = {
    ...(text !== undefined && { text }),
    ...(isRaw && { isRaw }),
    ...(isOver && { isOver }),
    ...(size && { size }),
  };
  const input: StreamInput = { type: 'streamInput', streamId, ...line };
  return send(to, input);
}

export interface KubeletResponse extends BaseBody {
  readonly type: 'kubeletResponse';
  readonly reply: true;
  readonly requestId: number;
  /** HTTP status: 200, 400 (container is waiting), 404 (no such pod or container), 500. */
  readonly status: number;
  /** Text of the log; `{ stdout, stderr, exitCode }` of an exec; the sentence of an error. */
  readonly body: unknown;
}

declare module '../../kernel/types.ts' {
  interface Bodies {
    kubeletApi: KubeletRequest | StreamData | StreamInput | KubeletResponse;
  }
}
