import { type ReactNode, useDeferredValue, useMemo, useState } from 'react';
import { FONT_FACES } from '../../../client/export/fonts.ts';
import { pngOf, svgOf } from '../../../client/export/index.ts';
import type { CallEdits } from '../../../model/apps/edit-calls.ts';
import type { Annotations } from '../../../model/protocol/annotating.ts';
import { README_WIDTH } from '../../../model/runs/sizes.ts';
import { diagramView, plainDiagramView } from '../../../scene/graph/diagram.ts';
import { Button } from '../../kit/Button.tsx';
import parts from '../../kit/Form.module.css';
import { useSession } from '../../session/context.ts';
import { shownTheme, svgBlob } from '../export/preview.ts';
import { Select } from '../export/Select.tsx';
import { TEXT as EXPORT } from '../export/text.ts';
import { useSaving } from '../export/use-saving.ts';
import { CallList } from './CallList.tsx';
import styles from './Calls.module.css';
import { DiagramPreview } from './DiagramPreview.tsx';
import { editedState } from './edited-state.ts';
import { TEXT } from './text.ts';

const WIDTHS = { readme: README_WIDTH, slide: 1280 } as const;
const FILE_NAME = 'orrery diagram';

interface DiagramEditorProps {
  readonly edits: CallEdits;
  onAnnotate(key: string, annotations: Annotations): void;
  onUndo(): void;
  onDone(): void;
}

/** The diagram for a README beside the calls that it draws. */
export default function DiagramEditor({ edits, onAnnotate, onUndo, onDone }: DiagramEditorProps): ReactNode {
  const { mirror } = useSession();
  const state = useMemo(() => editedState(mirror, edits), [mirror, edits]);
  const [selected, setSelected] = useState<readonly string[]>([]);
  const [size, setSize] = useState<keyof typeof WIDTHS>('readme');
  const [theme, setTheme] = useState(shownTheme);
  const [hasSettings, setHasSettings] = useState(true);
  const [isFullSize, setFullSize] = useState(false);
  const drawn = useDeferredValue(state);
  const scene = useMemo(
    () => (hasSettings ? diagramView : plainDiagramView)(drawn, {}, { width: WIDTHS[size], height: 0 }),
    [drawn, hasSettings, size],
  );
  const svg = useMemo(
    () => svgOf(scene, { title: EXPORT.pictureOf('diagram'), theme, fontFaces: FONT_FACES }),
    [scene, theme],
  );
  const { saving, save } = useSaving();
  return (
    <>
      <div className={styles.picture}>
        <div className={styles.options}>
          <Select label={EXPORT.size} names={TEXT.widths} value={size} onChange={setSize} />
          <Select label={EXPORT.theme} names={EXPORT.themes} value={theme} onChange={setTheme} />
          <label className={parts.check}>
            <input type="checkbox" checked={hasSettings} onChange={({ target }) => setHasSettings(target.checked)} />
            {EXPORT.withSettings}
          </label>
          <label className={parts.check}>
            <input type="checkbox" checked={isFullSize} onChange={({ target }) => setFullSize(target.checked)} />
            {TEXT.fullSize}
          </label>
        </div>
        <DiagramPreview scene={scene} svg={svg} isFullSize={isFullSize} selected={selected} onSelect={setSelected} />
        {scene.advice && <p className={parts.note}>{scene.advice}</p>}
      </div>
      <CallList state={state} selected={selected} onSelect={setSelected} onAnnotate={onAnnotate} />
      <div className={styles.foot}>
        <Button look="primary" onClick={() => save(FILE_NAME, () => svgBlob(svg))}>
          {EXPORT.svg}
        </Button>
        <Button onClick={() => save(FILE_NAME, () => pngOf(scene, { theme }))}>{EXPORT.png}</Button>
        <Button onClick={() => save(FILE_NAME, () => new Blob([scene.mermaid ?? ''], { type: 'text/vnd.mermaid' }))}>
          {EXPORT.mermaid}
        </Button>
        <p role="status" className={saving.isError ? parts.error : parts.note}>
          {saving.message}
        </p>
        <Button aria-disabled={Object.keys(edits).length === 0} onClick={onUndo}>
          {TEXT.undo}
        </Button>
        <Button onClick={onDone}>{TEXT.done}</Button>
      </div>
    </>
  );
}
