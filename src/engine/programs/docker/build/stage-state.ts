/** What the instructions of a stage know of it, and of the build. */
import type { Layer } from '../../../os/cri/built-image.ts';
import type { Assumption } from '../../../os/shell/world.ts';
import type { Draft } from './container.ts';
import type { Source } from './context.ts';
import type { Variables } from './expand.ts';
import type { Cached } from './layers.ts';
import type { Step } from './progress.ts';

/** A stage before its next instruction. */
export interface StageState extends Result {
  readonly session: Session;
  readonly shell: readonly string[];
  readonly args: Variables;
  readonly variables: Variables;
  readonly expand: (text: string, keepsQuotes?: boolean) => string;
}

/** What a stage, or an image, is at its end. */
export interface Result {
  readonly image: Draft;
  /** Stands for its files, in the cache. */
  readonly key: string;
  /** A program that the model does not know has run in it, and may have made files. */
  readonly mayLackFiles: boolean;
  readonly shell?: readonly string[];
  readonly args?: Variables;
}

/** What the stages of a build share. */
export interface Session {
  readonly escapeCharacter: string;
  readonly buildArgs: Variables;
  readonly globalArgs: Variables;
  readonly steps: Step[];
  readonly assumptions: Assumption[];
  readonly cache: Map<string, Cached>;
  readonly readsCache: boolean;
  /** The laptop's clock after the steps so far. */
  now(): number;
  /** The context, or what `--from` names. */
  sourceOf(from: string | undefined): Source;
}

/** An instruction that changes files. */
export interface FileStep {
  /** All that decides what it does, beside the files so far. */
  readonly inputs: unknown;
  readonly createdBy: string;
  make(step: Step): {
    readonly files: Layer['files'];
    readonly mayLackFiles?: boolean;
    readonly unknownBelow?: Layer['unknownBelow'];
  };
}
