import type { ReactNode } from 'react';

/** The options of a `<select>`, one for each value. */
export function optionsOf<Value extends string | number>(
  values: readonly Value[],
  nameOf: (value: Value) => string = String,
): ReactNode {
  return values.map((value) => (
    <option key={value} value={value}>
      {nameOf(value)}
    </option>
  ));
}
