import { useMemo, useState } from 'react';
import type { ObjectRef, Trace as TraceData } from '../../../model/cluster.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import type { Selection } from '../../../model/state/selection.ts';
import { componentName } from '../../../scene/kit/components.ts';
import { say } from '../../../words/index.ts';
import { Button } from '../../kit/Button.tsx';
import { copyText, saveFile } from '../../kit/files.ts';
import { useSession } from '../../session/context.ts';
import { say as notify } from '../../session/said.ts';
import { useMirror, useView } from '../../session/selectors.ts';
import type { Session } from '../../session/session.ts';
import { useAnswer } from '../../session/use-answer.ts';
import { toMermaid } from './mermaid.ts';
import { toOtlp } from './otlp.ts';
import { lengthText, rowsOf, sharesOf } from './rows.ts';
import styles from './Trace.module.css';
import { TEXT } from './text.ts';
import { Waterfall } from './Waterfall.tsx';

/** Who spent how long on what: the trace of an object or a message, from its beginning on. */
export default function Trace() {
  const session = useSession();
  const traced = useView((state) => state.traced);
  const selected = useView(({ selection }) => JSON.stringify(targetOf(selection)));
  const selection = JSON.parse(selected) as Target;
  const target = traced ?? selection;
  const [asked, setAsked] = useState(0);
  const isSettled = useMirror('settled', () => session.mirror.settled);
  const trace = useAnswer(target === null ? null : { ask: 'trace', target }, `${asked} ${isSettled}`);
  const [pathOnly, setPathOnly] = useState(true);
  if (target === null) return <p className={styles.none}>{TEXT.none}</p>;
  const isOther = selection !== null && idOf(selection) !== idOf(target);
  return (
    <div className={styles.panel}>
      <div className={styles.bar}>
        <span className={styles.title}>
          {TEXT.of} <b>{nameOf(target)}</b>
        </span>
        {isOther && (
          <Button small look="plain" onClick={() => session.view.setState({ traced: selection })}>
            {TEXT.selection}
          </Button>
        )}
        <label className={styles.all}>
          <input type="checkbox" checked={!pathOnly} onChange={(event) => setPathOnly(!event.target.checked)} />
          {TEXT.everything}
        </label>
        <Button small look="plain" title={TEXT.again} onClick={() => setAsked(asked + 1)}>
          {TEXT.refresh}
        </Button>
        <Button
          small
          disabled={!trace}
          onClick={() => trace && saveFile(`trace-${fileName(target)}.json`, JSON.stringify(toOtlp(trace)))}
        >
          {TEXT.exportAs}
        </Button>
        <Button
          small
          disabled={!trace}
          onClick={() => trace && copyMermaid(session, toMermaid(trace, pathOnly), target)}
        >
          {TEXT.mermaid}
        </Button>
      </div>
      {trace === undefined ? (
        <p className={styles.none}>{TEXT.wait}</p>
      ) : trace === null ? (
        <p className={styles.none}>{TEXT.tooOld}</p>
      ) : (
        <Told trace={trace} pathOnly={pathOnly} />
      )}
    </div>
  );
}

/** Where the page has no clipboard, as on a plain http server, it is saved instead. */
function copyMermaid(session: Session, diagram: string, target: ObjectRef | number): void {
  copyText(diagram).then(
    () => notify(session, TEXT.mermaidCopied),
    () => saveFile(`trace-${fileName(target)}.mmd`, new Blob([diagram])),
  );
}

function Told({ trace, pathOnly }: { readonly trace: TraceData; readonly pathOnly: boolean }) {
  const rows = useMemo(() => rowsOf(trace.spans, pathOnly), [trace, pathOnly]);
  const shares = useMemo(() => sharesOf(rows), [rows]);
  return (
    <>
      <p className={styles.summary}>
        <span>{say(trace.fact)}</span>
        <span>
          {TEXT.spans(rows.length)}
          {trace.dropped > 0 && !pathOnly && `, ${TEXT.dropped(trace.dropped)}`}
        </span>
        {shares.slice(0, 5).map(({ component, waits, ms }) => (
          <span key={`${component} ${waits}`} className={styles.share}>
            {waits ? TEXT.waits(componentName(component)) : componentName(component)} {lengthText(ms)}
          </span>
        ))}
      </p>
      <Waterfall key={`${trace.spans[0]?.id} ${pathOnly}`} rows={rows} />
    </>
  );
}

type Target = ObjectRef | number | null;

function targetOf(selection: Selection | null): Target {
  if (selection?.type === 'message') return selection.id;
  if (selection?.type !== 'object') return null;
  const { kind, namespace, name } = splitKey(selection.key);
  return { kind, namespace, name };
}

const idOf = (target: ObjectRef | number): string =>
  typeof target === 'number' ? String(target) : `${target.kind}/${target.namespace ?? ''}/${target.name}`;
const nameOf = (target: ObjectRef | number): string =>
  typeof target === 'number' ? TEXT.message(target) : `${target.kind} ${target.name}`;
const fileName = (target: ObjectRef | number): string =>
  nameOf(target)
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-');
