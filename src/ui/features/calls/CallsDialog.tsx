import { type ReactNode, useDeferredValue, useMemo, useState } from 'react';
import { FONT_FACES } from '../../../export/fonts.ts';
import { pngOf, svgOf } from '../../../export/index.ts';
import { annotating } from '../../../model/annotating.ts';
import { README_WIDTH } from '../../../model/sizes.ts';
import { diagramView, plainDiagramView } from '../../../scene/diagram/index.ts';
import { Button } from '../../kit/Button.tsx';
import { Dialog } from '../../kit/Dialog.tsx';
import parts from '../../kit/Form.module.css';
import { attempt } from '../../session/cluster.ts';
import { useSession } from '../../session/context.ts';
import { shownTheme, svgBlob } from '../export/preview.ts';
import { Select } from '../export/Select.tsx';
import { TEXT as EXPORT } from '../export/text.ts';
import { useSaving } from '../export/use-saving.ts';
import { CallList } from './CallList.tsx';
import styles from './Calls.module.css';
import { DiagramPreview } from './DiagramPreview.tsx';
import { TEXT } from './text.ts';
import { useEdits } from './use-edits.ts';

const WIDTHS = { readme: README_WIDTH, slide: 1280 } as const;
const FILE_NAME = 'orrery diagram';

/** The diagram for a README beside the calls that it draws. It follows each edit, and the cluster does when the dialog closes. */
export default function CallsDialog(): ReactNode {
  const session = useSession();
  const { edits, state, annotate, undo } = useEdits(session.mirror);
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
  const close = (): void => {
    for (const [key, annotations] of Object.entries(edits)) void attempt(session, annotating(key, annotations));
    session.view.setState({ dialog: null });
  };
  return (
    <Dialog title={TEXT.diagram} closeLabel={EXPORT.close} className={styles.dialog} onClose={close}>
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
      <CallList state={state} selected={selected} onSelect={setSelected} onAnnotate={annotate} />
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
        <Button aria-disabled={Object.keys(edits).length === 0} onClick={undo}>
          {TEXT.undo}
        </Button>
        <Button onClick={close}>{TEXT.done}</Button>
      </div>
    </Dialog>
  );
}
