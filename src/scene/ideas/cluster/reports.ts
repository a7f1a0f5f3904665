/** While only the kubelets write to the API server, it shows the age of each one's last heartbeat. */
import type { Lease } from '../../../model/api/generated/types.ts';
import { virtualTime } from '../../api-time.ts';
import { BAD, BAD_SURFACE, hueOf, INK, mix } from '../../colours.ts';
import { centre, rect, right } from '../../geometry.ts';
import { box } from '../kit/marks.ts';
import { nodeName } from '../kit/nodes.ts';
import type { Sheet } from '../kit/sheet.ts';
import { captioned } from '../kit/type.ts';
import type { Plane, Tray } from './layout.ts';
import { TEXT } from './text.ts';

/** A kubelet renews its Lease every ten seconds. */
const OVERDUE_SECONDS = 15;

export function addReports(sheet: Sheet, { apiserver: board }: Plane, trays: readonly Tray[]): void {
  for (const [i, { name, area: tray }] of trays.entries()) {
    const renewed = virtualTime(sheet.state.object<Lease>(`Lease/kube-node-lease/${name}`)?.spec?.renewTime);
    if (renewed === undefined) continue;
    const seconds = Math.max(0, Math.floor((sheet.state.now - renewed) / 1000));
    const isOverdue = seconds > OVERDUE_SECONDS;
    const hue = hueOf('kubelet');
    const left = Math.max(tray.x + 16, board.x + 12);
    const area = sheet.by(
      rect(left, board.y + 10, right(tray) - 16 - left, 70),
      rect(board.x + 8, board.y + 64 + i * 108, board.width - 16, 100),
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
