/** The steps that lessons, figures, labs and imports take in a cluster, and the names that they fill in. */

import { scalarsIn } from '../api/unvalidated.ts';
import type { Act } from '../protocol/act.ts';
import type { Fault } from '../state/faults.ts';
import type { UsersSpec } from '../views/users.ts';
import type { Condition, Conditions } from './conditions.ts';

export type Files = Readonly<Record<string, string>>;

/** A text is a command line. */
export type Step =
  | string
  | { readonly apply: string }
  | { readonly write: Files }
  | { readonly break: Fault }
  | { readonly heal: string }
  | { readonly users: UsersSpec | 'stop' }
  | { readonly wait: Conditions }
  | { readonly act: Act };

export const isWait = (step: Step | undefined): step is Extract<Step, { wait: unknown }> =>
  typeof step === 'object' && 'wait' in step;

export interface Finding extends Condition {
  readonly take: string;
  /** In the stop's `say`, it has its present value. */
  readonly live?: boolean;
  /** Counts the objects that were ever created with the `metadata.generateName` in `where`, from 1. */
  readonly nth?: number;
}

export interface Reading extends Condition {
  readonly label: string;
}

export interface Slider {
  readonly from: number;
  readonly to: number;
  readonly step?: number;
  readonly unit?: string;
  readonly free?: number;
}

/** What `let` has found, by name; and for a generated name that the lesson spells out, what its object is called now. */
export type Names = Readonly<Record<string, string | number>>;

/** The same with `$name` filled in wherever it stands; a text that is only a name becomes its value, also a number. */
export function filled<T>(value: T, names: Names): T {
  if (Array.isArray(value)) return value.map((item) => filled(item, names)) as T;
  if (typeof value === 'object' && value !== null)
    return Object.fromEntries(
      Object.entries(value).map(([key, item]) => [key.includes('$') ? filled(key, names) : key, filled(item, names)]),
    ) as T;
  if (typeof value !== 'string') return value;
  if (value.startsWith('$') && Object.hasOwn(names, value.slice(1))) return names[value.slice(1)] as T;
  return value.replace(/\$([a-z]\w*)|[a-z0-9][a-z0-9.]*-[a-z0-9.-]*[a-z0-9]/g, (all, name = all) =>
    Object.hasOwn(names, name) ? String(names[name]) : all,
  ) as T;
}

/** The names of the variables that `filled` would look up in a value, in their order. */
export const variablesIn = (value: unknown): string[] =>
  scalarsIn(value).flatMap((scalar) => String(scalar).match(/(?<=\$)\w+/g) ?? []);
