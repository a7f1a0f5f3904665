/** Says whose pods are in the zones, where there are several apps and no card says it. */
import { keyIn } from '../../model/objects/keys.ts';
import { type Point, point } from '../kit/geometry.ts';
import { appTile, tile } from '../kit/sheet/pods.ts';
import { INSET, line, roomFor, widthFor } from './card.ts';
import type { FigureContext, FigurePart } from './context.ts';
import { sum } from './grid.ts';
import type { Plan } from './plan.ts';

export const LEGEND_ROW = 36;
const SIGN = 26;

const widthOf = (name: string): number => SIGN + 8 + widthFor([name], false);

/** The names of the apps that have pods in zones. Pods without a workload are left out. */
export const placedApps = ({ sheet }: FigureContext, parts: readonly FigurePart[]): string[] =>
  parts
    .flatMap(({ name, cards }) => (name === 'zones' ? cards : []))
    .flatMap(({ objects }) => objects)
    .flatMap((one) => (one.kind === 'Pod' && sheet.apps.of(keyIn(one))?.object) || [])
    .flatMap(({ kind, metadata }) => (kind === 'Pod' ? [] : metadata.name));

export function legendRows({ apps = [], named = [] }: Plan, width: number): string[][] {
  const rows: string[][] = [];
  for (const name of apps.filter((one) => apps.length > 1 && !named.includes(one))) {
    const last = rows.at(-1);
    if (last && sum([...last, name].map(widthOf)) <= width) last.push(name);
    else rows.push([name]);
  }
  return rows;
}

/** An app that does not exist yet keeps its place. */
export function addLegend({ sheet }: FigureContext, rows: readonly string[][], top: Point): void {
  for (const [i, row] of rows.entries())
    for (const [k, name] of row.entries()) {
      const app = sheet.apps.all.find(({ object }) => object.metadata.name === name);
      if (app === undefined) continue;
      const x = top.x + INSET - sum(row.map(widthOf)) / 2 + sum(row.slice(0, k).map(widthOf));
      const y = top.y + i * LEGEND_ROW + 6;
      const drawing = [
        tile(point(x + SIGN / 2, y), SIGN, appTile(app)),
        line(name)(point(x + SIGN + 8, y), widthOf(name) - SIGN - 2 * INSET),
      ];
      sheet.add(`legend/${name}`, drawing, { area: roomFor(drawing) });
    }
}
