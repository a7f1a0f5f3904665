/** What the parts of a report about the network and about permissions have in common. */

import type { Exposure } from '../../model/drill/exposure.ts';
import type { DrillReport } from '../../model/drill/protocol.ts';
import { splitKey } from '../../model/objects/keys.ts';
import { groupsOf } from './groups.ts';
import { type Answer, code, TEXT } from './words.ts';

export interface Section {
  readonly title: string;
  readonly answer: Answer;
  readonly items: readonly string[];
  /** The address of the picture that shows more. */
  readonly view: string;
}

export const nameIn = (key: string): string => code(splitKey(key).name);

/** The namespace that has most of the app. */
export const homeOf = ({ survey }: DrillReport): string =>
  groupsOf(
    survey.workloads.map((key) => splitKey(key).namespace),
    (namespace) => namespace,
  ).sort((a, b) => b.length - a.length)[0]?.[0] ?? 'default';

/** The workloads whose accounts have a role. What their code does with it is not known. */
export const apiUsersOf = ({ serviceAccounts }: Exposure): string[] =>
  serviceAccounts.flatMap(({ roles, workloads }) => (roles.length > 0 ? workloads : []));

/** Takes the place of a section's answer and items if they rest on a kind that a dump lacks. `known` holds all the same. */
export function unlessInDump(
  { exposure }: DrillReport,
  kind: string,
  known: readonly string[] = [],
  inDetail = known,
): Partial<Section> {
  if (!exposure.notInDump?.includes(kind)) return {};
  const lead = TEXT.notInDump(kind);
  return { answer: { tone: 'unknown', lead, rest: known, essential: known.length }, items: [`${lead}.`, ...inDetail] };
}
