import type { EditorView } from '@codemirror/view';
import { type ReactNode, use, useEffect } from 'react';
import { useStore } from 'zustand';
import { Button } from '../../kit/Button.tsx';
import { saveFile as download } from '../../kit/files.ts';
import { Icon } from '../../kit/icons.tsx';
import { MayTakeFocus } from '../../kit/late-focus.ts';
import { MenuButton, type MenuItem } from '../../kit/Menu.tsx';
import { useSession } from '../../session/context.ts';
import { draftsStore } from '../../session/drafts.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';
import { Code, CodeBar, type CodeBuffer } from './Code.tsx';
import styles from './Editor.module.css';
import { type FileKind, kindOfFile } from './file-kinds.ts';
import { markFindings } from './finding-marks.ts';
import { changeTabs, closeTab, followFiles, isSaved, laptopStore, saveTab, settle, tabAt } from './laptop-files.ts';
import { isInConflict, typedInto, withChanged } from './tabs.ts';
import { TEXT } from './text.ts';

interface ShownFileProps {
  readonly path: string;
  /** What Ctrl-Enter does with a manifest. Otherwise it saves. */
  readonly apply?: (session: Session, path: string) => void;
  onOpen?(view: EditorView): (() => void) | undefined;
}

/** The text of a tab, with the findings at their lines, and what has to be said about its file. */
export function ShownFile({ path, apply, onOpen }: ShownFileProps): ReactNode {
  const session = useSession();
  const mayTakeFocus = use(MayTakeFocus);
  const kind = useKind(path);
  useEffect(() => followFiles(session), [session]);
  const opened = (view: EditorView): (() => void) => {
    const takeFocus = (): void => {
      if (!session.view.getState().toWrite) return;
      session.view.setState({ toWrite: false });
      view.focus();
    };
    if (!mayTakeFocus()) session.view.setState({ toWrite: false });
    takeFocus();
    const stops = [session.view.subscribe(takeFocus), markFindings(session, path, view), onOpen?.(view)];
    return () => {
      // The next file goes on with the keyboard, as when this one gets another name.
      if (view.hasFocus) queueMicrotask(() => session.view.setState({ toWrite: true }));
      for (const stop of stops) stop?.();
    };
  };
  return (
    <>
      <Conflict path={path} />
      <Code buffer={bufferOf(session, path, kind, apply)} onOpen={opened} />
    </>
  );
}

export const useKind = (path: string): FileKind =>
  useStore(draftsStore(useSession()), ({ tabs }) =>
    kindOfFile(path, tabs.find((tab) => tab.path === path)?.text ?? ''),
  );

export function useIsSaved(path: string): boolean {
  const session = useSession();
  const files = useStore(laptopStore(session), (state) => state.files);
  return useStore(draftsStore(session), ({ tabs }) => tabs.some((tab) => tab.path === path && isSaved(tab, files)));
}

const buffersOf = perSession(
  () => new Map<string, CodeBuffer>(),
  (session) =>
    draftsStore(session).subscribe(() => {
      for (const path of buffersOf(session).keys()) if (!tabAt(session, path)) buffersOf(session).delete(path);
    }),
);

function bufferOf(session: Session, path: string, kind: FileKind, apply: ShownFileProps['apply']): CodeBuffer {
  const known = buffersOf(session).get(path);
  if (known?.kind === kind) return known;
  const save = (): void => void saveTab(session, path);
  const buffer: CodeBuffer = {
    kind,
    label: kind === 'yaml' ? undefined : TEXT.textOf(path),
    emptyText: kind === 'yaml' ? undefined : '',
    read: () => tabAt(session, path)?.text ?? '',
    write: (text) => changeTabs(session, (drafts) => withChanged(drafts, path, (tab) => typedInto(tab, text))),
    subscribe: (listener) => draftsStore(session).subscribe(() => tabAt(session, path) && listener()),
    save,
    apply: apply && kind === 'yaml' ? () => apply(session, path) : save,
  };
  buffersOf(session).set(path, buffer);
  return buffer;
}

function Conflict({ path }: { readonly path: string }): ReactNode {
  const session = useSession();
  const file = useStore(laptopStore(session), ({ files }) => files.get(path));
  const hasConflict = useStore(draftsStore(session), ({ tabs }) =>
    tabs.some((tab) => tab.path === path && file !== undefined && isInConflict(tab, file)),
  );
  if (!hasConflict) return null;
  return (
    <div role="alert" className={styles.note} data-tone="warn">
      <p>{TEXT.conflict(path)}</p>
      <Button small onClick={() => settle(session, path, 'mine')}>
        {TEXT.saveMine}
      </Button>
      <Button small onClick={() => settle(session, path, 'theirs')}>
        {TEXT.takeTheirs}
      </Button>
    </div>
  );
}

/** Why a file could not be opened, saved or renamed. */
export function FileProblem(): ReactNode {
  const store = laptopStore(useSession());
  const problem = useStore(store, (state) => state.problem);
  if (problem === undefined) return null;
  return (
    <div className={styles.note} data-tone="bad">
      <p role="alert">{problem}</p>
      <Button
        small
        look="plain"
        icon="close"
        label={TEXT.dismiss}
        onClick={() => store.setState({ problem: undefined })}
      />
    </div>
  );
}

/** The bar of a file that is only saved, and not applied. */
export function SaveBar({ path }: { readonly path: string }): ReactNode {
  const session = useSession();
  const isSaved = useIsSaved(path);
  return (
    <CodeBar>
      <Button look="primary" title={TEXT.saveKeys} onClick={() => void saveTab(session, path)}>
        {TEXT.save}
      </Button>
      <p className={styles.state}>{isSaved ? TEXT.saved : TEXT.unsaved}</p>
      <FileMenu path={path} />
    </CodeBar>
  );
}

/** What else can be done with a file. `more` comes first. */
export function FileMenu({
  path,
  more = [],
}: {
  readonly path: string;
  readonly more?: readonly MenuItem[];
}): ReactNode {
  const session = useSession();
  const items = (): MenuItem[] => [
    ...more,
    { id: 'save', label: TEXT.save, hint: TEXT.saveKeys, run: () => void saveTab(session, path) },
    { id: 'rename', label: TEXT.rename, run: () => laptopStore(session).setState({ renaming: path }) },
    {
      id: 'download',
      label: TEXT.download,
      run: () =>
        download(
          path.replace(/.*\//, ''),
          new Blob([tabAt(session, path)?.text ?? ''], { type: 'application/octet-stream' }),
        ),
    },
    { id: 'close', label: TEXT.closeFile, run: () => closeTab(session, path) },
    ...otherTabs(session, path),
  ];
  return (
    <MenuButton label={TEXT.fileMenu} align="end" up items={items}>
      <Icon name="more" />
    </MenuButton>
  );
}

/** A narrow pane has no room for all tabs. */
const otherTabs = (session: Session, shown: string): MenuItem[] =>
  draftsStore(session)
    .getState()
    .tabs.filter(({ path }) => path !== shown)
    .map(({ path }) => ({
      id: `/${path}`,
      label: path,
      group: TEXT.files,
      run: () => draftsStore(session).setState({ active: path }),
    }));
