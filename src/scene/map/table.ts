/** The map as a table, for screen readers. */

import { groupBy } from '../../model/lists.ts';
import { splitKey } from '../../model/objects/keys.ts';
import { podState } from '../../model/pods/pod-status.ts';
import { listed } from '../../words/lists.ts';
import type { SceneTable } from '../kit/scene.ts';
import type { Sheet } from '../kit/sheet/sheet.ts';
import { serviceLabel } from './contents/bars.ts';
import type { Column } from './contents/columns.ts';
import type { Contents, ShownRow } from './contents/index.ts';
import { columnLabel } from './contents/node-notes.ts';
import { statusOf, titleOf } from './contents/notes.ts';
import { countOf, type ShownPod } from './contents/pod-looks.ts';
import { type Registry, spokenPull, spokenTags } from './contents/registry.ts';
import { SHARED, TEXT } from './text.ts';

const MOST_LISTED = 6;

interface Columns<C extends Column> {
  readonly columns: readonly C[];
  podsByColumn(row: ShownRow): (column: C) => readonly ShownPod[];
}

export function tableOf<C extends Column>(
  { state }: Sheet,
  contents: Contents,
  { columns, podsByColumn }: Columns<C>,
): SceneTable {
  const { calls, failures, system, registry } = contents;
  const rows = system ? [...contents.rows, system] : contents.rows;
  const cellsOf = (row: ShownRow): string[] => {
    const called = calls.filter(({ from }) => from.id === row.id).map(({ service }) => splitKey(service).name);
    const notes = [statusOf(state, row), ...row.notes].map(({ words }) => words);
    if (called.length > 0) notes.push(TEXT.row.calls(listed(called)));
    return [
      titleOf(row).join(' ').trim(),
      row.apps.length > 0 || row.folded ? notes.join('; ') : '',
      row.services.map((service) => serviceLabel(state, service, failures)).join('; '),
      ...columns.map(podsByColumn(row)).map(podsText),
      podsText(row.shown.filter(({ node }) => node === undefined)),
    ];
  };
  return {
    caption: TEXT.table.caption,
    head: [
      TEXT.table.workload,
      TEXT.table.status,
      SHARED.lists.services,
      ...columns.map((column) => columnLabel(state, contents, column)),
      TEXT.table.noNode,
    ],
    rows: [
      ...rows.map((row) => ({ id: row.id, cells: cellsOf(row) })),
      ...(registry ? [registryRow(registry, columns)] : []),
    ],
  };
}

function registryRow(registry: Registry, columns: readonly Column[]): SceneTable['rows'][number] {
  const pullsIn = ({ nodes }: Column): string =>
    registry.pulls
      .filter(({ node }) => nodes.includes(node))
      .slice(0, MOST_LISTED)
      .map(spokenPull)
      .join('; ');
  return { id: 'registry', cells: [TEXT.registry.title, spokenTags(registry), '', ...columns.map(pullsIn), ''] };
}

function podsText(pods: readonly ShownPod[]): string {
  const stateOf = ({ word, tile, wait, eviction }: ShownPod): string => {
    const state = word ?? (tile.state === 'gone' ? TEXT.causes['no-power'] : SHARED.pod.ready);
    return [state, (eviction ?? wait)?.words].filter(Boolean).join(', ');
  };
  if (pods.length <= MOST_LISTED && countOf(pods) === pods.length)
    return pods.map((one) => `${one.pod.metadata.name}: ${stateOf(one)}${restartsOf([one])}`).join('; ');
  return [...groupBy(pods, stateOf)]
    .map(([word, all]) => `${SHARED.pods(countOf(all))}: ${word}${restartsOf(all)}`)
    .join('; ');
}

function restartsOf(pods: readonly ShownPod[]): string {
  // In a fleet, one pod stands for others whose restarts are not known here.
  if (countOf(pods) > pods.length) return '';
  const restarts = pods.reduce((sum, { pod }) => sum + podState(pod).restarts, 0);
  return restarts > 0 ? `, ${SHARED.pod.restarts(restarts)}` : '';
}
