import { part } from '../../kernel/parts.ts';
import type { HttpReply } from '../../os/shell/network.ts';
import type { Program } from '../../os/shell/world.ts';
import type { Row } from './image.ts';
import type { Behaviour } from './software/behaviour.ts';
import type { HttpAnswer } from './software/web-servers.ts';
import type { Container, ContainerdState, Incoming } from './state.ts';

/** One request while it is answered. */
export interface Exchange {
  readonly state: ContainerdState;
  readonly row: Container;
  readonly program: Behaviour;
  readonly request: Incoming;
  readonly upMs: number;
  /** By the container's clock. */
  readonly at: number;
  readonly upstream: HttpReply | undefined;
}

/** The program of one image, where that is code and not a description. */
export interface ImageProgram {
  readonly run: Program<never>;
  /** Is called for a `Behaviour` whose `answeredBy` names this program. */
  answer(exchange: Exchange): HttpAnswer;
}

/** The names of such programs. agnhost has two in its image. */
export const isImageProgram = (name: string): boolean => /^(agnhost(-2)?|nnp)$/.test(name);

export const imageProgram = (name: string): ImageProgram => part('agnhost')[name === 'nnp' ? 'nnp' : 'agnhost'];

/** The method of a gRPC health check. Its path is the service, and the answer's body is the status. */
export const GRPC_CHECK = 'GRPC';

declare module '../../kernel/parts.ts' {
  interface Parts {
    agnhost: {
      readonly agnhost: ImageProgram;
      readonly nnp: ImageProgram;
      readonly images: Readonly<Record<string, Row>>;
    };
  }
}
