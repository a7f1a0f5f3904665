import { type ReactNode, useEffect } from 'react';
import { useStore } from 'zustand';
import { Button } from '../../kit/Button.tsx';
import { useSession } from '../../session/context.ts';
import { useView } from '../../session/selectors.ts';
import { useAnswer } from '../../session/use-answer.ts';
import { openView } from '../../session/view.ts';
import styles from './Editor.module.css';
import { editorStore } from './editor-store.ts';
import { outlineStore } from './outline.ts';
import { TEXT } from './text.ts';

interface Preview {
  readonly isOn: boolean;
  /** Why objects would be refused. */
  readonly refusals: readonly string[];
  toggle(): void;
}

/** While it is on, the Apps view also shows the objects of the text. Applying the text ends that. */
export function usePreview(): Preview {
  const session = useSession();
  const store = editorStore(session);
  const isApps = useView((state) => state.address === 'apps');
  const isOn = useStore(store, (state) => state.isPreviewing === true) && isApps;
  const text = useStore(outlineStore(session), (state) => state.outline?.text);
  const results = useAnswer(isOn && text !== undefined ? { ask: 'preview', text } : null);
  useEffect(() => {
    if (!results) return;
    const changed = results.filter(({ verb }) => verb === 'created' || verb === 'configured');
    session.view.setState({ preview: changed.flatMap(({ object }) => object ?? []) });
  }, [session, results]);
  useEffect(() => (isOn ? () => session.view.setState({ preview: undefined }) : undefined), [session, isOn]);
  const refusals = results?.flatMap(({ verb, status }) => (verb === 'failed' ? (status?.message ?? '') : [])) ?? [];
  const toggle = (): void => {
    store.setState({ isPreviewing: !isOn });
    if (!isOn) openView(session, 'apps');
  };
  return { isOn, refusals, toggle };
}

export const PreviewButton = ({ isOn, toggle }: Preview): ReactNode => (
  <Button aria-pressed={isOn} onClick={toggle}>
    {isOn ? TEXT.endPreview : TEXT.preview}
  </Button>
);

export const PreviewNote = ({ refusals }: Preview): ReactNode =>
  refusals.length > 0 && (
    <p role="status" className={styles.note} data-tone="bad">
      {TEXT.notPreviewed(refusals.length, refusals[0] ?? '')}
    </p>
  );
