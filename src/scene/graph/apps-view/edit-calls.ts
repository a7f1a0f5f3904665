import { button } from '../../kit/drawing/boxes.ts';
import { SMALL, title } from '../../kit/drawing/row.ts';
import { rect } from '../../kit/geometry.ts';
import type { Box } from '../../kit/scene.ts';
import type { AppsContext } from './context.ts';
import { WORDS } from './text.ts';

/** In a frame's heading, between `from` and `end`. The heading keeps room for the namespace's name. */
export function editButton(
  { apps, hasControls, focus }: AppsContext,
  namespace: string,
  from: number,
  end: number,
): Box[] {
  const width = title(WORDS.editCalls, SMALL).width + 16;
  const mayEdit = hasControls && !focus.guided && !focus.isNarrowed && focus.preview === undefined;
  const own = apps.all.filter(({ isSystem }) => !isSystem);
  // It is the same button in every frame, so narrow frames do not repeat it.
  const least = own[0]?.object.metadata.namespace === namespace ? 110 : 220;
  if (!mayEdit || own.length < 2 || end - width - from < least) return [];
  const area = rect(end - width, 5, width, 24);
  return [button(`edit-calls/${namespace}`, area, WORDS.editCalls, { do: 'edit-calls' }, { size: SMALL })];
}
