/** Files on a machine that a lesson is about, such as a snapshot of etcd. It names them with `files: NODE:PATH,PATH`. */

import { shortHost } from '../../../model/machines/short-host.ts';
import { INK, mix, SOFT } from '../../kit/colours.ts';
import { centre, point, type Rect, rect } from '../../kit/geometry.ts';
import { MANILA } from '../../kit/sheet/colours.ts';
import { GLYPHS } from '../../kit/sheet/glyphs.ts';
import { box, glyph } from '../../kit/sheet/marks.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { text } from '../../kit/sheet/type.ts';
import { GAP, RECORD, widthOf } from '../measures.ts';
import type { MapDrawing } from './shared.ts';

const SIGN = 28;

function kindOf(sheet: Sheet, node: string, path: string): 'folder' | 'fileText' | undefined {
  if (sheet.ask('filesOnNode', { node, path })?.length) return 'folder';
  const end = path.lastIndexOf('/');
  const beside = sheet.ask('filesOnNode', { node, path: path.slice(0, end) });
  return beside?.includes(path.slice(end)) ? 'fileText' : undefined;
}

/** Those that exist stand on one card in the free corner, after the name of their machine. Returns what is left of it. */
export function addFiles({ sheet }: MapDrawing, corner: Rect): Rect {
  const [node = '', paths] = sheet.choice('files')?.split(':') ?? [];
  const files = (paths?.split(',') ?? []).flatMap((path) => {
    const kind = kindOf(sheet, node, path);
    return kind ? { path, kind, name: path.slice(path.lastIndexOf('/') + 1) } : [];
  });
  if (files.length === 0) return corner;
  const host = shortHost(node);
  const widths = [widthOf(host), ...files.map(({ name }) => SIGN + widthOf(name, true))].map((own) => own + GAP + 4);
  const startOf = (i: number): number => widths.slice(0, i).reduce((sum, width) => sum + width, GAP + 2);
  const area = rect(corner.x, corner.y, startOf(widths.length), RECORD);
  if (area.width > corner.width) return corner;
  const at = (i: number, indent = 0) => point(area.x + startOf(i) + indent, centre(area).y);
  const style = { width: area.width, align: 'start', isName: true } as const;
  const drawing = [
    box(area, { radius: 8, fill: mix(MANILA, 30), stroke: SOFT, strokeWidth: 1.5 }),
    text(at(0), host, { ...style, colour: SOFT }),
    files.map(({ kind, name }, i) => [
      glyph(at(i + 1, 12), GLYPHS[kind], 22, INK),
      text(at(i + 1, SIGN), name, { ...style, isBold: true }),
    ]),
  ];
  const label = `${node}: ${files.map(({ path }) => path).join(', ')}`;
  sheet.add('files', drawing, { area, label, tooltip: label });
  return { ...corner, y: corner.y + RECORD + 4, height: Math.max(0, corner.height - RECORD - 4) };
}
