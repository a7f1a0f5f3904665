/** Rows stand in bands, one for each namespace and one for the system, which the reader can fold. */

import type { Pod } from '../../../model/api/generated/types.ts';
import { groupBy } from '../../../model/lists.ts';
import { SYSTEM_COLOUR } from '../../kit/colours.ts';
import { isEquipment } from '../../kit/creation.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { includes } from '../../kit/staging.ts';
import type { Parts } from '../parts.ts';
import type { Row } from './rows.ts';

/** Bands are open until they have this many rows together. A larger namespace is divided into several. */
const MOST_OPEN_ROWS = 40;

/** `flatMap` would take the system's thousands of pods one by one. */
const podsOf = (rows: readonly Row[]): Pod[] => ([] as Pod[]).concat(...rows.map(({ pods }) => pods));

/** The rows that are drawn, with the bands' headings among them. A band that has one of the `wanted` rows is open. */
export function inBands(sheet: Sheet, parts: Parts, rows: readonly Row[], wanted: readonly Row[]): Row[] {
  const addOns = includes(sheet.focus, 'addOns') ? [] : namespacesOfAddOns(rows);
  const sortKey = ({ isSystem, namespace }: Row): string => {
    // A line that stands for a namespace counts all of its pods, as kubectl does.
    if (isSystem && !addOns.includes(namespace)) return '~~';
    if (addOns.includes(namespace)) return `~${namespace}`;
    return namespace === 'default' ? '' : namespace;
  };
  const namespaces = [...groupBy(rows, sortKey)].sort(([one], [other]) => (one < other ? -1 : 1));
  const own = namespaces.filter(([key]) => !key.startsWith('~'));
  const isAlone = own.length === 1 && (own[0]?.[0] === '' || !parts.has('system'));
  const needsNoHeading = isAlone || !parts.has('workloads');
  const showsSystem = sheet.choice('system') === 'shown';
  const shown: Row[] = [];
  let open = 0;
  for (const [, all] of namespaces)
    for (const [page, members] of groupBy(all, (row) => Math.floor(all.indexOf(row) / MOST_OPEN_ROWS))) {
      const first = members.find(({ isSystem }) => !isSystem) ?? members[0];
      if (first.isSystem && !parts.has('system') && !showsSystem) {
        shown.push(...members.filter((row) => wanted.includes(row)));
        continue;
      }
      const id = `band/${first.isSystem ? '' : first.namespace}/${page}`;
      const fits = !first.isSystem && !addOns.includes(first.namespace) && open + members.length <= MOST_OPEN_ROWS;
      const choice = sheet.choice(id) ?? (showsSystem && members.some(({ isSystem }) => isSystem) ? 'open' : undefined);
      const isOpen = choice === undefined ? fits || members.some((row) => wanted.includes(row)) : choice === 'open';
      const band: Row = { ...first, id, type: 'band', colour: SYSTEM_COLOUR, apps: [], pods: [], services: [] };
      if (fits) open += members.length;
      if (!isOpen) shown.push({ ...band, folded: members, pods: podsOf(members) });
      else if (needsNoHeading && fits) shown.push(...members);
      else shown.push(band, ...members);
    }
  return shown;
}

/** A lab's map is small, so these begin folded, below the reader's own rows. */
function namespacesOfAddOns(rows: readonly Row[]): string[] {
  const workloads = rows.filter(({ type, isSystem }) => type !== 'service' && !isSystem);
  return [...groupBy(workloads, ({ namespace }) => namespace)]
    .filter(([name, own]) => name !== 'default' && own.every(({ object }) => isEquipment(object)))
    .map(([name]) => name);
}
