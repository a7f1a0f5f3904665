/** How a report names workloads, Services, calls and failures. */

import type { Change } from '../../model/drill/changes.ts';
import type { DrillRow } from '../../model/drill/rows.ts';
import { type DrillCall, type DrillFailure, FAILURE_KINDS, type Survey } from '../../model/drill/survey.ts';
import { splitKey } from '../../model/objects/keys.ts';
import { allOf } from '../../words/lists.ts';
import { groupsOf } from './groups.ts';
import { code, keysOf, listOf, MOST_NAMES, TEXT } from './words.ts';

const MOST_NAMED = 2;

export class Namer {
  readonly #workloads: readonly string[];

  constructor({ workloads }: Pick<Survey, 'workloads'>) {
    this.#workloads = workloads;
  }

  /** With its namespace, if the app has that name in another one too. */
  name(key: string): string {
    const { namespace, name } = splitKey(key);
    const hasTwin = this.#workloads.map(splitKey).some((one) => one.name === name && one.namespace !== namespace);
    return code(hasTwin ? `${namespace}/${name}` : name);
  }

  names(keys: readonly string[], most = MOST_NAMES): string {
    return listOf([...new Set(keys.map((key) => this.name(key)))], most);
  }

  /** The values of a message about these. */
  about(keys: readonly string[], most = MOST_NAMED): { names: string; count: number } {
    return { names: this.names(keys, most), count: new Set(keys).size };
  }

  call({ from, to }: Pick<DrillCall, 'from' | 'to'>): string {
    return `${this.name(from)} → ${this.name(to)}`;
  }

  failure({ kind, target }: DrillFailure): string {
    return TEXT.failure[kind](kind === 'rollout' ? this.name(target) : code(target));
  }

  changes(changes: readonly Change[], most = Infinity): string[] {
    return groupsOf(changes, ({ kind }) => kind).map((same) =>
      TEXT.remedy.change[same[0].kind](this.names(keysOf(same), most)),
    );
  }
}

export const kindsIn = (rows: readonly DrillRow[]): string =>
  allOf(
    FAILURE_KINDS.flatMap((kind) => {
      const { length } = rows.filter(({ failure }) => failure.kind === kind);
      return length > 0 ? TEXT.kinds[kind](length) : [];
    }),
  );
