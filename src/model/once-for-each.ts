/** A pure function of an immutable object that is worked out once for each object. */
/* @__NO_SIDE_EFFECTS__ */
export function onceForEach<Of extends object, Result>(work: (of: Of) => Result): (of: Of) => Result {
  const results = new WeakMap<Of, Result>();
  return (of) => {
    let result = results.get(of);
    if (result === undefined) {
      result = work(of);
      results.set(of, result);
    }
    return result;
  };
}
