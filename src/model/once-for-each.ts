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

const MOST_TEXTS = 5_000;

/** The same for a text. All results are forgotten when there are 5,000. A text that is made anew has to be hashed anew for every lookup. */
/* @__NO_SIDE_EFFECTS__ */
export function onceForText<Result>(work: (text: string) => Result): (text: string) => Result {
  const results = new Map<string, Result>();
  return (text) => {
    let result = results.get(text);
    if (result === undefined) {
      result = work(text);
      if (results.size >= MOST_TEXTS) results.clear();
      results.set(text, result);
    }
    return result;
  };
}
