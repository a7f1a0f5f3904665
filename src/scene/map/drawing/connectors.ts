/** The handles from which the reader drags a new call. A click on one, and then on a workload, does the same. */

import { traitsOf } from '../../../model/objects/kinds.ts';
import { BRAND, SURFACE } from '../../kit/colours.ts';
import { type Point, point } from '../../kit/geometry.ts';
import { GLYPHS } from '../../kit/sheet/glyphs.ts';
import { around, disc, glyph } from '../../kit/sheet/marks.ts';
import type { BoxOptions } from '../../kit/sheet/sheet.ts';
import { titleOf } from '../contents/notes.ts';
import type { Row } from '../contents/rows.ts';
import type { PlacedRow } from '../layout.ts';
import { TEXT } from '../text.ts';
import { startOfCalls } from './calls.ts';
import type { MapDrawing } from './shared.ts';

/** In the place of a workload's key. */
export const USERS = 'users';

export const canConnect = ({ sheet, contents }: MapDrawing): boolean => !contents.isPlain && sheet.offers('connect');

/** The key of a row's workload, if it keeps running and so can call and be called. */
export function connectable(map: MapDrawing, { id, type, isSystem, object }: Row): string | undefined {
  const { pods } = traitsOf(object.kind);
  return canConnect(map) && type === 'owner' && !isSystem && (pods === 'replicas' || pods === 'per-node')
    ? id
    : undefined;
}

export function addConnectors(map: MapDrawing): void {
  const { contents, layout } = map;
  const rows = layout.rows.filter((row) => connectable(map, row));
  if (rows.length > 0 && contents.hasUsers && !layout.street && layout.hasGutter)
    addConnector(map, USERS, point(layout.users.x + 4, layout.users.y + 90), TEXT.connect.users, { isPinned: true });
  // Thin rows have no room, and are dragged by their headings.
  if (rows.length < 2 || layout.isThin) return;
  for (const row of rows) addConnector(map, row.id, placeOf(row), TEXT.connect.workload(titleOf(row)[1]));
}

const placeOf = (row: PlacedRow): Point => point(row.area.x - 6, startOfCalls(row));

function addConnector({ sheet }: MapDrawing, from: string, at: Point, label: string, options?: BoxOptions): void {
  const drawing = [
    disc(at, 11, { fill: SURFACE, stroke: BRAND, strokeWidth: 2 }),
    glyph(at, GLYPHS.plus, 15, BRAND, 3),
  ];
  sheet.add(`connect/${from}`, drawing, {
    area: around(at, 32),
    layer: 'control',
    glides: true,
    label,
    tooltip: label,
    connectsFrom: from,
    action: { do: 'connect', from },
    ...options,
  });
}
