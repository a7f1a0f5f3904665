import { type ReactNode, useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import english from '../../../languages/en/ideas/suggestions.json';
import { ADD_ON } from '../../../model/apps/app-roles.ts';
import { isSystemKey, splitKey } from '../../../model/keys.ts';
import { isIdea } from '../../../model/view-addresses.ts';
import { GLYPHS } from '../../../scene/kit/sheet/glyphs.ts';
import { catalogue } from '../../../words/catalogue.ts';
import { useSession } from '../../session/context.ts';
import { useFaults, useHasOwnApp, useIsReady, useKeysOfKind, useMirror, useView } from '../../session/selectors.ts';
import { hasFewControls, showAllControls } from './few-controls.ts';
import { openPicture } from './open.ts';
import styles from './pictures.module.css';
import { LEVELS, needsPower, SHOP, SHOP_OBJECTS, SUGGESTED } from './suggested.ts';

const TEXT = catalogue('ideas/suggestions', english);

interface SuggestionsProps {
  readonly isTelling?: boolean;
  /** They stand above a panel that has taken the guide's place. */
  readonly isBrief?: boolean;
}

/** A few things to try. One click does it to the reader's shop, and opens the large picture that shows it. */
export default function Suggestions({ isTelling, isBrief }: SuggestionsProps): ReactNode {
  const session = useSession();
  const isReady = useIsReady();
  const address = useView((state) => state.address);
  const isPreparing = useView(({ choices }) => choices.preparing !== undefined);
  const hasCut = useFaults().some(({ fault }) => fault.kind === 'node-power-off');
  const hasOwnApp = useHasOwnApp();
  const hasShop = useMirror('frame', () => session.mirror.object(SHOP_OBJECTS[0]) !== undefined);
  useNewAppInSight(!isPreparing && address.endsWith(SHOP_OBJECTS[0]));
  const [hasSeenPicture, setHasSeenPicture] = useState(false);
  if (isIdea(address) && !hasSeenPicture) setHasSeenPicture(true);
  // The switch stays beside "Every detail", because it is the way back.
  const hasLevels = isIdea(address) || (address === LEVELS.all.view && (hasSeenPicture || hasShop));
  // The steps of a story need the room.
  if (isTelling && !isIdea(address) && (hasOwnApp || !hasLevels)) return null;
  if (isBrief && (!hasShop || hasOwnApp)) return null;
  if (hasOwnApp) return <OwnAppQuestions />;
  return (
    <section className={styles.suggestions} aria-label={TEXT.title} data-brief={isBrief}>
      <h3>{TEXT.title}</h3>
      {SUGGESTED.map((one) => (
        <button
          key={one.idea}
          type="button"
          aria-current={address === `idea/${one.idea}/${SHOP_OBJECTS[0]}` || undefined}
          disabled={!isReady || isPreparing}
          onClick={() => void import('./perform.ts').then(({ trySuggestion }) => trySuggestion(session, one))}
        >
          <svg viewBox="0 0 24 24" aria-hidden="true">
            <path d={GLYPHS[one.glyph]} />
          </svg>
          <b>{TEXT.acts[one.idea]}</b>{' '}
          <span>{hasCut && needsPower(one.idea) ? TEXT.plugsIn : !isBrief && TEXT.questions[one.idea]}</span>
        </button>
      ))}
      {hasLevels && <Levels />}
      {hasShop && !isBrief && (
        <p>
          <button
            type="button"
            className={styles.afresh}
            onClick={() =>
              void import('./perform.ts').then(({ trySuggestion }) => trySuggestion(session, SHOP, { workers: 3 }))
            }
          >
            {TEXT.afresh}
          </button>
        </p>
      )}
    </section>
  );
}

/** A suggestion's picture has only the shop. When a newcomer starts something else, the nodes show where it runs. */
function useNewAppInSight(showsOnlyShop: boolean): void {
  const session = useSession();
  const others = useKeysOfKind('Pod').filter((key) => /^Pod\/default\/(?!shop-)/.test(key)).length;
  const before = useRef(others);
  useEffect(() => {
    if (showsOnlyShop && others > before.current && hasFewControls.getState())
      openPicture(session, LEVELS.shop.view, LEVELS.shop.parts, true);
    before.current = others;
  }, [session, showsOnlyShop, others]);
}

/** For an app that the reader has brought, which no suggestion should replace. */
function OwnAppQuestions(): ReactNode {
  const session = useSession();
  const address = useView((state) => state.address);
  const [first = ''] = ['Deployment', 'StatefulSet'].flatMap((kind) =>
    session.mirror.keysOfKind(kind).filter((key) => !isSystemKey(key) && !ADD_ON.test(splitKey(key).namespace)),
  );
  const namespace = `Namespace/${splitKey(first).namespace || 'default'}`;
  const questions = [
    ['apps', GLYPHS.layers, 'apps'],
    ['drill', GLYPHS.unplug],
    ['reach', GLYPHS.shield, `idea/reach/${namespace}`],
    ['access', GLYPHS.keyRound, `idea/access/${namespace}`],
    ['edit-calls', GLYPHS.download],
  ] as const;
  return (
    <section className={styles.suggestions} aria-label={TEXT.own.title}>
      <h3>{TEXT.own.title}</h3>
      {questions.map(([name, glyph, view]) => (
        <button
          key={name}
          type="button"
          aria-current={address === view || undefined}
          onClick={() => (view === undefined ? session.view.setState({ dialog: name }) : openPicture(session, view))}
        >
          <svg viewBox="0 0 24 24" aria-hidden="true">
            <path d={glyph} />
          </svg>
          <b>{TEXT.own.questions[name]}</b> {TEXT.own.answers[name]}
        </button>
      ))}
    </section>
  );
}

/** Detail comes on request, and the cluster stays as it is. */
function Levels(): ReactNode {
  const session = useSession();
  const address = useView((state) => state.address);
  const shown = useView(({ choices }) => choices.parts);
  const areFew = useStore(hasFewControls);
  return (
    <fieldset className={styles.levels}>
      <legend>{TEXT.levels.title}</legend>
      {Object.entries(LEVELS).map(([name, { view, parts }]) => (
        <button
          key={name}
          type="button"
          aria-pressed={view === address && (parts === undefined || parts === shown)}
          onClick={() => openPicture(session, view, parts, true)}
        >
          {TEXT.levels[name as keyof typeof LEVELS]}
        </button>
      ))}
      {areFew && (
        <button type="button" className={styles.allControls} onClick={showAllControls}>
          {TEXT.allControls}
        </button>
      )}
    </fieldset>
  );
}
