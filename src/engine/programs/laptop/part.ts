import type { ActiveFault, Fault, LaptopView, TerminalSize } from '../../../model/cluster.ts';
import type { SavedFile } from '../../../model/laptop.ts';
import type { Answer } from '../../api/client/messages.ts';
import type { ClientState } from '../../api/client/state.ts';
import type { Address, Effect, Env, Message } from '../../kernel/types.ts';
import type { Programs } from '../../os/shell/world.ts';
import type { Site } from '../../packets/site.ts';
import type { TypedRequest } from '../../packets/target.ts';
import type { Outside } from './foreground.ts';
import type { TerminalWorld } from './program.ts';
import type { Laptop } from './state.ts';

/**
 * The laptop with its programs, for the step of kubectl. It is loaded when somebody first types in a terminal: no page
 * waits for it before.
 */
export interface LaptopPart {
  create(): Laptop;
  /** What somebody types at a terminal. */
  type(step: LaptopContext, terminal: string, text: string, size?: TerminalSize, inherits?: string): Effect[];
  /** Files that somebody has dropped on the page. */
  copyFiles(step: LaptopContext, terminal: string, files: Readonly<Record<string, string>>): Effect[];
  /** Puts what the page has applied into the home directory, so that commands can name those files. */
  keepApplied(step: LaptopContext, files: Readonly<Record<string, readonly object[]>>): void;
  saveFile(step: LaptopContext, file: SavedFile): void;
  whyNotSaved(laptop: Laptop, path: string): string | undefined;
  /** What a program at a terminal has waited for: the text with which its editor was left, or a download. */
  bring(step: LaptopContext, terminal: string, what: Outside, reply: unknown): Effect[];
  view(laptop: Laptop): LaptopView;
  /** What the last word of a line may become. */
  complete(laptop: Laptop, terminal: string, line: string, site: Site): readonly string[];
  /** Answers a request that has arrived at a machine. */
  answerMachineRequest(
    site: Site,
    message: Message,
    send: (request: TypedRequest) => void,
    faults: FaultControls,
    laptop: Laptop | undefined,
  ): void;
  /** Reads a file without a message, for somebody who only looks. */
  nodeFile(site: Site, laptop: Laptop | undefined, path: string, place: FilePlace): string | undefined;
  /** An answer to one of its requests. */
  take(step: LaptopContext, tag: unknown, answer: Answer): Effect[];
  /** Ends the streams to an API server or load balancer that is gone. */
  endStreams(step: LaptopContext, server: Address): Effect[];
  /** A message that may be for one of its streams or timers; undefined when it is for somebody else. */
  hear(step: LaptopContext, message: Message): Effect[] | undefined;
}

/** The cluster's faults, for the commands that stop a machine or take it off the network. */
export interface FaultControls {
  active(): readonly ActiveFault[];
  start(fault: Fault): void;
  heal(id: string): void;
}

/** A node, or a container on that node. */
export interface FilePlace {
  readonly node: string;
  readonly container?: { readonly podUid: string; readonly name: string };
}

export interface LaptopContext {
  readonly laptop: Laptop;
  readonly client: ClientState;
  readonly env: Env;
}

/** Programs of another part. */
export interface Installer {
  readonly programs: Programs<TerminalWorld>;
}

declare module '../../os/shell/builtins.ts' {
  interface TerminalPart extends LaptopPart {}
  interface UtilitiesPart extends Installer {}
}

declare module '../../os/node/administration.ts' {
  interface Administration extends Installer {}
}

declare module '../../kernel/parts.ts' {
  interface Parts {
    archives: Installer;
    helm: Installer & { completions(args: readonly string[], word: string): readonly string[] | undefined };
  }
}
