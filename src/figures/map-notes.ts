/** What a figure adds to the map's own words: the rate and the shares of the requests, and who refuses a workload's pods. */

import type { Pod } from '../model/api/generated/types.ts';
import { keyIn } from '../model/objects/keys.ts';
import { calledService, rateOf } from '../model/traffic/requests.ts';
import type { UsersView } from '../model/views/users.ts';
import { refusalOf } from '../scene/figure/refusals.ts';
import { shareNotes, type Traffic } from '../scene/figure/shares.ts';
import { WORDS } from '../scene/figure/text.ts';
import { BAD, INK, SOFT } from '../scene/kit/colours.ts';
import { workersOf } from '../scene/kit/sheet/nodes.ts';
import { type Pooling, poolsOf } from '../scene/map/contents/columns.ts';
import type { Note } from '../scene/map/contents/notes.ts';
import { hasService, type Row } from '../scene/map/contents/rows.ts';

export function noteOnUsers({ flows }: Traffic): Note | undefined {
  const sum = flows.reduce((all, flow) => all + rateOf(flow), 0);
  const rate = Number(sum.toFixed(1));
  return rate === 0 ? undefined : { words: WORDS.users(rate), short: WORDS.rate(rate), colour: SOFT };
}

/** By the ids of the rows. */
export function notesOnRows(traffic: Traffic, rows: readonly Row[], hasShares: boolean): Map<string, Note> {
  // An app that calls two others does not divide its requests, unless both are behind one Service.
  const isDivided = (flow: UsersView): boolean => rows.filter((row) => hasService(row, calledService(flow))).length > 1;
  const flows = traffic.sheet.state.users.filter((flow) => traffic.flows.includes(flow) || isDivided(flow));
  const receivers = rows.map(({ pods, services }) => ({ pods: pods.map(keyIn), services: services.map(keyIn) }));
  const shares = hasShares && rows.length > 1 ? shareNotes({ ...traffic, flows }, receivers) : [];
  const notes = new Map<string, Note>();
  for (const [i, { id, apps }] of rows.entries()) {
    const refusal = apps[0] && refusalOf(apps[0]);
    const [words, short] = refusal ?? shares[i] ?? [];
    if (words !== undefined) notes.set(id, { words, short, colour: refusal ? BAD : INK });
  }
  return notes;
}

/** By the ids of the columns. */
export function notesOnColumns(traffic: Traffic, pooling: Pooling | undefined): Map<string, Note> {
  const { sheet } = traffic;
  const { state } = sheet;
  const workers = workersOf(sheet);
  const columns = pooling
    ? poolsOf(sheet, workers, pooling)
    : workers.map((node) => ({ id: `node/${node}`, nodes: [node] }));
  const podsOn = (nodes: readonly string[]): string[] =>
    state.keysOfKind('Pod').filter((key) => nodes.includes(state.object<Pod>(key)?.spec.nodeName ?? ''));
  const receivers = columns.map(({ nodes }) => ({ pods: podsOn(nodes) }));
  const shares = shareNotes(traffic, receivers);
  const notes = new Map<string, Note>();
  for (const [i, { id }] of columns.entries()) {
    const [words, short] = shares[i] ?? [];
    if (words !== undefined) notes.set(id, { words, short, colour: SOFT });
  }
  return notes;
}
