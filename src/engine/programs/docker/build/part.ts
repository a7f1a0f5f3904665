import type { BuiltImage } from '../../../os/cri/built-image.ts';
import type { Io } from '../../../os/shell/world.ts';
import type { Run, TerminalWorld } from '../../laptop/program.ts';
import type { FindImage } from './bases.ts';
import type { Commit } from './commit.ts';

export interface BuildRequest {
  /** A directory as it was typed, or `-` for a Dockerfile on standard input and no files. */
  readonly context: string;
  /** As it was typed. Without it, the context has the Dockerfile. */
  readonly dockerfile?: string | undefined;
  /** The full names that the output reports. */
  readonly names: readonly string[];
  /** Each is `NAME=VALUE`, or a name from the environment. */
  readonly buildArgs?: readonly string[];
  readonly labels?: readonly string[];
  readonly target?: string | undefined;
  readonly platform?: string | undefined;
  readonly noCache?: boolean;
  readonly progress: 'tty' | 'plain' | 'quiet';
  /** For FROM, before the catalogue is asked. */
  readonly findImage: FindImage;
}

declare module '../../../kernel/parts.ts' {
  interface Parts {
    'docker-build': {
      /** `docker build`, `docker image build`, `docker buildx` and `docker builder`, from `docker` on. */
      dockerBuild(argv: readonly string[], io: Io<TerminalWorld>): Run;
      /** Builds and reports, and stores nothing but cached layers. Undefined if it has failed, and has said why. */
      buildImage(io: Io<TerminalWorld>, request: BuildRequest): Run<BuiltImage | undefined>;
      commitImage(commit: Commit): BuiltImage;
    };
  }
}
