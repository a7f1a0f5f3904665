/** While the API server has no cards, it can show the age of each one's last heartbeat. */
import type { Lease } from '../../../../model/api/generated/types.ts';
import { virtualTime } from '../../../kit/api-time.ts';
import { BAD, BAD_SURFACE, hueOf, INK, mix } from '../../../kit/colours.ts';
import { centre, rect, right } from '../../../kit/geometry.ts';
import { box } from '../../../kit/sheet/marks.ts';
import { nodeName } from '../../../kit/sheet/nodes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { captioned } from '../../../kit/sheet/type.ts';
import type { Cast } from './cast.ts';
import type { Plane, Tray } from './layout.ts';
import { TEXT } from './text.ts';
import type { Trail } from './trail.ts';

/** A kubelet renews its Lease every ten seconds. */
const OVERDUE_SECONDS = 15;

/** Where only the kubelets write, and in free play while a dead node has not been missed yet. */
export function hasReports({ focus }: Sheet, cast: Cast, { cards, isOfOutage }: Trail): boolean {
  if (cast.isGrowing || !cast.has('kubelet') || cards.length > 0) return false;
  return (!cast.has('controller-manager') && !cast.has('kubectl')) || (isOfOutage && !focus.guided && !focus.figure);
}

export function addReports(sheet: Sheet, { apiserver: board }: Plane, trays: readonly Tray[]): void {
  const pitch = (board.height - 68) / 3;
  for (const [i, { name, area: tray }] of trays.entries()) {
    const renewed = virtualTime(sheet.state.object<Lease>(`Lease/kube-node-lease/${name}`)?.spec?.renewTime);
    if (renewed === undefined) continue;
    const seconds = Math.max(0, Math.floor((sheet.state.now - renewed) / 1000));
    const isOverdue = seconds > OVERDUE_SECONDS;
    const hue = hueOf('kubelet');
    const left = Math.max(tray.x + 16, board.x + 12);
    const area = sheet.by(
      rect(left, board.y + 10, right(tray) - 16 - left, 70),
      rect(board.x + 8, board.y + 64 + i * pitch, board.width - 16, pitch - 8),
    );
    const [node, words] = [nodeName(sheet, name), TEXT.reported(seconds)];
    const style = { width: area.width - 12, colour: isOverdue ? BAD : INK, isName: true };
    sheet.add(
      `report/${name}`,
      [
        box(area, {
          radius: 12,
          ...(isOverdue ? { fill: BAD_SURFACE, stroke: BAD } : { fill: mix(hue, 8), stroke: hue }),
        }),
        captioned(centre(area), words, node, style),
      ],
      { label: `${node}: ${words}` },
    );
  }
}
