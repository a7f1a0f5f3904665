import type { Service } from '../../../model/api/generated/types.ts';
import { entryOf } from '../../../model/requests.ts';
import type { Context } from '../../kit/cards/context.ts';
import { either, optional, row, SMALL, text } from '../../kit/drawing/row.ts';
import { rect, right } from '../../kit/geometry.ts';
import type { Box } from '../../kit/scene.ts';
import { TEXT } from '../../kit/text.ts';
import type { Layout } from './layout.ts';

/** Beside the lane, it says where requests enter and who picks their pod. */
export function entryNote(
  { state, users }: Context,
  { workers, laneY, hasSidebar, cloud }: Layout,
  riserX: number | undefined,
): Box[] {
  const entry = users && entryOf(state, users);
  if (
    users === undefined ||
    entry === undefined ||
    workers === undefined ||
    riserX === undefined ||
    !hasSidebar ||
    cloud
  )
    return [];
  const port = state.object<Service>(users.service ?? '')?.spec?.ports?.find(({ nodePort }) => nodePort)?.nodePort;
  const isOutside = (users.spec.from ?? 'outside') === 'outside';
  const where = isOutside
    ? TEXT.users.enterAt(`${state.machine(entry)?.internalIP}${port ? `:${port}` : ''}`)
    : TEXT.users.startOn(entry);
  const area = rect(riserX + 16, laneY - 9, right(workers) - riserX - 16, 18);
  const words = either(
    1,
    text(`${where} ${TEXT.users.picks}`),
    text(`${where} ${TEXT.users.picks}`, { size: SMALL }),
    optional(1, text(TEXT.users.picks, { size: SMALL })),
  );
  return area.width < 40 ? [] : [{ id: 'users/note', layer: 'frame', ...area, marks: row(0, area.width, 9, [words]) }];
}
