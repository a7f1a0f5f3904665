/** A script as instructions: plain data, compiled once per text. */

/** A word of a command: literal text and what gets expanded, in order. */
export type Word = readonly WordPart[];
export type WordPart =
  | { readonly t: string; readonly q?: boolean }
  | Variable
  /** `$((...))`. */
  | { readonly a: Word }
  /** `$(...)`: the n-th text captured for this command. */
  | { readonly c: number; readonly q?: boolean; readonly isFile?: boolean };

/** `$name`, or `${name[index] op arg / by}`. */
export interface Variable<W = Word> {
  readonly v: string;
  readonly q?: boolean;
  readonly index?: W;
  readonly op?: string;
  readonly arg?: W;
  readonly by?: W;
}

export interface Redirect {
  /** `>`, `>>`, `<`, `2>`, `2>>`, `&>`, `2>&`, `<<<`, `<<` (the word is the text). */
  readonly op: string;
  readonly to: Word;
}

export interface Command {
  readonly assigns: readonly (readonly [string, Word])[];
  readonly words: readonly Word[];
  readonly redirects: readonly Redirect[];
  /** How many captured texts it takes from the stack. */
  readonly captures: number;
  /** Its failure is looked at, so `set -e` does not apply. */
  readonly tested: boolean;
}

/** One instruction; jumps hold the index of their target. */
export type Op =
  | { readonly op: 'run'; readonly command: Command }
  | { readonly op: 'jump' | 'ifOk' | 'ifFail'; to: number }
  | { readonly op: 'not' | 'ok' | 'captured' | 'piped' | 'filtered' }
  /** One for each stage of a pipeline but the last, from right to left. */
  | { readonly op: 'unpipe'; readonly isFirst: boolean }
  | { readonly op: 'unfor' | 'endsub' | 'endjob' | 'return' }
  | { readonly op: 'capture'; readonly filters?: readonly (readonly Word[])[] }
  /** `set -e` looks at the status. With `isTimed`, bash's `time` ends here. */
  | { readonly op: 'check'; readonly tested: boolean; readonly isTimed?: true }
  | { readonly op: 'redirect'; readonly redirects: readonly Redirect[]; readonly captures: number; to: number }
  | { readonly op: 'unredirect'; readonly reads: boolean }
  | { readonly op: 'for'; readonly words: readonly Word[]; readonly captures: number }
  | { readonly op: 'next'; readonly name: string; to: number }
  | { readonly op: 'sub' | 'fork'; to: number }
  | { readonly op: 'match'; readonly patterns: readonly Word[]; readonly captures: number }
  | { readonly op: 'function'; readonly name: string; to: number };

export type Script = readonly Op[] | { readonly error: string };
