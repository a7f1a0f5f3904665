/** What may leave the page of a run. src/runs/sharing/ works it out. */
import type { LoadReport, Run } from './run.ts';

/** A Secret by its name, or a login by the program or file that uses it. */
export interface Private {
  readonly is: 'secret' | 'login';
  readonly name: string;
}

export interface Shareable {
  /** It ends at the chosen moment, lacks the files that nothing has read, and has stand-ins for private values. */
  readonly run: Run;
  /** The same with the real values. */
  readonly withSecrets: Run;
  /** What has stand-ins in `run`. */
  readonly replaced: readonly Private[];
  /** Lines in which one of the values is still to be read, because it is something else there, such as an image. */
  readonly others: readonly string[];
  /** Secrets whose values may come from an archive, in which nothing can be replaced. */
  readonly inArchives: readonly string[];
  /** The hashes in names that depend on a replaced value. They must not leave either. */
  readonly renamed?: readonly Renamed[];
  /** How `run` ends otherwise than the original. Absent if it behaves the same. */
  readonly changes?: Changes | undefined;
}

export interface Renamed {
  /** What stands before the hash, such as the name of a Deployment. */
  readonly name: string;
  readonly was: string;
  readonly is: string;
}

/** Any plain data, with the hashes that it has in the shared run. */
export function withNewHashes<Value>(value: Value, renamed: readonly Renamed[] = []): Value {
  if (renamed.length === 0) return value;
  const hashes = new Map(renamed.map(({ was, is }) => [was, is]));
  const anyOld = new RegExp(`(?<![a-z\\d])(${[...hashes.keys()].join('|')})(?![a-z\\d])`, 'g');
  const inText = (text: string): string => text.replace(anyOld, (was) => hashes.get(was) ?? was);
  const changed = (one: unknown): unknown => {
    if (typeof one === 'string') return inText(one);
    if (typeof one !== 'object' || one === null) return one;
    if (Array.isArray(one)) return one.map(changed);
    return Object.fromEntries(Object.entries(one).map(([key, inner]) => [inText(key), changed(inner)]));
  };
  return changed(value) as Value;
}

export interface Changes extends Pick<LoadReport, 'differences' | 'missed'> {
  /** The shares of the users' requests that were served, from 0 to 1. */
  readonly served?: { readonly was: number; readonly is: number };
  /** The engine has stopped during the replay. */
  readonly isUnchecked?: true;
}

export interface ShareRequest {
  readonly run: Run;
  /** The open lesson. Its Secrets are not the user's own. */
  readonly published?: unknown;
  /** For a class: every act keeps its place, and the result is not checked by a replay. */
  readonly isLive?: boolean;
}

export interface SharingCalls {
  shareable(request: ShareRequest): Shareable;
  /** The Secrets and logins in all branches of a run, and in texts that are kept beside it. */
  privateIn(what: { readonly run: Run; readonly texts: readonly string[] }): readonly Private[];
}

/** Only these acts bring text of the user's that could be private. */
const WITH_TEXT = /^(apply|patch|type|download|copyFiles|saveFile|leaveEditor|request|stream|answerWebhook|ask)$/;

/** False if a run can leave as it is, without a look at its texts. */
export const hasOwnText = ({ inputs }: Pick<Run, 'inputs'>): boolean =>
  inputs.some(({ input }) => WITH_TEXT.test(input.act));

export const needsChoice = ({ replaced, inArchives }: Shareable): boolean => replaced.length + inArchives.length > 0;
