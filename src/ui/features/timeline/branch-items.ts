import type { MenuItem } from '../../kit/Menu.tsx';
import { minuteText } from '../../kit/time.ts';
import type { Session } from '../../session/session.ts';
import { TEXT } from './text.ts';

/** Each leads to the end of its branch. A run with one branch has none. */
export function branchItems(session: Session): MenuItem[] {
  const { branches = [], current } = session.past.getState().view ?? {};
  if (branches.length < 2) return [];
  return branches.map(({ id, name, end }) => ({
    id: `branch ${id}`,
    group: TEXT.branches,
    label: name,
    hint: minuteText(end),
    checked: id === current,
    run: () => session.source.seek(Number.MAX_VALUE, id),
  }));
}
