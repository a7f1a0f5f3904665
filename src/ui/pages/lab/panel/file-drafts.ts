/** A lab stores the unsaved texts of the editor's tabs among those of `vi`, under names that begin with `~/`, and the command at the prompt under `$`. */
import type { Draft, SavedLab } from '../../../../labs/saved-lab.ts';
import { draftsStore, type FileTab } from '../../../session/drafts.ts';
import type { Session } from '../../../session/session.ts';
import { restoreUnsent, unsentStore } from '../../../session/typed.ts';

const HOME = '~/';
const PROMPT = '$';

export function draftsToStore(session: Session): SavedLab['drafts'] {
  const unsaved = draftsStore(session)
    .getState()
    .tabs.filter(({ text, base }) => text !== base)
    .map(({ path, text, base = '' }): [string, Draft] => [HOME + path, { of: `${HOME}${path}\n${base}`, text }]);
  const { command, editors } = unsentStore(session).getState();
  return { ...editors, ...Object.fromEntries(unsaved), ...(command !== '' && { [PROMPT]: { of: '', text: command } }) };
}

export function restoreDrafts(session: Session, drafts: SavedLab['drafts']): void {
  const tabs: FileTab[] = [];
  const editors: Record<string, Draft> = {};
  for (const [id, { of, text }] of Object.entries(drafts)) {
    if (id.startsWith(HOME)) tabs.push({ path: id.slice(HOME.length), text, base: of.slice(id.length + 1) });
    else if (id !== PROMPT) editors[id] = { of, text };
  }
  restoreUnsent(session, { command: drafts[PROMPT]?.text, editors });
  draftsStore(session).setState({ tabs, active: tabs[0]?.path });
}
