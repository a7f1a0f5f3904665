import { lazy } from 'react';
import { brokenText } from '../../../words/first-words.ts';
import { LANGUAGES } from '../../../words/languages.ts';
import { ActionButton } from '../../features/actions/ActionButton.tsx';
import { actionById, runAction } from '../../features/actions/actions.ts';
import { Health } from '../../features/health/Health.tsx';
import { ClassButton } from '../../features/teach/ClassButton.tsx';
import { TEXT as FAULTS } from '../../kit/active-fault-text.ts';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { Icon } from '../../kit/icons.tsx';
import { Logo } from '../../kit/Logo.tsx';
import { chooseLanguage } from '../../kit/language.ts';
import { MenuButton, type MenuItem } from '../../kit/Menu.tsx';
import { offerOf } from '../../kit/offer.ts';
import { clockText } from '../../kit/time.ts';
import { timeLeft, wholeSeconds } from '../../kit/time-left.ts';
import { PHONE, useMedia } from '../../kit/use-media.ts';
import { attempt } from '../../session/cluster.ts';
import { useSession } from '../../session/context.ts';
import { preferences, THEMES } from '../../session/preferences.ts';
import { useFaults, useMirror, useNow, usePlannedFaults, usePlayback } from '../../session/selectors.ts';
import type { Session } from '../../session/session.ts';
import { openBreak } from '../../session/view.ts';
import { Breadcrumb } from '../../stage/Diagram.tsx';
import { TEXT } from './parts/text.ts';
import { TellMenu } from './TellMenu.tsx';
import styles from './TopBar.module.css';
import { ViewSwitch } from './ViewSwitch.tsx';

/** In a narrower window the breadcrumb stands on the stage. */
export const WITH_BREADCRUMB = '(min-width: 1560px)';

const Connected = lazy(() =>
  import('../../features/bridge/Connected.tsx').then(({ Connected }) => ({ default: Connected })),
);

const AppsHealth = lazy(() =>
  import('../../features/health/Apps.tsx').then(({ AppsHealth }) => ({ default: AppsHealth })),
);

/** What one needs for the story; all else is in the menu behind the name. */
export function TopBar({ showsGuide }: { readonly showsGuide: boolean }) {
  const session = useSession();
  const isPhone = useMedia(PHONE);
  const hasBreadcrumb = useMedia(WITH_BREADCRUMB);
  // The recorded first frame has no apps.
  const isRunning = useMirror('place', () => session.mirror.run > 0);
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
        {!isPhone && (
          <button
            type="button"
            className={styles.word}
            aria-pressed={showsGuide}
            title={TEXT.guideHint}
            onClick={() => runAction(session, 'toggle-guide')}
          >
            {TEXT.guide}
          </button>
        )}
        <Boundary isFloating>{!isPhone && offerOf('bridge') && <Connected />}</Boundary>
        {!isPhone && <ClassButton />}
      </div>
      <TimeControls />
      {!isPhone && <ViewSwitch />}
      {hasBreadcrumb && <Breadcrumb isInBar />}
      <div className={styles.end}>
        <Health />
        <Boundary isFloating>{isRunning && <AppsHealth />}</Boundary>
        <Faults />
        {!isPhone && (
          <>
            <ActionButton id="break" look="word" />
            <ActionButton id="present" look="word" data-advanced />
          </>
        )}
      </div>
    </header>
  );
}

function TimeControls() {
  const isPlaying = usePlayback((state) => state.playing);
  return (
    <fieldset className={styles.time}>
      <legend className="visually-hidden">{TEXT.time}</legend>
      <ActionButton
        id="play-pause"
        look="word"
        icon={isPlaying ? 'pause' : 'play'}
        iconOnly
        aria-label={isPlaying ? TEXT.pause : TEXT.play}
        title={`${isPlaying ? TEXT.pause : TEXT.play} (Space)`}
      />
      <Clock />
      <TellMenu className={styles.word} />
    </fieldset>
  );
}

function Clock() {
  const isPhone = useMedia(PHONE);
  const now = useNow(1000);
  const text = clockText(now).slice(0, -4);
  return (
    <span className={styles.clock} title={TEXT.clock}>
      {isPhone ? text.replace(/^T\+(00:)?/, '') : text}
    </span>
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
      {label}
    </MenuButton>
  );
}

/** On a phone, also what else stands in the bar. */
const menuOf = (isPhone: boolean): readonly (readonly [group: string, acts: readonly string[]])[] => [
  [
    TEXT.menu.cluster,
    [
      'new-cluster',
      'import',
      'large-cluster',
      'objects',
      'ideas',
      'drill',
      'search',
      'bridge',
      ...(isPhone ? ['break'] : []),
    ],
  ],
  [TEXT.menu.run, ['copy-link', 'copy-embed', 'export', 'save-run', 'open-run', 'history']],
  [TEXT.menu.lessons, [...(isPhone ? ['learn'] : []), 'teach', 'make-lesson', 'open-lesson', 'figures']],
  [TEXT.menu.page, [...(isPhone ? ['present'] : []), 'class', 'toggle-periodic', 'keys', 'manual', 'report']],
];

/** Whatever is not the story. */
function orreryItems(session: Session): readonly MenuItem[] {
  const { theme } = preferences.getState();
  const acts = menuOf(matchMedia(PHONE).matches).flatMap(([group, ids]) =>
    ids.map(actionById).map(({ id, label, keys, enabled, run }) => ({
      id,
      group,
      label,
      keyHint: keys?.[0],
      disabled: !enabled(session, null),
      run: () => run(session, null),
    })),
  );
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
