import { addWork } from '../../../model/work.ts';
import { assume } from './assumptions.ts';
import { withoutBulk } from './bulk.ts';
import { Failure } from './failure.ts';
import { absolute } from './paths.ts';
import type { Captured, Mutable, Outs, ShellState, Target } from './state.ts';
import { contentOf } from './tools/io.ts';
import type { ShellWorld } from './world.ts';

const CAPTURE_MAX = 1_000_000;
/** containerd cuts lines of this length. */
export const LINE_MAX = 16_384;
/** The result is a copy, because a slice of a string keeps the whole of it alive. */
export const cutLine = (line: string): string => JSON.parse(JSON.stringify(line.slice(0, LINE_MAX)));
const STANDARD: Outs = { 1: 'log', 2: 'log' };
export const NOWHERE = '/dev/null';
/** For whoever keeps the two outputs apart: what follows ERROR_MARK in a line is standard error. */
export const APART: Outs = { 1: 'log', 2: 'error' };
export const ERROR_MARK = '\ufdd0';

/** A redirection whose word is expanded. */
export interface Opening {
  readonly op: string;
  readonly path: string;
}

/** Where what a script writes goes, and where what it reads comes from: the log, files, captures and pipes. */
export class Streams {
  /** Complete lines written to standard output and standard error. */
  readonly lines: string[] = [];

  constructor(
    private readonly s: Mutable<ShellState>,
    private readonly world: ShellWorld,
  ) {}

  get outs(): Outs {
    return this.s.outs.at(-1) ?? STANDARD;
  }

  get input(): string {
    return this.s.inputs.at(-1) ?? '';
  }

  set input(text: string) {
    if (this.s.inputs.length > 0) this.s.inputs = this.s.inputs.with(-1, text);
  }

  write(text: string, to = this.outs[1]): void {
    addWork('io', text.length);
    if (to === undefined || to === NOWHERE || text === '') return;
    if (to === 'log') this.log(withoutBulk(text));
    else if (to === 'error') this.log(withoutBulk(text).replace(/[^\n]*\n|[^\n]+/g, `${ERROR_MARK}$&`));
    else if (typeof to === 'number') this.collect(to, text);
    else if (!this.world.writeFile(to, text, true)) throw new Failure(`write error: ${this.whyNot(to)}`);
  }

  writeError(line: string): void {
    this.writeErrorText(`${line}\n`);
  }

  writeErrorText(text: string): void {
    const to = this.outs[2];
    this.world.noteCommand?.({ error: text });
    if (to === 'log' || to === 'error' || to === NOWHERE || typeof to !== 'string') this.write(text, to);
    else this.world.writeFile(to, text, true);
  }

  /** What the script wrote without a line end is a line too when it is over. */
  close(): void {
    if (this.s.partial === '') return;
    this.lines.push(this.s.partial);
    this.s.partial = '';
  }

  private log(text: string): void {
    const parts = (this.s.partial + text).split('\n');
    this.s.partial = parts.pop() as string;
    for (const line of parts) this.lines.push(line);
    if (this.s.partial.length > (this.world.captureMax ?? LINE_MAX)) this.close();
  }

  private collect(index: number, text: string): void {
    const capture = this.s.captures[index];
    if (!capture) return;
    const most = this.world.captureMax ?? CAPTURE_MAX;
    if (capture.text.length < most)
      this.s.captures = this.s.captures.with(index, { ...capture, text: capture.text + text });
    else assume(this.world, `a pipe that holds more than ${most} characters`, 'the rest is left out');
  }

  /** From here on output is kept as text, for `$(...)` or the next command of a pipeline. */
  capture(filters?: Captured['filters']): void {
    const { s } = this;
    s.outs = [...s.outs, { ...this.outs, 1: s.captures.length }];
    s.captures = [...s.captures, { text: '', before: s.status, ...(filters && { filters }) }];
  }

  popCapture(): Captured {
    const { s } = this;
    const top = s.captures.at(-1) ?? { text: '', before: s.status };
    s.captures = s.captures.slice(0, -1);
    s.outs = s.outs.slice(0, -1);
    return top;
  }

  /** Adds one entry to the outputs and, if one of them reads, one to the inputs; false if a file cannot be opened. */
  redirect(openings: readonly Opening[], complain: (why: string) => void): boolean {
    const outs = { ...this.outs };
    this.s.outs = [...this.s.outs, outs];
    if (openings.some(({ op }) => op.includes('<'))) this.s.inputs = [...this.s.inputs, ''];
    for (const { op, path } of openings) {
      const why = op.includes('<') ? this.openInput(op, path) : this.openOutput(op, path, outs);
      if (why === undefined) continue;
      complain(why);
      return false;
    }
    return true;
  }

  private openInput(op: string, path: string): string | undefined {
    const text = op === '<<' ? path : op === '<<<' ? `${path}\n` : contentOf(this.world, this.absolute(path));
    if (!op.includes('<<') && !this.world.isReadable(this.absolute(path)))
      return `can't open ${path}: Permission denied`;
    this.input = text ?? '';
    return text === undefined && !op.endsWith('&') ? `can't open ${path}: no such file` : undefined;
  }

  private openOutput(op: string, path: string, outs: Record<string, Target>): string | undefined {
    const copied =
      path === '/dev/stdout' ? '1' : path === '/dev/stderr' ? '2' : op.endsWith('&') && /^[\d-]$/.test(path) && path;
    let target: Target = this.absolute(path);
    if (copied) target = outs[copied] ?? NOWHERE;
    else if (target !== NOWHERE && !this.world.writeFile(target, '', op.endsWith('>>')))
      return `can't create ${path}: ${this.whyNot(target)}`;
    outs[/^\d/.exec(op)?.[0] ?? 1] = target;
    if (op.includes('&') && !copied) outs[2] = target;
    return undefined;
  }

  private whyNot(path: string): string {
    return this.world.refusal(path) ?? 'nonexistent directory';
  }

  absolute(path: string): `/${string}` {
    return absolute(this.s.cwd, path);
  }
}

export { absolute };
