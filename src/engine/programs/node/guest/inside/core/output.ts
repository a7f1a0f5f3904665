/** What the process has done since the engine last collected it, and how it ends. */
import type { NodeCall, NodeOutput } from '../../../protocol.ts';
import { Queue } from './queue.ts';

export const printed = new Queue<NodeOutput['printed'][number]>();
export const answered = new Queue<NodeOutput['answered'][number]>();
export const calls = new Queue<NodeCall>();

export const ending: { exitCode: number | undefined; limit: string | undefined } = {
  exitCode: undefined,
  limit: undefined,
};

export const hasEnded = (): boolean => ending.exitCode !== undefined;

/** Nothing that runs after the end has any effect, and this unwinds it. */
export function stopIfEnded(): void {
  if (hasEnded()) throw ending;
}

export function end(exitCode: number): void {
  ending.exitCode ??= exitCode;
}

export function print(text: string, isError: boolean): void {
  if (!hasEnded()) printed.add({ text, isError });
}

const notes = new Set<string>();

/** For a gap that the app can live with. Each is noted once. */
export function assume(unknown: string, outcome: string): void {
  const note = `orrery: ${unknown} is not modelled; ${outcome}`;
  if (!notes.has(note)) print(`${note}\n`, true);
  notes.add(note);
}

function endAtLimit(sentence: string): never {
  if (!hasEnded()) ending.limit = sentence;
  end(1);
  throw ending;
}

/** Ends the process because it has used something of Node.js that is missing here. */
export const lacks = (name: string): never =>
  endAtLimit(`Orrery's Node.js does not have ${name}. This is a limit of Orrery, and not a mistake in your app.`);

export const lacksPackage = (name: string): never =>
  endAtLimit(`Orrery does not have the package ${name}. This is a limit of Orrery, and not a mistake in your app.`);

export const IS_LACKING = Symbol('lacking');

/** Stands for a module, class or function that is missing. An app may load it and hand it around, but not call it. */
export function lacking(name: string): object {
  // An arrow function could not stand for a class.
  function missing(): never {
    return lacks(name);
  }
  return new Proxy(Object.assign(missing, { [IS_LACKING]: true }), {
    get(target, key) {
      if (key === 'then' || key === '__esModule') return undefined;
      return typeof key === 'symbol' || key in target ? Reflect.get(target, key) : lacking(`${name}.${key}`);
    },
  });
}

/** Adds what the real module has and this one lacks, so that using it is not taken for a mistake in the app. */
export function withLacking<Module extends object>(module: Module, prefix: string, names: string): Module {
  for (const name of names.trim().split(/\s+/))
    Object.defineProperty(module, name, { value: lacking(prefix + name), writable: true, configurable: true });
  return module;
}
