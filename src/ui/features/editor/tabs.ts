/** How the editor's tabs change. Whatever happens, a text that the user has typed stays in a tab or among the closed ones. */
import type { LaptopFile } from '../../../model/laptop.ts';
import type { Drafts, FileTab } from '../../session/drafts.ts';

export const MOST_CLOSED = 20;

/** The text has changes that the laptop has never had. */
export const isEdited = ({ text, base }: FileTab): boolean => text !== base;

/** A command has changed the file while its tab had other changes. */
export const isInConflict = (tab: FileTab, { text }: LaptopFile): boolean =>
  text !== undefined && text !== tab.text && text !== tab.base;

/** The tab after a look at its file. It is the same object if nothing has changed. */
export function following(tab: FileTab, file: LaptopFile): FileTab {
  const next = { ...tab, ...changesFor(tab, file) };
  return next.text === tab.text && next.base === tab.base ? tab : next;
}

function changesFor(tab: FileTab, { text, saved }: LaptopFile): Partial<FileTab> {
  const isUndone = tab.saved !== undefined && tab.saved !== saved;
  if (isUndone && !isEdited(tab)) return { text: tab.saved, base: text };
  if (text === undefined) return {};
  const hasNothingToLose = tab.isUntouched || !isEdited(tab) || (!isUndone && tab.text === tab.saved);
  if (hasNothingToLose) return { text, base: text };
  // An earlier save of the editor itself is no reason to ask whose text counts.
  return text === tab.text || text === saved ? { base: text } : {};
}

export function typedInto({ isUntouched: _, ...tab }: FileTab, text: string): FileTab {
  // Going back to the saved text, after a command has changed the file, is a new edit.
  const isBack = text === tab.saved && text !== tab.base;
  return { ...tab, text, saved: isBack ? undefined : tab.saved };
}

export const asSaved = ({ path, text }: FileTab): FileTab => ({ path, text, base: text, saved: text });

export const withChanged = (drafts: Drafts, path: string, change: (tab: FileTab) => FileTab): Drafts => ({
  ...drafts,
  tabs: drafts.tabs.map((tab) => (tab.path === path ? change(tab) : tab)),
});

/** An example that was neither changed nor saved gives way to the next file. */
export const isPassing = ({ isUntouched, base }: FileTab): boolean => isUntouched === true && base === undefined;

export function withOpened(drafts: Drafts, tab: FileTab): Drafts {
  const isOpen = drafts.tabs.some(({ path }) => path === tab.path);
  const tabs = isOpen ? drafts.tabs : [...drafts.tabs.filter((one) => !isPassing(one)), tab];
  return { ...drafts, tabs, active: tab.path };
}

export function withClosed(drafts: Drafts, path: string): Drafts {
  const index = drafts.tabs.findIndex((tab) => tab.path === path);
  const tabs = drafts.tabs.filter((tab) => tab.path !== path);
  const active = drafts.active === path ? (tabs[index] ?? tabs.at(-1))?.path : drafts.active;
  return { ...withKept(drafts, drafts.tabs[index]), tabs, active };
}

/** Keeps what was typed into a tab. A saved text is kept too, because its save may yet be undone. */
export function withKept(drafts: Drafts, tab: FileTab | undefined): Drafts {
  const text = tab && (isEdited(tab) ? tab.text : tab.saved);
  if (tab === undefined || tab.isUntouched || text === undefined || text.trim() === '') return drafts;
  const kept = { path: tab.path, text, ...(!isEdited(tab) && { base: text }) };
  const closed = [kept, ...drafts.closed.filter((one) => one.text !== text)];
  // Only saved texts make room for newer ones.
  return { ...drafts, closed: closed.filter((one, i) => i < MOST_CLOSED || isEdited(one)) };
}

/** The path itself if it is free, or else one such as `web-2.yaml`. */
export function freePath(path: string, isTaken: (path: string) => boolean): string {
  const [, stem = path, ending = ''] = /^(.*[^/.])(\.\w+)$/.exec(path) ?? [];
  let free = path;
  for (let number = 2; isTaken(free); number++) free = `${stem}-${number}${ending}`;
  return free;
}

/** A file name for a text: its title if that is one, or else the name of its first object. It need not be valid YAML. */
export function pathFor(text: string, title = ''): string {
  const name = title.replace(/.*\/|\p{Cc}/gu, '').slice(-200);
  if (/\.\w+$/.test(name) || (/[^.]/.test(name) && !/\bkind"?:/.test(text))) return name;
  const stem = /^\w[\w-]*$/.exec(name)?.[0] ?? /\bname"?: *["']?(\w[\w.-]{0,62})/.exec(text)?.[1];
  return `${stem ?? 'manifest'}.yaml`;
}
