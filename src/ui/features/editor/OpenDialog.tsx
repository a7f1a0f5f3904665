import { type ReactNode, useEffect, useRef, useState } from 'react';
import { ARCHIVE_NAME } from '../../../own-app/shared/repository-files.ts';
import { Button } from '../../kit/Button.tsx';
import { Dialog } from '../../kit/Dialog.tsx';
import { chooseFiles } from '../../kit/files.ts';
import { Icon } from '../../kit/icons.tsx';
import { useSession } from '../../session/context.ts';
import { draftsStore, type FileTab } from '../../session/drafts.ts';
import type { Session } from '../../session/session.ts';
import { openFiles } from './files.ts';
import { Gallery } from './Gallery.tsx';
import { openAsTab, openPath, pathsOnLaptop } from './laptop-files.ts';
import styles from './OpenDialog.module.css';
import { releasedDrafts } from './released-drafts.ts';
import { TEXT } from './text.ts';

/** A cloned repository may have thousands. The search finds the others. */
const MOST_LISTED = 60;

interface Found {
  readonly paths: readonly string[];
  readonly drafts: readonly FileTab[];
}

/** Offers the laptop's files, the drafts that are not open, the examples, and the files of the real computer. */
export default function OpenDialog({ onClose }: { onClose(): void }): ReactNode {
  const session = useSession();
  const [found, setFound] = useState<Found>({ paths: [], drafts: [] });
  const [search, setSearch] = useState('');
  const body = useRef<HTMLDivElement>(null);
  useEffect(() => void find(session).then(setFound), [session]);
  useEffect(() => body.current?.querySelector('input')?.focus(), []);
  const matches = (...texts: readonly string[]): boolean =>
    texts.some((text) => text.toLowerCase().includes(search.trim().toLowerCase()));
  const open = (opening: Promise<unknown>): void => {
    onClose();
    void opening.then(() => session.view.setState({ toWrite: true }));
  };
  const choose = (how: Parameters<typeof chooseFiles>[0]): void =>
    chooseFiles(how, (files) => {
      onClose();
      void openFiles(session, files);
    });
  const paths = found.paths.filter((path) => matches(path));
  const drafts = found.drafts.filter(({ path, text }) => matches(path, text));
  return (
    <Dialog title={TEXT.openTitle} closeLabel={TEXT.dismiss} className={styles.dialog} onClose={onClose}>
      <div ref={body} className={styles.body}>
        <div className={styles.top}>
          <input
            type="search"
            aria-label={TEXT.search}
            placeholder={TEXT.search}
            value={search}
            onChange={({ target }) => setSearch(target.value)}
            onKeyDown={(event) => {
              if (event.key !== 'Enter' || event.nativeEvent.isComposing) return;
              event.preventDefault();
              body.current?.querySelector<HTMLElement>(':scope section button')?.click();
            }}
          />
          <Button onClick={() => choose({ multiple: true })}>{TEXT.open}</Button>
          <Button onClick={() => choose({ webkitdirectory: true })}>{TEXT.openFolder}</Button>
        </div>
        <Group title={TEXT.onLaptop}>
          {paths.slice(0, MOST_LISTED).map((path) => (
            <FileButton key={path} path={path} onClick={() => open(openPath(session, path))} />
          ))}
        </Group>
        {paths.length > MOST_LISTED && <p className={styles.more}>{TEXT.moreFiles(paths.length - MOST_LISTED)}</p>}
        <Group title={TEXT.drafts}>
          {drafts.map((draft) => (
            <FileButton
              key={draft.text}
              path={draft.path}
              hint={titleOf(draft.text)}
              onClick={() => open(reopen(session, draft))}
            />
          ))}
        </Group>
        <Gallery matches={matches} onOpen={(example) => open(openAsTab(session, example))} />
        <p className={styles.none}>{TEXT.noMatch}</p>
      </div>
    </Dialog>
  );
}

function Group({ title, children }: { readonly title: string; readonly children: readonly ReactNode[] }): ReactNode {
  if (children.length === 0) return null;
  return (
    <section aria-label={title}>
      <h3>{title}</h3>
      <ul className={styles.files}>{children}</ul>
    </section>
  );
}

function FileButton({
  path,
  hint,
  onClick,
}: {
  readonly path: string;
  readonly hint?: string;
  onClick(): void;
}): ReactNode {
  return (
    <li>
      <button type="button" title={path} onClick={onClick}>
        <Icon name="file" />
        <span>{path}</span> {hint !== undefined && <small>{hint}</small>}
      </button>
    </li>
  );
}

/** A closed text counts as a draft unless a tab or its file has it. */
async function find(session: Session): Promise<Found> {
  const { tabs, closed } = draftsStore(session).getState();
  const paths = await pathsOnLaptop(session);
  const asked = closed.map(({ path }) => path);
  const files = (paths.length > 0 && (await session.source.query({ ask: 'editedFiles', paths: asked }))) || [];
  const all = [...closed.filter(({ text }, i) => text !== files[i]?.text), ...releasedDrafts()];
  const drafts = all.filter(({ text }, i) => ![...tabs, ...all.slice(0, i)].some((other) => other.text === text));
  return { paths: paths.filter((path) => !ARCHIVE_NAME.test(path)), drafts };
}

async function reopen(session: Session, { path, text }: FileTab): Promise<void> {
  await openAsTab(session, { path, text });
  draftsStore(session).setState(({ closed }) => ({ closed: closed.filter((one) => one.text !== text) }));
}

/** The kind and the name of the first object, or else the first words. */
function titleOf(text: string): string {
  const [kind, name] = [/\bkind: *["']?(\w+)/, /\bname: *["']?([\w.-]+)/].map((field) => field.exec(text)?.[1]);
  return kind && name ? `${kind} ${name}` : text.trim().slice(0, 40);
}
