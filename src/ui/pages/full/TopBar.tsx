import { lazy } from 'react';
import { isMap } from '../../../model/view-addresses.ts';
import { brokenText } from '../../../words/first-words.ts';
import { LANGUAGES } from '../../../words/languages.ts';
import { ActionButton } from '../../features/actions/ActionButton.tsx';
import { actionById, runAction } from '../../features/actions/actions.ts';
import { addItems } from '../../features/free-play/add-items.ts';
import { TEXT as FREE_PLAY } from '../../features/free-play/text.ts';
import { Health } from '../../features/health/Health.tsx';
import { ClassButton } from '../../features/teach/ClassButton.tsx';
import { TEXT as FAULTS } from '../../kit/active-fault-text.ts';
import { Button } from '../../kit/Button.tsx';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { Icon } from '../../kit/icons.tsx';
import { Logo } from '../../kit/Logo.tsx';
import { chooseLanguage } from '../../kit/language.ts';
import { MenuButton, type MenuItem } from '../../kit/Menu.tsx';
import { offerOf } from '../../kit/offer.ts';
import { timeLeft, wholeSeconds } from '../../kit/time-left.ts';
import { PHONE, useMedia } from '../../kit/use-media.ts';
import { attempt } from '../../session/cluster.ts';
import { useSession } from '../../session/context.ts';
import { preferences, THEMES } from '../../session/preferences.ts';
import {
  useDrawnView,
  useFaults,
  useIsOpening,
  useMirror,
  useNow,
  usePlannedFaults,
  useView,
} from '../../session/selectors.ts';
import type { Session } from '../../session/session.ts';
import { openBreak, openView } from '../../session/view.ts';
import { Breadcrumb, LayerSwitches, VIEW_TITLES } from '../../stage/Diagram.tsx';
import { TEXT } from './parts/text.ts';
import styles from './TopBar.module.css';

/** In a narrower window the breadcrumb stands on the stage, and the layers are in a menu. */
export const WITH_BREADCRUMB = '(min-width: 1200px)';

const Connected = lazy(() =>
  import('../../features/bridge/Connected.tsx').then(({ Connected }) => ({ default: Connected })),
);

const AppsHealth = lazy(() =>
  import('../../features/health/Apps.tsx').then(({ AppsHealth }) => ({ default: AppsHealth })),
);

/** Its controls keep their places whatever the cluster does. All else is in the menu behind the name. */
export function TopBar({ guide }: { readonly guide: 'shown' | 'hidden' | undefined }) {
  const session = useSession();
  const isPhone = useMedia(PHONE);
  // The recorded first frame has no apps.
  const isRunning = useMirror('place', () => session.mirror.run > 0);
  const isOpening = useIsOpening();
  return (
    <header className={styles.bar}>
      <div className={styles.home}>
        <h1 className={styles.name}>
          <MenuButton label={TEXT.product} className={styles.orrery} items={() => orreryItems(session)}>
            <Logo />
            <span className={styles.product}>{TEXT.product}</span>
            <Icon name="chevronDown" size={12} />
          </MenuButton>
        </h1>
        {!isPhone && (
          <a className={styles.word} href="learn/index.html">
            {TEXT.learn}
          </a>
        )}
        <MenuButton label={FREE_PLAY.add.title} className={styles.add} items={() => addItems(session)}>
          <Icon name="plus" size={14} />
          <span className={styles.addWord}>{FREE_PLAY.add.title}</span>
        </MenuButton>
        <ActionButton id="break" className={styles.outlined} />
      </div>
      <LayersOrWayOut />
      <div className={styles.end}>
        <Boundary isFloating>{!isPhone && offerOf('bridge') && <Connected />}</Boundary>
        {!isPhone && <ClassButton />}
        {!isOpening && (
          <>
            <Health />
            <Boundary isFloating>{isRunning && <AppsHealth />}</Boundary>
            <Faults />
          </>
        )}
        {!isPhone && (
          <>
            {guide !== undefined && (
              <ActionButton id="toggle-guide" look="word" aria-pressed={guide === 'shown'}>
                {TEXT.guide}
              </ActionButton>
            )}
            <ActionButton id="search" look="word" icon="search" iconOnly />
            <MenuButton label={TEXT.share} className={styles.word} align="end" items={() => itemsOf(session, SHARING)}>
              {TEXT.share}
            </MenuButton>
            <ActionButton id="present" look="word" />
          </>
        )}
      </div>
    </header>
  );
}

/** The map has its layers here, and a close-up the way back to it. */
function LayersOrWayOut() {
  const session = useSession();
  const isWide = useMedia(WITH_BREADCRUMB);
  const showsMap = isMap(useDrawnView());
  const isFleetInstead = useView(({ address }) => isMap(address)) && !showsMap;
  if (showsMap) return <LayerSwitches isMenu={!isWide} />;
  if (!isFleetInstead) return isWide && <Breadcrumb isInBar />;
  return (
    <Button className={styles.outlined} onClick={() => openView(session, 'map')}>
      {VIEW_TITLES.map}
    </Button>
  );
}

function Faults() {
  const session = useSession();
  const faults = useFaults();
  const planned = usePlannedFaults();
  const now = useNow(1000);
  if (faults.length + planned.length === 0) return null;
  const label = TEXT.activeFaults(faults.length, planned.length);
  return (
    <MenuButton
      label={label}
      className={styles.word}
      align="end"
      items={() => [
        ...faults.map((fault) => ({
          id: fault.id,
          label: FAULTS.healOf(brokenText(fault)),
          hint: timeLeft(fault, now),
          run: () => void attempt(session, { act: 'heal', id: fault.id }),
        })),
        ...planned.map((fault) => ({
          id: fault.id,
          label: `${FAULTS.callOff}: ${brokenText(fault)}`,
          hint: FAULTS.inTime(wholeSeconds(fault.since - now)),
          run: () => void attempt(session, { act: 'heal', id: fault.id }),
        })),
        { id: 'heal-all', label: TEXT.healAll, run: () => runAction(session, 'heal-all') },
        { id: 'all', label: TEXT.allFaults, run: () => openBreak(session, null) },
      ]}
    >
      <Icon name="bolt" size={14} />
      {faults.length || planned.length}
    </MenuButton>
  );
}

const SHARING = ['copy-link', 'download-yaml', 'copy-embed', 'export', 'save-run', 'class'];

/** On a phone, also what else stands in the bar. */
const menuOf = (isPhone: boolean): readonly (readonly [group: string, acts: readonly string[]])[] => [
  [TEXT.menu.cluster, ['new-cluster', 'large-cluster', 'import', 'objects', 'switch-view', 'drill', 'bridge']],
  [TEXT.menu.run, [...(isPhone ? SHARING : []), 'open-run', 'history']],
  [TEXT.menu.lessons, [...(isPhone ? ['learn'] : []), 'tour', 'teach', 'make-lesson', 'open-lesson', 'figures']],
  [TEXT.menu.page, [...(isPhone ? ['present'] : []), 'toggle-periodic', 'keys', 'manual', 'report']],
];

const itemsOf = (session: Session, ids: readonly string[], group?: string): MenuItem[] =>
  ids.map(actionById).map(({ id, label, keys, enabled, run }) => ({
    id,
    group,
    label,
    keyHint: keys?.[0],
    disabled: !enabled(session, null),
    run: () => run(session, null),
  }));

function orreryItems(session: Session): readonly MenuItem[] {
  const { theme } = preferences.getState();
  const acts = menuOf(matchMedia(PHONE).matches).flatMap(([group, ids]) => itemsOf(session, ids, group));
  const themes = THEMES.map((option) => ({
    id: option,
    group: TEXT.theme,
    label: TEXT.themes[option],
    checked: option === theme,
    run: () => preferences.setState({ theme: option }),
  }));
  const languages = Object.entries(LANGUAGES).map(([code, label]) => ({
    id: code,
    group: TEXT.language,
    label,
    hint: code === 'en' ? undefined : TEXT.machineTranslated,
    checked: code === document.documentElement.lang,
    run: () => chooseLanguage(code),
  }));
  return [...acts, ...themes, ...languages];
}
