/** Opens, saves and renames the laptop's files, and keeps their tabs up to date. */
import { isPlainPath, LAPTOP_HOME, type LaptopFile } from '../../../model/laptop.ts';
import { createImmerStore } from '../../kit/immer-store.ts';
import { type Drafts, draftsStore, type FileTab } from '../../session/drafts.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';
import { asSaved, following, freePath, isPassing, withChanged, withClosed, withKept, withOpened } from './tabs.ts';
import { TEXT } from './text.ts';

interface LaptopFiles {
  /** By the paths of the tabs, as of the last look. */
  readonly files: ReadonlyMap<string, LaptopFile>;
  /** The tab whose name is being edited. */
  readonly renaming?: string;
  /** Why a file could not be opened, saved or renamed. */
  readonly problem?: string;
}

export const laptopStore = perSession(() => createImmerStore<LaptopFiles>({ files: new Map() }));

/** A look that began before the latest save would take that save for undone. */
const savesOf = perSession(() => ({ count: 0 }));

export function changeTabs(session: Session, change: (drafts: Drafts) => Drafts): void {
  draftsStore(session).setState(change(draftsStore(session).getState()));
}

export const tabAt = (session: Session, path: string | undefined): FileTab | undefined =>
  draftsStore(session)
    .getState()
    .tabs.find((tab) => tab.path === path);

/** Until the first look at its file, a tab is taken at its word. */
export const isSaved = (tab: FileTab, files: LaptopFiles['files']): boolean =>
  tab.text === (files.get(tab.path) ?? { text: tab.base }).text;

const canAsk = ({ mirror, source }: Session): boolean => mirror.run > 0 && source.isConnected();

async function read(session: Session, paths: readonly string[]): Promise<readonly LaptopFile[] | undefined> {
  return (canAsk(session) && (await session.source.query({ ask: 'editedFiles', paths }))) || undefined;
}

export async function pathsOnLaptop(session: Session): Promise<readonly string[]> {
  return (canAsk(session) && (await session.source.query({ ask: 'laptop' }))?.files) || [];
}

/** Takes in what commands, an undo or a rewind have done to the open files. */
export async function lookAtFiles(session: Session): Promise<void> {
  const { count } = savesOf(session);
  const { tabs: asked } = draftsStore(session).getState();
  const found = await read(
    session,
    asked.map(({ path }) => path),
  );
  if (found === undefined || count !== savesOf(session).count) return;
  const files = new Map(asked.map(({ path }, i) => [path, found[i] ?? {}]));
  const known = laptopStore(session).getState().files;
  const isKnown = ([path, { text }]: [string, LaptopFile]): boolean =>
    known.has(path) && known.get(path)?.text === text;
  if (![...files].every(isKnown)) laptopStore(session).setState({ files });
  const { tabs: before } = draftsStore(session).getState();
  const tabs = before.map((tab) => (files.has(tab.path) ? following(tab, files.get(tab.path) ?? {}) : tab));
  if (tabs.some((tab, i) => tab !== before[i])) draftsStore(session).setState({ tabs });
}

const LOOK_EVERY_MS = 400;

/** Keeps looking until the returned function is called. */
export function followFiles(session: Session): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isOver = false;
  const look = async (): Promise<void> => {
    await lookAtFiles(session);
    if (!isOver) timer = setTimeout(look, LOOK_EVERY_MS);
  };
  void look();
  return () => {
    isOver = true;
    clearTimeout(timer);
  };
}

/** Shows a file of the laptop. */
export async function openPath(session: Session, path: string): Promise<void> {
  const [{ text, saved } = {}] = (await read(session, [path])) ?? [];
  const opened = { path, text: text ?? '', base: text, saved, isUntouched: true };
  changeTabs(session, (drafts) => withOpened(withoutPassing(drafts, path), opened));
}

const withoutPassing = (drafts: Drafts, path: string): Drafts => ({
  ...drafts,
  tabs: drafts.tabs.filter((tab) => tab.path !== path || !isPassing(tab)),
});

/** Opens a text in a tab of its own, under another name if a different text has this one. Returns its path. */
export async function openAsTab(session: Session, given: FileTab): Promise<string> {
  const paths = await pathsOnLaptop(session);
  const [file] = (paths.includes(given.path) && (await read(session, [given.path]))) || [];
  const isTaken = (path: string): boolean => {
    const tab = tabAt(session, path);
    if (tab !== undefined && !isPassing(tab)) return tab.text !== given.text || given.text === '';
    return paths.includes(path) && (path !== given.path || file?.text !== given.text);
  };
  const path = freePath(given.path, isTaken);
  changeTabs(session, (drafts) => withOpened(withoutPassing(drafts, path), { ...given, path }));
  return path;
}

/** Opens an empty file, and asks for its name. */
export async function newFile(session: Session): Promise<void> {
  laptopStore(session).setState({ renaming: await openAsTab(session, { path: 'untitled.yaml', text: '' }) });
}

export const closeTab = (session: Session, path: string): void =>
  changeTabs(session, (drafts) => withClosed(drafts, path));

/** Call it just before an act that saves a tab's text is sent. */
export function noteSaving(session: Session, path: string, text: string): void {
  savesOf(session).count++;
  const files = new Map([...laptopStore(session).getState().files, [path, { text, saved: text }]]);
  laptopStore(session).setState({ files, problem: undefined });
  changeTabs(session, (drafts) => withChanged(drafts, path, (tab) => ({ ...asSaved({ path, text }), text: tab.text })));
}

export async function saveTab(session: Session, path: string): Promise<void> {
  const tab = tabAt(session, path);
  if (tab === undefined || isSaved(tab, laptopStore(session).getState().files) || !canAsk(session)) return;
  await saveText(session, path, tab.text);
}

export async function saveText(session: Session, path: string, text: string): Promise<void> {
  noteSaving(session, path, text);
  const { error } = await session.source.input({ act: 'saveFile', path, text });
  if (error !== undefined) laptopStore(session).setState({ problem: TEXT.notSaved(error.message) });
}

/** Ends a conflict between a tab and its file. The text that loses can be found among the closed drafts, or by an undo. */
export function settle(session: Session, path: string, winner: 'mine' | 'theirs'): void {
  const { text: theirs } = laptopStore(session).getState().files.get(path) ?? {};
  if (winner === 'mine' || theirs === undefined) return void saveTab(session, path);
  changeTabs(session, (drafts) =>
    withChanged(withKept(drafts, tabAt(session, path)), path, () => ({ path, text: theirs, base: theirs })),
  );
}

/** Renames a tab, and its file if it has one. Unsaved changes stay unsaved. Says whether it has worked. */
export async function rename(session: Session, from: string, typed: string): Promise<boolean> {
  const path = typed.trim().replace(new RegExp(`^(~|\\.|${LAPTOP_HOME})/`), '');
  const refuse = (problem: string): false => {
    laptopStore(session).setState({ problem });
    return false;
  };
  laptopStore(session).setState({ problem: undefined });
  if (path === from) return true;
  if (!isPlainPath(path)) return refuse(TEXT.badName);
  const [old, other] = (await read(session, [from, path])) ?? [];
  if (other?.text !== undefined || tabAt(session, path)) return refuse(TEXT.nameTaken(path));
  const text = old?.text;
  if (text !== undefined) {
    const { error } = await session.source.input({ act: 'saveFile', path, text, from });
    if (error !== undefined) return refuse(TEXT.notSaved(error.message));
  }
  changeTabs(session, (drafts) => {
    const renamed = ({ isUntouched: _, ...tab }: FileTab): FileTab => ({ ...tab, path, base: text, saved: text });
    return { ...withChanged(drafts, from, renamed), active: drafts.active === from ? path : drafts.active };
  });
  return true;
}
