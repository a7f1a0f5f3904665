/** A lab stores the unsaved texts of the editor's tabs among those of `vi`, under names that begin with `~/`. */
import type { Draft, SavedLab } from '../../../../labs/saved-lab.ts';
import { draftsOf } from '../../../features/terminal/typed.ts';
import { draftsStore, type FileTab } from '../../../session/drafts.ts';
import type { Session } from '../../../session/session.ts';

const HOME = '~/';

export function draftsToStore(session: Session): SavedLab['drafts'] {
  const unsaved = draftsStore(session)
    .getState()
    .tabs.filter(({ text, base }) => text !== base)
    .map(({ path, text, base = '' }): [string, Draft] => [HOME + path, { of: `${HOME}${path}\n${base}`, text }]);
  return Object.fromEntries([...draftsOf(session), ...unsaved]);
}

export function restoreDrafts(session: Session, drafts: SavedLab['drafts']): void {
  const tabs: FileTab[] = [];
  for (const [id, { of, text }] of Object.entries(drafts)) {
    if (id.startsWith(HOME)) tabs.push({ path: id.slice(HOME.length), text, base: of.slice(id.length + 1) });
    else draftsOf(session).set(id, { of, text });
  }
  draftsStore(session).setState({ tabs, active: tabs[0]?.path });
}
