/** QuickJS as the build leaves it: scripts/run/quickjs.mjs replaces this module's loader, and makes its loops burn fuel. */
import metered from '@jitl/quickjs-asmjs-mjs-release-sync/emscripten-module';

/** An address in the interpreter's memory. */
export type Pointer = number;

/** All that the interpreter can reach. */
export interface Host {
  readonly memory: { readonly buffer: ArrayBuffer };
  callFunction(context: Pointer, self: Pointer, count: number, values: Pointer): Pointer;
  shouldInterrupt(): 0 | 1;
  now(): number;
  /** Fills in a `struct tm`. */
  localTime(low: number, high: number, at: Pointer): void;
  growMemory(): 0;
  outOfFuel(): never;
  tooDeep(): never;
  abort(): never;
  assertFailed(): never;
}

/** The functions of quickjs-emscripten's C interface that Orrery uses. */
export interface QuickJS {
  /** A pointer to a C function is an index into this. A JavaScript value is passed as two numbers. */
  readonly table: ((...values: number[]) => number)[];
  initialize(): void;
  burn(fuel: number): void;
  fuelLeft(): number;
  refuel(amount: number): void;
  stackSave(): Pointer;
  stackRestore(to: Pointer): void;
  malloc(bytes: number): Pointer;
  free(at: Pointer): void;
  QTS_NewRuntime(): Pointer;
  QTS_RuntimeSetMaxStackSize(runtime: Pointer, bytes: number): void;
  QTS_RuntimeEnableInterruptHandler(runtime: Pointer): void;
  QTS_NewContext(runtime: Pointer, intrinsics: number): Pointer;
  QTS_NewFunction(context: Pointer, name: Pointer, length: number, isConstructor: 0, id: number): Pointer;
  QTS_NewObject(context: Pointer): Pointer;
  QTS_FreeValuePointer(context: Pointer, value: Pointer): void;
  QTS_Throw(context: Pointer, error: Pointer): Pointer;
  QTS_IsJobPending(runtime: Pointer): 0 | 1;
  /** Gives the number of jobs, or what one has thrown. */
  QTS_ExecutePendingJob(runtime: Pointer, most: number, lastContext: Pointer): Pointer;
  QTS_NewString(context: Pointer, text: Pointer): Pointer;
  QTS_NewArrayBuffer(context: Pointer, bytes: Pointer, length: number): Pointer;
  QTS_bjson_decode(context: Pointer, buffer: Pointer): Pointer;
  QTS_GetString(context: Pointer, value: Pointer): Pointer;
  QTS_GetFloat64(context: Pointer, value: Pointer): number;
  QTS_GetUndefined(): Pointer;
  QTS_Eval(context: Pointer, code: Pointer, length: number, file: Pointer, detectsModule: 0, flags: number): Pointer;
  QTS_Call(context: Pointer, callee: Pointer, self: Pointer, count: number, values: Pointer): Pointer;
  /** 0 unless the value stands for an exception. */
  QTS_ResolveException(context: Pointer, value: Pointer): Pointer;
}

export const instantiate = metered as unknown as (host: Host) => QuickJS;
