import { type KeyboardEvent, type ReactNode, useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import { Button } from '../../kit/Button.tsx';
import { Icon } from '../../kit/icons.tsx';
import { ToolHeader } from '../../kit/ToolHeader.tsx';
import { useSession } from '../../session/context.ts';
import { findingLinesStore } from '../../session/diagnosis/finding-lines.ts';
import { draftsStore } from '../../session/drafts.ts';
import styles from './FileTabs.module.css';
import { closeTab, isSaved, laptopStore, newFile, rename } from './laptop-files.ts';
import { TEXT } from './text.ts';

/** A tab for each open file, and the buttons that open more. */
export function FileTabs({ onOpen }: { onOpen(): void }): ReactNode {
  const session = useSession();
  const drafts = draftsStore(session);
  const paths = useStore(
    drafts,
    useShallow(({ tabs }) => tabs.map(({ path }) => path)),
  );
  const active = useStore(drafts, (state) => state.active);
  const renaming = useStore(laptopStore(session), (state) => state.renaming);
  const list = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: they decide which tabs there are to observe.
  useEffect(() => {
    const row = list.current;
    if (row === null) return;
    const observer = new ResizeObserver(() => {
      row.querySelector('[aria-selected="true"]')?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
      markCutEnds(row);
    });
    for (const element of [row, ...row.children]) observer.observe(element);
    return () => observer.disconnect();
  }, [paths, active, renaming]);
  const onKeyDown = (event: KeyboardEvent): void => {
    if (active === undefined) return;
    const index = paths.indexOf(active);
    const next = { ArrowRight: index + 1, ArrowLeft: index - 1, Home: 0, End: -1 }[event.key];
    if (next !== undefined) drafts.setState({ active: paths.at(next % paths.length) });
    else if (event.key === 'Delete') closeTab(session, active);
    else if (event.key === 'F2') laptopStore(session).setState({ renaming: active });
    else return;
    event.preventDefault();
    event.stopPropagation();
    requestAnimationFrame(() => list.current?.querySelector<HTMLElement>('[aria-selected="true"]')?.focus());
  };
  return (
    <ToolHeader>
      {renaming !== undefined && paths.includes(renaming) ? (
        <NameField key={renaming} path={renaming} />
      ) : (
        paths.length > 0 && (
          <div
            ref={list}
            role="tablist"
            aria-label={TEXT.files}
            className={styles.tabs}
            onWheel={({ currentTarget, deltaY }) => currentTarget.scrollBy(deltaY, 0)}
            onScroll={({ currentTarget }) => markCutEnds(currentTarget)}
            onKeyDown={onKeyDown}
          >
            {paths.map((path) => (
              <Tab
                key={path}
                path={path}
                label={labelOf(path, paths)}
                isActive={path === active}
                takesTab={path === (active ?? paths[0])}
              />
            ))}
          </div>
        )
      )}
      <Button
        look="plain"
        className={styles.act}
        icon="plus"
        label={TEXT.newFile}
        onClick={() => void newFile(session)}
      />
      <Button
        look="plain"
        className={`${styles.act} ${styles.open}`}
        icon="folder"
        label={TEXT.openAny}
        onClick={onOpen}
      />
    </ToolHeader>
  );
}

/** Says at which ends the row goes on. The selected tab is never faded. */
function markCutEnds(row: HTMLElement): void {
  const { left, right } = row.getBoundingClientRect();
  const cut = [...row.querySelectorAll('[aria-selected="false"]')].map((tab) => tab.getBoundingClientRect());
  row.dataset.before = String(cut.some((tab) => tab.left < left - 1 && tab.right > left));
  row.dataset.after = String(cut.some((tab) => tab.right > right + 1 && tab.left < right));
}

/** A file's name is enough, unless another tab has it too. */
function labelOf(path: string, paths: readonly string[]): string {
  const nameOf = (one: string): string => one.replace(/.*\//, '');
  return paths.some((other) => other !== path && nameOf(other) === nameOf(path)) ? path : nameOf(path);
}

interface TabProps {
  readonly path: string;
  readonly label: string;
  readonly isActive: boolean;
  /** The Tab key stops here. */
  readonly takesTab: boolean;
}

function Tab({ path, label, isActive, takesTab }: TabProps): ReactNode {
  const session = useSession();
  const files = useStore(laptopStore(session), (state) => state.files);
  const isDraft = useStore(draftsStore(session), ({ tabs }) =>
    tabs.some((tab) => tab.path === path && !isSaved(tab, files)),
  );
  const hasFinding = useStore(findingLinesStore(session), ({ lines }) =>
    lines.some((line) => line.path === path && line.note !== 'hasLabel'),
  );
  return (
    <button
      type="button"
      role="tab"
      className={styles.tab}
      title={path}
      aria-label={TEXT.tab({ path, isDraft, hasFinding })}
      aria-selected={isActive}
      aria-keyshortcuts="F2 Delete"
      tabIndex={takesTab ? 0 : -1}
      data-draft={isDraft}
      data-finding={hasFinding}
      onClick={({ target }) => {
        if ((target as Element).closest('[data-close]')) closeTab(session, path);
        else draftsStore(session).setState({ active: path });
      }}
      onAuxClick={({ button }) => button === 1 && closeTab(session, path)}
      onDoubleClick={() => laptopStore(session).setState({ renaming: path })}
    >
      {(isActive || hasFinding) && <Icon name={hasFinding ? 'warning' : 'file'} />}
      <span className={styles.name}>{label}</span>
      <span className={styles.close} data-close="" title={TEXT.closeFile}>
        <Icon name="close" size={12} />
      </span>
    </button>
  );
}

/** It takes the place of the tabs while a file gets its name. */
function NameField({ path }: { readonly path: string }): ReactNode {
  const session = useSession();
  const field = useRef<HTMLInputElement>(null);
  const isEnding = useRef(false);
  useEffect(() => {
    field.current?.focus();
    field.current?.setSelectionRange(path.lastIndexOf('/') + 1, path.replace(/(?<=[^/])\.\w+$/, '').length);
  }, [path]);
  const end = async (name: string, byKey: boolean): Promise<void> => {
    if (isEnding.current) return;
    isEnding.current = true;
    if ((await rename(session, path, name)) || !byKey) {
      laptopStore(session).setState({ renaming: undefined });
      if (byKey) session.view.setState({ toWrite: true });
    } else isEnding.current = false;
  };
  return (
    <input
      ref={field}
      className={styles.field}
      aria-label={TEXT.fileName}
      defaultValue={path}
      spellCheck={false}
      autoCapitalize="off"
      onBlur={({ target }) => void end(target.value, false)}
      onKeyDown={(event) => {
        if (event.nativeEvent.isComposing || (event.key !== 'Enter' && event.key !== 'Escape')) return;
        event.preventDefault();
        event.stopPropagation();
        void end(event.key === 'Enter' ? event.currentTarget.value : path, true);
      }}
    />
  );
}
