import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { mistakeOf } from '../../../model/text/common-mistakes.ts';
import { Button } from '../../kit/Button.tsx';
import { useSession } from '../../session/context.ts';
import { draftsStore } from '../../session/drafts.ts';
import type { Session } from '../../session/session.ts';
import { Coach, CommandCoach } from '../coach/Coach.tsx';
import { isComposeText } from '../coach/compose.ts';
import { lookalikeInYaml, textOfLookalike } from '../coach/lookalikes.ts';
import { openImport } from '../import/open.ts';
import { CodeBar } from './Code.tsx';
import { DumpPane } from './DumpPane.tsx';
import styles from './Editor.module.css';
import { applyTab, editorStore } from './editor-store.ts';
import { tabAt } from './laptop-files.ts';
import { FileMenu, SaveBar, useIsSaved, useKind } from './OpenFiles.tsx';
import { outlineStore } from './outline.ts';
import { PreviewButton, PreviewNote, usePreview } from './PreviewButton.tsx';
import { ResultSummary, Waiting } from './Results.tsx';
import { TEXT } from './text.ts';

/** A missing definition or namespace, and an object that needs a server-side apply. */
const HELPED_BY_IMPORT =
  /no matches for kind "\w+" in version "\w+[\w-]*\.|^namespaces ".*" not found|annotations: Too long/;

interface BarProps {
  readonly path: string;
  goTo(line: number): void;
}

/** What can be done with the shown file, and what came of it. */
export function EditorBar({ path, goTo }: BarProps): ReactNode {
  return useKind(path) === 'yaml' ? <ManifestBar path={path} goTo={goTo} /> : <SaveBar path={path} />;
}

function ManifestBar({ path, goTo }: BarProps): ReactNode {
  const session = useSession();
  const { isLesson, isApplying, applied, outcome } = useStore(editorStore(session));
  const isCompose = useStore(outlineStore(session), ({ outline }) => isComposeText(outline?.text ?? ''));
  const isSaved = useIsSaved(path);
  const isAsApplied = useStore(draftsStore(session), ({ tabs }) =>
    tabs.some((tab) => tab.path === path && tab.path === applied?.path && tab.text === applied.text),
  );
  const preview = usePreview();
  // After an undo the text is a draft again, and its result is no longer true.
  const hasResult = outcome !== undefined && isAsApplied && (isSaved || outcome.error !== undefined);
  const onImport = (): void => importText(session, path);
  return (
    <section aria-label={TEXT.result} className={styles.foot}>
      <div className={styles.notes}>
        {isCompose ? <Coach advice="composeFile" /> : hasResult && <Advice onImport={onImport} />}
        <DumpPane onImport={onImport} />
        <PreviewNote {...preview} />
        {isApplying && <Waiting />}
      </div>
      <CodeBar>
        <Button look="primary" icon="play" title={TEXT.applyKeys} onClick={() => applyTab(session, path)}>
          {isLesson ? TEXT.playLesson : TEXT.apply}
        </Button>
        {!isLesson && <PreviewButton {...preview} />}
        {hasResult ? (
          <ResultSummary outcome={outcome} goTo={goTo} />
        ) : (
          <p className={styles.state}>{isApplying ? TEXT.applying : isSaved ? TEXT.saved : TEXT.unsaved}</p>
        )}
        <FileMenu path={path} more={isLesson ? [] : [{ id: 'options', label: TEXT.withOptions, run: onImport }]} />
      </CodeBar>
    </section>
  );
}

/** Plain words about the first refusal that has a common cause. */
function Advice({ onImport }: { onImport(): void }): ReactNode {
  const { outcome, applied } = useStore(editorStore(useSession()));
  const refusals =
    outcome?.results?.flatMap(({ verb, status }) => (verb === 'failed' ? (status?.message ?? '') : [])) ?? [];
  if (outcome?.error === undefined && refusals.length === 0) return null;
  const lookalike = lookalikeInYaml(applied?.text.split('\n') ?? []);
  return (
    <>
      {lookalike ? (
        <CommandCoach text={textOfLookalike(lookalike)} />
      ) : (
        <Coach advice={refusals.map((one) => mistakeOf(one)).find(Boolean)} />
      )}
      {outcome?.error !== undefined && outcome.error.line === undefined && (
        <p role="alert" className={styles.note} data-tone="bad">
          {outcome.error.message}
        </p>
      )}
      {refusals.some((message) => HELPED_BY_IMPORT.test(message)) && (
        <div className={styles.note}>
          <Button small onClick={onImport}>
            {TEXT.assume}
          </Button>
        </div>
      )}
    </>
  );
}

/** Offers a namespace, and to assume what the manifest expects from its cluster. */
function importText(session: Session, path: string): void {
  const name = /[\w.-]+\.(ya?ml|json)$/.exec(path)?.[0] ?? 'manifest.yaml';
  openImport(session, { name: 'app', files: { [name]: tabAt(session, path)?.text ?? '' }, named: [name] });
}
