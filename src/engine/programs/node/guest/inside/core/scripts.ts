/** QuickJS gives all evaluated code one name. So each file gets its own range of lines, by which a stack names it. */

export interface Script {
  readonly path: string;
  /** The line before its first one. */
  readonly offset: number;
  /** Gives the text that runs, if it is a file of the app. */
  readonly code?: () => string;
}

export interface Frame {
  readonly name: string;
  readonly script: Script;
  readonly line: number;
  readonly column: number;
}

/** Code that the app evaluates itself, such as a template, starts at line 1. */
const EVALUATED: Script = { path: '<anonymous>', offset: 0 };
const scripts: Script[] = [EVALUATED];
let nextOffset = 2_000;

// biome-ignore lint/security/noGlobalEval: this is how the interpreter compiles the app.
const evaluateGlobally = eval;

/** Evaluates `head`, `body` and `tail` as one expression. The body keeps its lines and columns. */
export function evaluate<Value>(path: string, [head, body, tail]: readonly string[], code?: () => string): Value {
  const offset = nextOffset;
  nextOffset += (body as string).split('\n').length + 2;
  scripts.push({ path, offset, code });
  return evaluateGlobally(`${'\n'.repeat(offset - 1)}${head}\n${body}\n${tail}`);
}

/** The calls in a stack of QuickJS, without those of the layer and of built-in functions. */
export function framesIn(stack: string): Frame[] {
  const frames: Frame[] = [];
  for (const [, name = '', line, column] of stack.matchAll(/^ {4}at (.*) \(<input>:(\d+):(\d+)\)$/gm)) {
    const script = scripts.findLast(({ offset }) => offset < Number(line)) ?? EVALUATED;
    if (name !== '<eval>') frames.push({ name, script, line: Number(line) - script.offset, column: Number(column) });
  }
  return frames;
}
