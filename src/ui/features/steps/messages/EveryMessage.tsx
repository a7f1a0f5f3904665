import { type ReactNode, useMemo, useState } from 'react';
import type { ObjectRef, Trace } from '../../../../model/cluster.ts';
import { splitKey } from '../../../../model/objects/keys.ts';
import type { Selection } from '../../../../model/state/selection.ts';
import { componentName } from '../../../../scene/kit/components.ts';
import { beatText } from '../../../../words/first-words.ts';
import { Button } from '../../../kit/Button.tsx';
import { copyText, saveFile } from '../../../kit/files.ts';
import { MenuButton, type MenuItem } from '../../../kit/Menu.tsx';
import { ToolHeader } from '../../../kit/ToolHeader.tsx';
import { useSession } from '../../../session/context.ts';
import { say as notify } from '../../../session/said.ts';
import { useMirror, useView } from '../../../session/selectors.ts';
import type { Session } from '../../../session/session.ts';
import { useAnswer } from '../../../session/use-answer.ts';
import { useSlowMirror } from '../../../session/use-slow.ts';
import { useSteps } from '../main/use-steps.ts';
import { chainOf, type Line, lineOf, linesOfTrace } from './lines.ts';
import { mermaidOf, toMermaid } from './mermaid.ts';
import { toOtlp } from './otlp.ts';
import { type Filter, filtered, lanesOf, withHeadings } from './rows.ts';
import styles from './Sequence.module.css';
import { Sequence } from './Sequence.tsx';
import { lengthText, rowsOf, sharesOf } from './spans.ts';
import { TEXT } from './text.ts';

type Target = ObjectRef | number;

/** In pixels: the header has room for the controls beside the switch between the sides. */
const HEADER_WIDTH = 500;

/** The last story as a sequence diagram, or the trace of an object or a message. Without either it has all messages. */
export default function EveryMessage(): ReactNode {
  const session = useSession();
  const traced = useView((view) => view.traced);
  const selected = JSON.parse(useView(({ selection }) => JSON.stringify(targetOf(selection)))) as Target | null;
  const isSettled = useMirror('settled', ({ settled }) => settled);
  const trace = useAnswer(traced === null ? null : { ask: 'trace', target: traced }, isSettled);
  const all = useSlowMirror('record', ({ record }) => record.messages);
  const { moments, beats } = useSteps();
  const [isWhole, setWhole] = useState(false);
  const [filter, setFilter] = useState<Filter>({ text: '' });
  const isChain = !isWhole && beats.some(({ messages }) => messages.length > 0);
  const lines = useMemo((): readonly Line[] => {
    if (traced !== null) return trace ? linesOfTrace(trace, !isWhole) : [];
    return (isChain ? chainOf(beats, all) : all).map(lineOf);
  }, [traced, trace, isWhole, isChain, beats, all]);
  const lanes = useMemo(() => lanesOf(lines), [lines]);
  const lane = lanes.find((one) => one === filter.lane);
  const shown = useMemo(() => filtered(lines, { text: filter.text, lane }), [lines, filter.text, lane]);
  const hasHeadings = traced === null && shown.length === lines.length && lines.length > 0;
  const rows = useMemo(() => withHeadings(shown, hasHeadings ? moments : []), [shown, hasHeadings, moments]);
  const title = beats[0] ? beatText(beats[0].fact).lead : '';
  const diagram = (): string => (trace ? toMermaid(trace, !isWhole) : mermaidOf(title, shown, 0));
  const none = traced === null ? TEXT.none : trace === undefined ? TEXT.wait : TEXT.tooOld;
  return (
    <div className={styles.panel}>
      <ToolHeader needs={HEADER_WIDTH}>
        <div className={styles.controls}>
          <input
            type="search"
            aria-label={TEXT.find}
            placeholder={TEXT.find}
            title={TEXT.findHint}
            value={filter.text}
            onChange={(event) => setFilter({ lane, text: event.target.value })}
          />
          {(traced !== null || isChain || isWhole) && (
            <label>
              <input type="checkbox" checked={isWhole} onChange={(event) => setWhole(event.target.checked)} />
              {TEXT.everything}
            </label>
          )}
          {lines.length > 0 && (
            <MenuButton
              label={TEXT.exports}
              align="end"
              className={styles.exports}
              items={() => exportItems(session, traced ?? (shown.at(-1) ?? (lines.at(-1) as Line)).messageId, diagram)}
            >
              {TEXT.exports}
            </MenuButton>
          )}
        </div>
      </ToolHeader>
      <Traced traced={traced} selected={selected} trace={trace} />
      {lines.length === 0 ? (
        <p className={styles.none}>{none}</p>
      ) : (
        <Sequence
          key={`${JSON.stringify(traced)} ${isChain} ${beats[0]?.from}`}
          rows={rows}
          lanes={lanes}
          lane={lane}
          isLog={traced === null && !isChain}
          onLane={(next) => setFilter({ ...filter, lane: next })}
        />
      )}
    </div>
  );
}

interface TracedProps {
  readonly traced: Target | null;
  readonly selected: Target | null;
  readonly trace: Trace | null | undefined;
}

/** What is traced, and who spent how long on it. */
function Traced({ traced, selected, trace }: TracedProps): ReactNode {
  const session = useSession();
  const shares = useMemo(() => sharesOf(rowsOf(trace?.spans ?? [], true)), [trace]);
  // Choosing a message in the diagram must not move it.
  const isOther =
    selected !== null && (traced === null ? typeof selected !== 'number' : idOf(selected) !== idOf(traced));
  if (traced === null && !isOther) return null;
  return (
    <div className={styles.traced}>
      {traced !== null && (
        <p>
          {TEXT.of} <b>{nameOf(traced)}</b>
          {shares.slice(0, 4).map(({ component, waits, ms }) => (
            <span key={`${component} ${waits}`}>
              {waits ? TEXT.waits(componentName(component)) : componentName(component)} {lengthText(ms)}
            </span>
          ))}
        </p>
      )}
      {isOther && (
        <Button small look="plain" onClick={() => session.view.setState({ traced: selected })}>
          {TEXT.selection}
        </Button>
      )}
      {traced !== null && (
        <Button
          small
          look="plain"
          icon="close"
          label={TEXT.endTrace}
          onClick={() => session.view.setState({ traced: null })}
        />
      )}
    </div>
  );
}

/** A trace has all that followed from the beginning of its chain, so a story's last message stands for the story. */
function exportItems(session: Session, target: Target, diagram: () => string): MenuItem[] {
  const name = `trace-${nameOf(target)}`.toLowerCase().replace(/[^a-z0-9]+/g, '-');
  const copyMermaid = (): void => {
    const text = diagram();
    // Where the page has no clipboard, as on a plain http server, it is saved instead.
    copyText(text).then(
      () => notify(session, TEXT.mermaidCopied),
      () => saveFile(`${name}.mmd`, new Blob([text])),
    );
  };
  const saveOtlp = async (): Promise<void> => {
    const trace = await session.source.query({ ask: 'trace', target });
    if (trace) saveFile(`${name}.json`, JSON.stringify(toOtlp(trace)));
    else notify(session, TEXT.tooOld);
  };
  return [
    { id: 'mermaid', label: TEXT.mermaid, run: copyMermaid },
    { id: 'otlp', label: TEXT.exportAs, run: () => void saveOtlp() },
  ];
}

function targetOf(selection: Selection | null): Target | null {
  if (selection?.type === 'message') return selection.id;
  if (selection?.type !== 'object') return null;
  const { kind, namespace, name } = splitKey(selection.key);
  return { kind, namespace, name };
}

const idOf = (target: Target): string =>
  typeof target === 'number' ? String(target) : `${target.kind}/${target.namespace ?? ''}/${target.name}`;

const nameOf = (target: Target): string =>
  typeof target === 'number' ? TEXT.message(target) : `${target.kind} ${target.name}`;
