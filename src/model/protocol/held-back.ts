import type { KubernetesObject } from '../api/object.ts';
import type { Served, UsersView } from '../views/users.ts';

/**
 * Components work at the same time, but a story tells one step after the other. This is something that has happened in the
 * cluster, and that a picture leaves out until its step has come.
 */
export type HeldBack = Effect & {
  /** Virtual time from which on the cluster differs from the picture. */
  readonly from: number;
  /** The picture has it from this time on. */
  readonly until: number;
};

export type Effect = HeldWrite | HeldRule | HeldPull | HeldStart;

export interface HeldWrite {
  readonly of: 'write';
  readonly key: string;
  /** The object before the write; null if the write creates it. */
  readonly shown: KubernetesObject | null;
}

export interface HeldRule {
  readonly of: 'rule';
  readonly nodes: readonly string[];
  /** As `namespace/name`. */
  readonly service: string;
  /** Where the rule led before; null if there was none. */
  readonly shown: readonly string[] | null;
  /** When the nodes' rules had last been written. */
  readonly writtenAt: number;
  /** How each group of users was served before, by its name. What the rule does for them waits with it. */
  readonly served?: Readonly<Record<string, Served | null>>;
}

export interface HeldPull {
  readonly of: 'pull';
  readonly node: string;
  readonly image: string;
}

/** The start of a pod's first container. */
export interface HeldStart {
  readonly of: 'start';
  readonly node: string;
  /** As `namespace/name`. */
  readonly pod: string;
}

/** What is held back at that moment. Of two entries about the same thing, the first one counts. */
export const heldAt = (all: readonly HeldBack[] | undefined, now: number): HeldBack[] =>
  all?.filter(({ from, until }) => from <= now && now < until) ?? [];

/** The objects that a picture has in the place of the cluster's, by their keys. */
export function heldObjects(held: readonly HeldBack[]): Map<string, KubernetesObject | null> {
  return new Map(held.toReversed().flatMap((one) => (one.of === 'write' ? [[one.key, one.shown] as const] : [])));
}

/** The users as they fared before the first rule that is held back. */
export function heldUsers(users: readonly UsersView[], held: readonly HeldBack[]): readonly UsersView[] {
  const { served } =
    held.find((one): one is HeldBack & HeldRule => one.of === 'rule' && one.served !== undefined) ?? {};
  return served
    ? users.map((one) => (one.name in served ? { ...one, served: served[one.name] ?? undefined } : one))
    : users;
}
