/** How many characters fit in a terminal's window. */
export interface TerminalSize {
  readonly columns: number;
  readonly rows: number;
}

/** A terminal of the user's computer. */
export interface TerminalView {
  readonly id: string;
  /** How many characters it had shown before this text; the first ones are forgotten when there are too many. */
  readonly from: number;
  readonly text: string;
  /** What it waits for: a command, more of one, a line for the program that runs, an editor to be left, or nothing. */
  readonly waitsFor: 'command' | 'more' | 'line' | 'editor' | 'nothing';
  /** The line that it waits for is a password. No program of the model checks one. */
  readonly wantsPassword?: true;
  /** The file that an editor shows at it. */
  readonly editor?: { readonly path: string; readonly text: string };
  /** An address outside the model that a command waits for; the act `download` brings it. */
  readonly download?: string;
  /** The last address that a command here has handed to the Browser. */
  readonly opened?: Opened;
  /** The node on which its shell runs, after `ssh`. */
  readonly host?: string;
  /** The working directory of its shell. */
  readonly directory?: string;
  /** Something has been typed that the shell has not read yet, so `waitsFor` is about to change. */
  readonly hasUnread?: true;
  /** All terminals that have been opened. */
  readonly all: readonly string[];
  /** How the last command ended. */
  readonly status: number;
  /** The shell has ended; whoever types opens another one. */
  readonly isClosed: boolean;
}

/** What is on the user's computer. */
export interface LaptopView {
  /** The files below the home directory, by their paths from there. Hidden ones and Orrery's examples are left out. */
  readonly files: readonly string[];
  /** The ports on which a command listens, such as `kubectl port-forward`. */
  readonly ports: readonly number[];
  /** Where those of `kubectl port-forward` lead. */
  readonly forwards?: Readonly<Record<number, ForwardedTo>>;
}

export interface Opened {
  readonly address: string;
  /** Grows with each address, so that the same one can be opened again. */
  readonly number: number;
}

export interface ForwardedTo {
  /** Its key. */
  readonly pod: string;
  readonly node: string;
}
