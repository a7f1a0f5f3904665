/**
 * A piece of the prelude. It works through a queue, so that deep data does not fill the sandbox's small stack.
 * Source: https://html.spec.whatwg.org/multipage/structured-data.html#structuredserializeinternal
 */
export const STRUCTURED_CLONE = `
  const ERRORS = { EvalError, RangeError, ReferenceError, SyntaxError, TypeError, URIError };
  const refuse = (what) => {
    throw new DOMException(what + ' could not be cloned', 'DataCloneError');
  };

  const errorLike = (error) => {
    if (error instanceof DOMException) return new DOMException(error.message, error.name);
    const Type = hasOwn(ERRORS, error.name) ? ERRORS[error.name] : Error;
    const copy = hasOwn(error, 'message') ? new Type(String(error.message)) : new Type();
    return defineProperty(copy, 'stack', { value: error.stack, writable: true, configurable: true });
  };

  // The copy of an object that is neither plain nor an array, without the values that it holds.
  const shellOf = (value, clone) => {
    if (value instanceof Date) return new Date(value.getTime());
    if (value instanceof RegExp) return new RegExp(value.source, value.flags);
    if (value instanceof Map) return new Map();
    if (value instanceof Set) return new Set();
    if (value instanceof Error) return errorLike(value);
    if (value instanceof ArrayBuffer) return value.slice(0);
    const tag = tagOf(value);
    if (ArrayBuffer.isView(value))
      return new globalThis[tag](clone(value.buffer), value.byteOffset, value.length ?? value.byteLength);
    if ([Boolean, Number, String, BigInt].some((Type) => value instanceof Type)) return Object(value.valueOf());
    return /^(Weak(Map|Set|Ref)|Promise|Symbol|FinalizationRegistry)$|(Generator|Iterator)/.test(tag) ? refuse('a ' + tag) : {};
  };

  globalThis.structuredClone = (...values) => {
    if (values.length === 0) throw new TypeError('structuredClone needs an argument');
    const copies = new Map();
    const clone = (value) => {
      if (typeof value !== 'object')
        return typeof value === 'function' || typeof value === 'symbol' ? refuse('a ' + typeof value) : value;
      if (value === null) return value;
      let copy = copies.get(value);
      if (copy !== undefined) return copy;
      copy = getPrototypeOf(value) === PLAIN ? {} : isArray(value) ? Array(value.length) : shellOf(value, clone);
      copies.set(value, copy);
      return copy;
    };
    const result = clone(values[0]);
    // The map grows while it is walked.
    copies.forEach((copy, value) => {
      if (getPrototypeOf(copy) === PLAIN || isArray(copy))
        for (const key of keys(value)) {
          const item = value[key];
          const own = typeof item === 'string' ? item : clone(item);
          if (key !== '__proto__') copy[key] = own;
          else defineProperty(copy, key, { value: own, writable: true, enumerable: true, configurable: true });
        }
      else if (copy instanceof Map) for (const [key, item] of value) copy.set(clone(key), clone(item));
      else if (copy instanceof Set) for (const item of value) copy.add(clone(item));
      else if (copy instanceof Error && hasOwn(value, 'cause'))
        defineProperty(copy, 'cause', { value: clone(value.cause), writable: true, configurable: true });
    });
    return result;
  };
`;
