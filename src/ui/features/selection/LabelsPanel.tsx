import { type ReactNode, useCallback, useRef } from 'react';
import { useStore } from 'zustand';
import type { Pod, Service } from '../../../model/api/generated/types.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import type { Selection } from '../../../model/state/selection.ts';
import { allowsAll, secretsIn } from '../../../scene/kit/staging.ts';
import { Icon } from '../../kit/icons.tsx';
import { useGivesFocusBack } from '../../kit/use-gives-focus-back.ts';
import { useMedia } from '../../kit/use-media.ts';
import { useSession } from '../../session/context.ts';
import { diagnosisStore } from '../../session/diagnosis/store.ts';
import { useObject, useView } from '../../session/selectors.ts';
import type { Session } from '../../session/session.ts';
import { connected } from '../actions/action.ts';
import { LabelEditor } from './LabelEditor.tsx';
import { type Match, podsFor, selectorsFor } from './label-matches.ts';
import styles from './labels.module.css';
import { TEXT } from './labels-text.ts';
import { useChoices } from './use-choices.ts';

interface LabelsPanelProps {
  readonly selection: Selection;
  /** The API server has accepted an edit. */
  onDone?(): void;
}

/** A selected pod's labels or a Service's selector, and what they match. In an exercise, the reader has to find that out. */
export function LabelsPanel({ selection, onDone }: LabelsPanelProps): ReactNode {
  const key = selection.type === 'object' ? selection.key : '';
  const object = useObject(key) as Pod | Service | undefined;
  const isSecret = useStore(diagnosisStore(useSession()), (state) => state.isSecret);
  const isSilent = useView((view) => secretsIn(view).answer === true);
  if (object === undefined || isSecret || isSilent) return null;
  const hasSelector = object.kind === 'Service' && (object as Service).spec.type !== 'ExternalName';
  return (object.kind === 'Pod' || hasSelector) && <Panel key={key} id={key} object={object} onDone={onDone} />;
}

const MOST_LISTED = 4;

interface PanelProps extends Pick<LabelsPanelProps, 'onDone'> {
  readonly id: string;
  readonly object: Pod | Service;
}

function Panel({ id, object, onDone }: PanelProps): ReactNode {
  const session = useSession();
  const element = useRef<HTMLFieldSetElement>(null);
  useGivesFocusBack(element);
  const mayTouch = useView((view) => view.ledBy === 'wall' || view.ledBy === 'detour' || allowsAll(view));
  const all = useChoices(useCallback((own: Session) => matchesOf(own, id), [id]));
  // On a phone or on the wall, it would hide half of the picture together with the menu, so it opens in the menu's place.
  const isPresenting = useView(({ presenting }) => presenting);
  const isFolded = useMedia('(max-width: 519px)') || isPresenting;
  const isService = object.kind === 'Service';
  // What misses is the news, so it is never left out for what matches.
  const misses = all.filter(({ isMatch }) => !isMatch).slice(0, MOST_LISTED - 1);
  const listed = [...all.filter(({ isMatch }) => isMatch).slice(0, MOST_LISTED - misses.length), ...misses];
  const none = isService ? TEXT[(object as Service).spec.selector ? 'noPods' : 'noSelector'] : TEXT.unselected;
  const title = isService ? TEXT.selector : TEXT.labels;
  return (
    <fieldset ref={element} className={styles.panel} aria-label={title} data-folded={isFolded || undefined}>
      <details open={!isFolded}>
        <summary hidden={!isFolded}>{title}</summary>
        <LabelEditor object={object} title={title} canEdit={mayTouch && connected(session)} onDone={onDone} />
        <ul className={styles.matches}>
          {listed.map((match) => (
            <MatchLine key={match.id} {...match} />
          ))}
          {all.length > listed.length && <li className={styles.remark}>{TEXT.more(all.length - listed.length)}</li>}
          {all.length === 0 && <li className={styles.remark}>{none}</li>}
        </ul>
      </details>
    </fieldset>
  );
}

function matchesOf({ mirror }: Session, key: string): Match[] {
  const object = mirror.object(key);
  if (object === undefined) return [];
  return splitKey(key).kind === 'Pod' ? selectorsFor(mirror, object as Pod) : podsFor(mirror, object as Service);
}

function MatchLine({ kind, name, after, isMatch, terms }: Match): ReactNode {
  return (
    <li className={styles.match} data-matches={isMatch}>
      <Icon name={isMatch ? 'check' : 'cross'} />
      <span className={styles.terms}>
        <span>
          {kind} <b>{name}</b>
          {after && ` ${after}`}
          <span className="visually-hidden"> {isMatch ? TEXT.matches : TEXT.misses} </span>
        </span>
        {terms.map(({ words, isMet }) => (
          <code key={words} data-met={isMet}>
            {words}{' '}
          </code>
        ))}
      </span>
    </li>
  );
}
