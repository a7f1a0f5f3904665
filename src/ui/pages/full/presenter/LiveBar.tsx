import { type ReactNode, useLayoutEffect } from 'react';
import { useStore } from 'zustand';
import { MAP_LAYERS } from '../../../../model/map-layers.ts';
import { TEXT as HEALTH } from '../../../../scene/health/text.ts';
import { TEXT as DIAGRAM } from '../../../../scene/kit/diagram-text.ts';
import { runAction } from '../../../features/actions/actions.ts';
import { LABELS } from '../../../features/actions/labels.ts';
import { addItems } from '../../../features/free-play/add-items.ts';
import { suggestionsFor } from '../../../features/free-play/suggestions.ts';
import { choiceOf, itemOf } from '../../../features/selection/choice.ts';
import { CONTROL_PLANE, waysToStop } from '../../../features/selection/stopping.ts';
import { Button } from '../../../kit/Button.tsx';
import { TEXT as FREE_PLAY } from '../../../kit/free-play-text.ts';
import { Icon } from '../../../kit/icons.tsx';
import { MenuButton, type MenuItem } from '../../../kit/Menu.tsx';
import { minuteText } from '../../../kit/time.ts';
import { endDetour } from '../../../lessons/player/detour.ts';
import { detourStore } from '../../../lessons/player/detour-store.ts';
import { showsPicture } from '../../../lessons/player/stop-view.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { ClassButton } from '../../../lessons/teach/ClassButton.tsx';
import { useSession } from '../../../session/context.ts';
import { showFindings } from '../../../session/diagnosis/show-findings.ts';
import { dismissMenu } from '../../../session/dismissed-menu.ts';
import { leaveView } from '../../../session/inside.ts';
import { chainStore } from '../../../session/narration/chain.ts';
import { useNow, usePlayback, useView } from '../../../session/selectors.ts';
import type { Session } from '../../../session/session.ts';
import { HowItHappened } from '../../../stage/Diagram.tsx';
import { ForwardButton } from '../bars/ForwardButton.tsx';
import { UndoButton } from '../bars/UndoButton.tsx';
import styles from './LiveBar.module.css';
import { chooseLayer, layerNow, limitLayers } from './layers.ts';
import { playOrPause } from './moves.ts';
import { TEXT } from './text.ts';
import { isInCloseUp, leave, TOOLS, toggleTerminal } from './tools.ts';

/** The foot of a detour or a demo: what can be done to the cluster, and the way back. */
export function LiveBar(): ReactNode {
  const session = useSession();
  const place = useLesson(({ lesson, index }) => lesson && index + 1);
  const isCloseUp = useView(() => isInCloseUp(session));
  useLayoutEffect(() => limitLayers(session), [session]);
  return (
    // A menu of the bar takes the place of the one beside the selection.
    <nav className={styles.bar} aria-label={TEXT.tools} onClickCapture={() => dismissMenu(session)}>
      {place !== undefined && <b>{TEXT.labels.whatIf}</b>}
      <Clock />
      <div className={styles.choices}>
        <Menu label={TEXT.labels.break} items={breakItems} />
        <Menu label={FREE_PLAY.add.title} items={addItems} />
        <Menu label={DIAGRAM.showLayers} items={layerItems} />
        <Button
          icon="terminal"
          label={TEXT.withKey(TEXT.labels.terminal, 'T')}
          onClick={() => toggleTerminal(session)}
        />
        <Menu label={TEXT.moreTools} items={toolItems} />
        {place === undefined && <ClassButton />}
      </div>
      {isCloseUp ? (
        <Button look="plain" onClick={() => leaveView(session)}>
          {TEXT.withKey(TEXT.labels.previous, 'Esc')}
        </Button>
      ) : (
        <Button look="plain" onClick={() => (place === undefined ? leave(session) : endDetour(session))}>
          {place === undefined ? TEXT.withKey(TEXT.labels.leave, 'Esc') : TEXT.returnTo(place)}
        </Button>
      )}
    </nav>
  );
}

function Menu({ label, items }: { readonly label: string; items(session: Session): readonly MenuItem[] }): ReactNode {
  const session = useSession();
  return (
    <MenuButton label={label} className={styles.menu} up items={() => items(session)}>
      {label}
      <Icon name="chevronUp" size={12} />
    </MenuButton>
  );
}

/** The cluster's time since the stop was left, and the step of the story. */
function Clock(): ReactNode {
  const session = useSession();
  const now = useNow(500);
  const isDetour = useLesson(({ isHeld }) => isHeld);
  const since = useStore(detourStore(session), ({ detour }) => detour?.start.at) ?? (isDetour ? now : 0);
  const isPlaying = usePlayback(({ playing }) => playing);
  const { told, story } = useStore(session.story);
  const hasChain = useStore(chainStore(session), ({ isOffered }) => isOffered);
  return (
    <>
      <Button
        look="plain"
        icon={isPlaying ? 'pause' : 'play'}
        title={LABELS['play-pause']}
        onClick={() => playOrPause(session)}
      >
        <time>{minuteText(Math.max(0, now - since))}</time>
        {!isPlaying && <span className="visually-hidden">{TEXT.paused}</span>}
      </Button>
      <ForwardButton />
      <UndoButton />
      {hasChain ? (
        <HowItHappened />
      ) : (
        <span className={styles.step}>
          {told && told.beat >= 0 && story?.isWhole && `${told.beat + 1} / ${story.beats.length}`}
        </span>
      )}
    </>
  );
}

const breakItems = (session: Session): MenuItem[] => [
  ...CONTROL_PLANE.flatMap((component) => waysToStop(session.mirror, component)).map((offer) =>
    itemOf(choiceOf(session, offer)),
  ),
  { id: 'cut', label: LABELS['draw-cut'], keyHint: 'X', run: () => runAction(session, 'draw-cut') },
  { id: 'other', label: LABELS['break-more'], keyHint: 'K', run: () => runAction(session, 'break') },
  { id: 'findings', label: HEALTH.problems, run: () => showFindings(session) },
];

const layerItems = (session: Session): MenuItem[] =>
  MAP_LAYERS.map((id) => ({
    id,
    label: DIAGRAM.layers[id],
    checked: id === layerNow(session) && !showsPicture(session),
    keyHint: id === 'rules' ? 'R' : undefined,
    run: () => chooseLayer(session, id),
  }));

/** These have a place of their own in the bar. */
const IN_BAR = ['whatIf', 'terminal', 'break', 'leave'];

function toolItems(session: Session): MenuItem[] {
  const keep = (): void => void import('./keep-detour.ts').then(({ keepDetour }) => keepDetour(session));
  return [
    ...(detourStore(session).getState().detour ? [{ id: 'keep', label: TEXT.keep.label, run: keep }] : []),
    { id: 'search', label: LABELS.search, keyHint: '/', run: () => runAction(session, 'search') },
    ...TOOLS.filter(({ id }) => !IN_BAR.includes(id)).map(({ id, key, run }) => ({
      id,
      label: TEXT.labels[id],
      keyHint: key,
      run: () => run(session),
    })),
    ...suggestionsFor(session).map((choice) => ({ ...itemOf(choice), group: FREE_PLAY.suggestions })),
  ];
}
