/** Makes a value, such as a cache, once for each version. One process can run clusters of several versions. */
export function perVersion<Value>(
  make: (version: string | undefined) => Value,
): (version: string | undefined) => Value {
  const values = new Map<string | undefined, Value>();
  return (version) => {
    let value = values.get(version);
    if (value === undefined) {
      value = make(version);
      values.set(version, value);
    }
    return value;
  };
}
