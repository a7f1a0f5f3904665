import { part } from '../../kernel/parts.ts';
import type { HttpReply } from '../../os/shell/network.ts';
import type { Program } from '../../os/shell/world.ts';
import type { Image, Row } from './image.ts';
import { isOwn } from './image-content.ts';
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

/** agnhost has two names in its image. */
const OF_TESTS = /^(agnhost(-2)?|nnp)$/;

export const NODE = 'node';
/** Node.js, and the programs that come with it or start it. */
const OF_NODE = /^(node(js|mon)?|p?npm|npx|yarn|corepack)$/;

/** Whether it is one of those, in an image that can have it only from its package manager. */
export const isInstalledNode = (image: Image, name: string): boolean =>
  OF_NODE.test(name) && image.system !== undefined && !isOwn(image, name);

/** What `imageProgram` calls the image's program of this name, if that is code. */
export function codeFor(image: Image, name: string): string | undefined {
  if (OF_NODE.test(name) && image.tools.includes(NODE)) return NODE;
  if (image.hasCode) return name === (image.base ?? image).cmd[0] ? image.name : undefined;
  return OF_TESTS.test(name) && isOwn(image, name) ? name : undefined;
}

export function imageProgram(code: string): ImageProgram {
  if (code === NODE) return part('node');
  if (OF_TESTS.test(code)) return part('agnhost')[code === 'nnp' ? 'nnp' : 'agnhost'];
  return part('workshop-images').code[code] as ImageProgram;
}

/** The method of a gRPC health check. Its path is the service, and the answer's body is the status. */
export const GRPC_CHECK = 'GRPC';

declare module '../../kernel/parts.ts' {
  interface Parts {
    'workshop-images': {
      readonly images: Readonly<Record<string, Row>>;
      readonly code: Readonly<Record<string, ImageProgram>>;
    };
    agnhost: {
      readonly agnhost: ImageProgram;
      readonly nnp: ImageProgram;
      readonly images: Readonly<Record<string, Row>>;
    };
  }
}
