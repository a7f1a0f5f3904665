/** Links and runs ES modules, which compile.ts has made into functions. Imports are getters, so that they stay live. */
import type { Compiled } from '../../compiled.ts';
import { IS_LACKING } from '../core/output.ts';
import { evaluate } from '../core/scripts.ts';

export interface Importable {
  readonly namespace: Record<string, unknown>;
  /** Returns a promise only if it or one of its imports waits at its top level. */
  run(): Promise<void> | undefined;
}

const emptyNamespace = (): Record<string, unknown> =>
  Object.create(null, { [Symbol.toStringTag]: { value: 'Module' } });

const expose = (object: object, name: string, get: () => unknown): boolean =>
  Reflect.defineProperty(object, name, { get, enumerable: true, configurable: true });

/** A module of CommonJS, or a built-in one. */
export function importableOf(load: () => unknown): Importable {
  const namespace = emptyNamespace();
  return {
    namespace,
    run() {
      const exports = Object(load());
      // A missing module has every name, so that only using one is reported.
      Object.setPrototypeOf(namespace, IS_LACKING in exports ? exports : null);
      for (const name of Object.getOwnPropertyNames(exports))
        if (typeof exports !== 'function' || !/^(length|name|prototype)$/.test(name))
          expose(namespace, name, () => exports[name]);
      expose(namespace, 'default', load);
      return undefined;
    },
  };
}

type Body = (exportAll: (getters: (() => unknown)[]) => void, meta: object, load: unknown) => Promise<void> | undefined;

export class EsModule implements Importable {
  readonly namespace = emptyNamespace();
  private hasStarted = false;
  private done: Promise<void> | undefined;
  private getters: (() => unknown)[] | undefined;
  private readonly compiled: Compiled;
  private readonly find: (id: string) => Importable;
  private readonly runBody: (scope: object) => Promise<void> | undefined;

  constructor(
    compiled: Compiled,
    meta: { url: string },
    find: (id: string) => Importable,
    load: unknown,
    code: () => string,
  ) {
    const { exports, isAsync } = compiled;
    this.compiled = { ...compiled, code: '' };
    this.find = find;
    const head =
      `(function(__scope){with(__scope)return ${isAsync ? 'async ' : ''}function(__export,__moduleMeta,__load){` +
      `'use strict';__export([${exports.map(([, local]) => `()=>${local}`).join()}]);`;
    const inScope = evaluate<(scope: object) => Body>(meta.url, [head, compiled.code, '}})'], code);
    const exportAll = (getters: (() => unknown)[]): void => {
      this.getters = getters;
    };
    this.runBody = (scope) => inScope(scope)(exportAll, meta, load);
    for (const [index, [name]] of exports.entries())
      expose(this.namespace, name, () => {
        if (this.getters === undefined) throw new ReferenceError(`Cannot access '${name}' before initialization`);
        return this.getters[index]?.();
      });
  }

  run(): Promise<void> | undefined {
    if (this.hasStarted) return this.done;
    this.hasStarted = true;
    const modules = this.compiled.imports.map(({ from }) => this.find(from));
    const waiting = modules.flatMap((module) => module.run() ?? []);
    const finish = (): Promise<void> | undefined => this.runBody(this.scopeOf(modules));
    this.done = waiting.length > 0 ? Promise.all(waiting).then(finish) : finish();
    return this.done;
  }

  private scopeOf(modules: readonly Importable[]): object {
    const scope = Object.create(null);
    for (const [index, { from, names, exportsAll }] of this.compiled.imports.entries()) {
      const { namespace } = modules[index] as Importable;
      for (const [name, local] of names) {
        if (name !== '*' && !(name in namespace) && namespace[name] === undefined)
          throw new SyntaxError(`The requested module '${from}' does not provide an export named '${name}'`);
        expose(scope, local, () => (name === '*' ? namespace : namespace[name]));
      }
      for (const name of exportsAll ? Object.keys(namespace) : [])
        if (name !== 'default' && !(name in this.namespace)) expose(this.namespace, name, () => namespace[name]);
    }
    return scope;
  }
}
