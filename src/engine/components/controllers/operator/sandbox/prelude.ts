import { BASE64 } from './globals/base64.ts';
import { CONSOLE } from './globals/console.ts';
import { STRUCTURED_CLONE } from './globals/structured-clone.ts';

/**
 * The script that prepares the sandbox. It gets the one function that leads out, `emit(channel, text)`, and returns the
 * function that the host calls. The user's code can tamper with what this uses, so the host trusts none of its output.
 */
export const PRELUDE = `(emit) => {
  const { parse, stringify } = JSON;
  const { defineProperty, getPrototypeOf, hasOwn, keys, prototype: PLAIN } = Object;
  const { isArray } = Array;
  const tagOf = (value) => PLAIN.toString.call(value).slice('[object '.length, -1);

  class DOMException extends Error {
    constructor(message = '', name = 'Error') {
      super(message);
      this.name = name;
      this.code = { InvalidCharacterError: 5, DataCloneError: 25 }[name] ?? 0;
    }
  }
  globalThis.DOMException = DOMException;
  ${CONSOLE}
  ${STRUCTURED_CLONE}
  ${BASE64}

  let seed = 0;
  Math.random = () => {
    seed = (seed + 0x6d2b79f5) | 0;
    let bits = Math.imul(seed ^ (seed >>> 15), seed | 1);
    bits ^= bits + Math.imul(bits ^ (bits >>> 7), bits | 61);
    return ((bits ^ (bits >>> 14)) >>> 0) / 4294967296;
  };

  const hooks = () => ({
    sync: typeof sync === 'function' ? sync : undefined,
    finalize: typeof finalize === 'function' ? finalize : undefined,
  });
  const commands = {
    describe: () => {
      const { sync, finalize } = hooks();
      return { watches: typeof watches === 'undefined' ? undefined : watches, sync: sync?.length, finalize: finalize?.length };
    },
    call: (input) => {
      seed = input[0];
      const request = input[1];
      for (const [key, value] of Object.entries(request.children))
        Object.defineProperty(request.children, key.split('.')[0], { value, configurable: true });
      const result = hooks()[request.finalizing ? 'finalize' : 'sync'](request);
      if (result instanceof Promise) throw new TypeError('the function returned a promise, but it must not be async');
      return result;
    },
    explain: (error) => ({ text: shown(error).slice(0, 2000), stack: String(error?.stack) }),
  };
  return (command, value) => void emit('result', stringify({ value: commands[command](value) }));
}`;
