import type { Scope } from './expand.ts';
import { bounded } from './failure.ts';
import { matchesPattern } from './regex.ts';
import {
  type Captured,
  type Cleanup,
  type Depths,
  END_WITH,
  type Frame,
  type Mutable,
  type ShellState,
  type ShellWait,
  STACKS,
  type Sub,
} from './state.ts';
import { Streams } from './streams.ts';
import { held } from './tools/io.ts';
import type { Answer, Io, Outcome, ShellWorld } from './world.ts';

/** A command that changes the shell itself. Without an outcome it has led the shell elsewhere. */
export type Special = (
  m: Machine,
  args: readonly string[],
  cleanup: Cleanup,
  io: Io,
  answer?: Answer,
) => Outcome | ShellWait | undefined;

const FRAMES_MAX = 200;
/** Characters that count as much as one instruction. */
const CHARACTERS_A_STEP = 200;

/** A script at work: its variables, what it is in the middle of, and its streams. It knows no command. */
export class Machine implements Scope {
  readonly s: Mutable<ShellState>;
  readonly streams: Streams;
  /** The work of this slice so far, in instructions. */
  steps = 0;
  private copiedVars: Record<string, string> | undefined;
  private captured: readonly Captured[] = [];

  constructor(
    state: ShellState,
    readonly world: ShellWorld,
  ) {
    this.s = { ...state };
    this.streams = new Streams(this.s, world);
  }

  /** The variables, to change them. They are copied only now, because a container has hundreds and few scripts set any. */
  get ownVars(): Record<string, string> {
    if (this.s.vars !== this.copiedVars) this.s.vars = this.copiedVars = { ...this.s.vars };
    return this.copiedVars;
  }

  /** Counts a text that is handled as work. */
  charged(text: string): string {
    this.steps += text.length / CHARACTERS_A_STEP;
    return text;
  }

  /** An error of the shell itself. */
  complain(message: string): void {
    this.streams.writeError(`${this.get('0') ?? 'sh'}: ${message}`);
  }

  // --- where it is ---------------------------------------------------------------------------------------------------

  get frame(): Frame | undefined {
    return this.s.frames.at(-1);
  }

  get depths(): Depths {
    const { frames, captures, values, outs, inputs, fors } = this.s;
    return {
      frames: frames.length,
      captures: captures.length,
      values: values.length,
      outs: outs.length,
      inputs: inputs.length,
      fors: fors.length,
    };
  }

  private unwind(depths: Depths): void {
    const stacks: Record<keyof Depths, readonly unknown[]> = this.s;
    for (const name of STACKS)
      if (stacks[name].length > depths[name]) stacks[name] = stacks[name].slice(0, depths[name]);
  }

  goto(pc: number): void {
    const { frame } = this;
    if (frame) this.s.frames = this.s.frames.with(-1, { ...frame, pc });
  }

  pushFrame(frame: Frame): void {
    if (this.s.frames.length < FRAMES_MAX) this.s.frames = [...this.s.frames, frame];
    else {
      this.complain('maximum recursion depth exceeded');
      this.exit(2);
    }
  }

  /** The frame at this index is over, with all that it called. */
  leaveFrame(index = this.s.frames.length - 1): void {
    const { frames, subs, status } = this.s;
    const frame = frames[index];
    if (!frame || frame.kind === 'main' || index < (subs.at(-1)?.depths.frames ?? 0)) this.exit(status);
    else if (frame.cleanup) this.finish(status, frame.cleanup);
    else this.s.frames = frames.slice(0, index);
  }

  /** A command is over: what it opened is closed, and what it borrowed is given back. */
  finish(status: number, { depths, lent, exits, tested }: Cleanup): void {
    const { s } = this;
    this.unwind(depths);
    this.giveBack(lent);
    s.status = status;
    if ('PIPESTATUS[0]' in s.vars) this.setPipeStatus([]);
    if (exits) this.exit(status);
    else if (!tested) this.check();
  }

  /** Without any, PIPESTATUS has the status of the last command. */
  setPipeStatus(statuses: readonly number[]): void {
    const vars = this.ownVars;
    for (let n = 0; `PIPESTATUS[${n}]` in vars; n++) delete vars[`PIPESTATUS[${n}]`];
    for (const [n, status] of statuses.entries()) vars[`PIPESTATUS[${n}]`] = String(status);
  }

  /** A failure that nobody looks at runs the trap for ERR, and with `set -e` ends the shell. */
  check(): void {
    const { status, options, frames, traps } = this.s;
    if (status === 0 || frames.some(({ cleanup }) => cleanup?.tested)) return;
    if (traps.ERR && !frames.some(({ kind }) => kind === 'trap')) {
      const source = `${traps.ERR}\n${END_WITH} ${status}`;
      this.pushFrame({ source, pc: 0, args: [], kind: 'trap' });
    } else if (options.includes('e')) this.exit(status);
  }

  /** What a subshell changes is as before when it ends. */
  startSub(next: Sub['next'], deadline?: number): void {
    const { vars, exported, functions, options, traps, cwd } = this.s;
    const outer = { vars: { ...vars }, exported, functions, options, traps, cwd, children: this.s.children };
    this.s.subs = [...this.s.subs, { outer, depths: this.depths, next, ...(deadline !== undefined && { deadline }) }];
    this.s.traps = {};
    this.s.children = [];
  }

  /** Ends the subshell at this index, and those in it. */
  endSub(index: number, status: number): void {
    const { outer, depths, next } = this.s.subs[index] as Sub;
    Object.assign(this.s, outer, {
      vars: { ...outer.vars },
      subs: this.s.subs.slice(0, index),
      status,
      pending: undefined,
    });
    this.unwind(depths);
    if (typeof next === 'number') this.goto(next);
    else this.finish(status, next);
  }

  /** Runs what was asked for at the next signal. */
  trap(): void {
    const [signal, ...rest] = this.s.signals;
    this.s.signals = rest;
    const source = this.s.traps[signal as string];
    if (source) this.pushFrame({ source, pc: 0, args: [], kind: 'trap' });
  }

  /** Ends the subshell or the script, once its trap for EXIT has run. */
  exit(code: number): void {
    const { s } = this;
    const last = s.traps.EXIT;
    s.status = code;
    if (last) {
      s.traps = { ...s.traps, EXIT: '' };
      this.pushFrame({ source: `${last}\nexit ${code}`, pc: 0, args: [], kind: 'trap' });
    } else if (s.subs.length > 0) this.endSub(s.subs.length - 1, code);
    else Object.assign(s, { frames: [], exitCode: code });
  }

  // --- what words become ---------------------------------------------------------------------------------------------

  /** The texts of the `$(...)` of the next command, which has so many. */
  takeCaptured(count: number): void {
    const { values } = this.s;
    this.captured = count === 0 ? [] : values.slice(-count);
    if (count > 0) this.s.values = values.slice(0, -count);
  }

  output(index: number, asFile: boolean): string {
    const text = this.captured[index]?.text ?? '';
    let end = text.length;
    while (text[end - 1] === '\n') end--;
    if (!asFile) return text.slice(0, end);
    const path = `/dev/fd/${63 - index}`;
    this.world.makeDirectory('/dev/fd');
    this.world.writeFile(path, text, false);
    return path;
  }

  /** A script that runs under its own name is taken for bash's, unless the system is BusyBox. */
  get isBash(): boolean {
    const name = this.get('0') ?? '';
    return name.endsWith('bash') || !(this.world.isBusybox || /(^|\/)(da)?sh$/.test(name));
  }

  get isStrict(): boolean {
    return this.s.options.includes('u') && !this.world.isUnknownImage;
  }

  /** Index of the frame whose arguments count. */
  get caller(): number {
    return this.s.frames.findLastIndex(({ kind }) => kind === 'main' || kind === 'function');
  }

  get names(): readonly string[] {
    return Object.keys(this.s.vars);
  }

  list(name: string): readonly string[] {
    if (name === '@' || name === '*') return this.s.frames[this.caller]?.args ?? [];
    if (name === 'PIPESTATUS' && !('PIPESTATUS[0]' in this.s.vars)) return [this.get('?') ?? '0'];
    return Object.entries(this.s.vars).flatMap(([key, value]) => (key.startsWith(`${name}[`) ? [value] : []));
  }

  get(name: string): string | undefined {
    const { vars, status, frames, lastPid, options, cwd } = this.s;
    if (name === 'PWD') return cwd;
    if (Object.hasOwn(vars, name)) return vars[name];
    if (name === '?') return String(this.captured[0]?.before ?? status);
    if (name === 'PIPESTATUS' || name === 'PIPESTATUS[0]') return vars['PIPESTATUS[0]'] ?? this.get('?');
    if (name === '0') return frames.findLast((frame) => frame.name)?.name;
    if (name === '$') return String((this.world.pid ?? 1) + (this.world.pidOffset?.() ?? 0));
    if (name === '!') return this.s.jobs.length > 0 ? String(lastPid) : undefined;
    if (name === '#') return String(this.list('@').length);
    if (name === '-') return options;
    if (name === 'RANDOM') return String(Math.floor(this.world.random() * 32_768));
    if (name === 'BASH_SOURCE' || name === 'BASH_SOURCE[0]') return this.get('0');
    if (name === 'UID' || name === 'EUID') return String(this.world.user.uid);
    if (name === 'HOSTNAME') return this.world.hostname;
    if (name === 'SECONDS') return String(Math.floor((this.world.now - (this.world.startedAt ?? 0)) / 1000));
    return /^\d+$/.test(name) ? this.list('@')[Number(name) - 1] : vars[`${name}[0]`];
  }

  set(name: string, value: string): void {
    this.ownVars[name] = held(this.world, this.charged(bounded(value)));
    if (this.s.options.includes('a')) this.export(name);
  }

  export(name: string): void {
    if (!this.s.exported.includes(name)) this.s.exported = [...this.s.exported, name];
  }

  /** How a variable is now, to be given back later. */
  lend(name: string): Cleanup['lent'][number] {
    return [
      name,
      Object.hasOwn(this.s.vars, name) ? (this.s.vars[name] as string) : null,
      this.s.exported.includes(name),
    ];
  }

  giveBack(lent: Cleanup['lent']): void {
    const { s } = this;
    for (const [name, before, wasExported] of lent.toReversed()) {
      if (before === null) delete this.ownVars[name];
      else this.ownVars[name] = before;
      if (!wasExported) s.exported = s.exported.filter((other) => other !== name);
    }
  }

  glob(pattern: string): readonly string[] {
    const slash = pattern.lastIndexOf('/');
    const above = pattern.slice(0, slash + 1);
    const last = pattern.slice(slash + 1);
    const directories = /[*?[]/.test(above) ? this.glob(above.slice(0, -1)).map((path) => `${path}/`) : [above];
    const fits = (name: string): boolean =>
      (!name.startsWith('.') || last.startsWith('.')) && matchesPattern(name, last);
    return directories.flatMap((directory) => {
      const names = this.world.list(this.streams.absolute(directory));
      return names && last === ''
        ? [directory]
        : (names ?? [])
            .filter(fits)
            .sort()
            .map((name) => directory + name);
    });
  }
}
