import type { Op } from './instructions.ts';

/** A jump whose target is not known before what it jumps over is written. */
export interface Jump {
  to: number;
}

/** Instructions while they are written. */
export class Code {
  readonly ops: Op[] = [];

  /** The index of the next instruction. */
  get end(): number {
    return this.ops.length;
  }

  push(op: Op): void {
    this.ops.push(op);
  }

  jump(op: 'jump' | 'ifOk' | 'ifFail'): Jump {
    const jump = { op, to: 0 };
    this.ops.push(jump);
    return jump;
  }

  /** Lets jumps that were left open come out here. */
  land(jumps: readonly Jump[]): void {
    for (const jump of jumps) jump.to = this.end;
  }

  /** Puts instructions in front of those from `at` on; jumps behind them move with their targets. */
  insert(at: number, ops: readonly Op[]): void {
    this.ops.splice(at, 0, ...ops);
    for (const op of this.ops.slice(at + ops.length)) if ('to' in op && op.to >= at) op.to += ops.length;
  }

  /** Takes the instructions from `from` on away, to be inserted at `at`. */
  takeFrom(from: number, at: number): Op[] {
    const taken = this.ops.splice(from);
    for (const op of taken) if ('to' in op) op.to += at - from;
    return taken;
  }

  /** Another program as a part of this one. */
  append(program: readonly Op[]): void {
    const base = this.end;
    for (const op of program) this.ops.push('to' in op ? { ...op, to: op.to + base } : op);
  }

  /** What fails from here on is looked at. */
  markTested(from: number): void {
    for (let i = from; i < this.end; i++) {
      const op = this.ops[i] as Op;
      if (op.op === 'check') this.ops[i] = { ...op, tested: true };
      if (op.op === 'run') this.ops[i] = { op: 'run', command: { ...op.command, tested: true } };
    }
  }

  /** The instructions from `start` on run in a subshell, or as a job. */
  enclose(start: number, op: 'sub' | 'fork'): void {
    this.insert(start, [{ op, to: this.end + 2 }]);
    this.push({ op: op === 'sub' ? 'endsub' : 'endjob' });
  }
}
