import { lazy, type ReactNode } from 'react';
import { TEXT as DIAGRAM } from '../../../../scene/kit/diagram-text.ts';
import { ActionButton } from '../../../features/actions/ActionButton.tsx';
import { LABELS } from '../../../features/actions/labels.ts';
import { addItems } from '../../../features/free-play/add-items.ts';
import { Health } from '../../../features/health/Health.tsx';
import { Boundary } from '../../../kit/failures/Boundary.tsx';
import { TEXT as FREE_PLAY } from '../../../kit/free-play-text.ts';
import { Icon } from '../../../kit/icons.tsx';
import { LanguageSwitch } from '../../../kit/LanguageSwitch.tsx';
import { Logo } from '../../../kit/Logo.tsx';
import { MenuButton } from '../../../kit/Menu.tsx';
import { offerOf } from '../../../kit/offer.ts';
import { MEDIUM, PHONE, useMedia } from '../../../kit/use-media.ts';
import { ClassButton } from '../../../lessons/teach/ClassButton.tsx';
import { useSession } from '../../../session/context.ts';
import { useFaults, useIsOpening, usePlannedFaults } from '../../../session/selectors.ts';
import { TEXT } from '../parts/text.ts';
import { compactItems, orreryItems, shareItems, showItems } from './menus.ts';
import styles from './TopBar.module.css';

const Connected = lazy(() => import('../../../features/bridge/Connected.tsx'));

interface TopBarProps {
  /** Undefined without a lesson. */
  readonly showsGuide: boolean | undefined;
  /** They stand in its middle, where they hide nothing. */
  readonly notices: ReactNode;
}

/** Its controls keep their places whatever the cluster does. */
export function TopBar({ showsGuide, notices }: TopBarProps): ReactNode {
  const session = useSession();
  const isPhone = useMedia(PHONE);
  const isCompact = !useMedia(MEDIUM);
  const isOpening = useIsOpening();
  return (
    <header className={styles.bar}>
      <div className={styles.start}>
        <h1 className={styles.name}>
          <MenuButton label={TEXT.product} className={styles.orrery} items={() => orreryItems(session, isCompact)}>
            <Logo />
            {TEXT.product}
            <Icon name="chevronDown" size={12} />
          </MenuButton>
        </h1>
        {!isCompact && <Main hasShow />}
      </div>
      <div className={styles.middle}>{notices}</div>
      <div className={styles.end}>
        {!isPhone && (
          <>
            <Boundary isFloating>{offerOf('bridge') && <Connected />}</Boundary>
            <ClassButton />
          </>
        )}
        <div className={styles.health}>{!isOpening && <Health />}</div>
        {isCompact ? (
          <>
            <Main />
            <MenuButton
              label={DIAGRAM.showLayers}
              className={styles.more}
              align="end"
              items={() => compactItems(session)}
            >
              <Icon name="menu" size={20} />
            </MenuButton>
          </>
        ) : (
          <Tools showsGuide={showsGuide} />
        )}
        <LanguageSwitch />
      </div>
    </header>
  );
}

function Main({ hasShow = false }: { readonly hasShow?: boolean }): ReactNode {
  const session = useSession();
  return (
    <div className={styles.main}>
      <MenuButton label={FREE_PLAY.add.title} className={styles.add} items={() => addItems(session)}>
        <Icon name="plus" />
        <span className={styles.addWord}>{FREE_PLAY.add.title}</span>
      </MenuButton>
      <Break />
      {hasShow && (
        <MenuButton label={DIAGRAM.showLayers} className={styles.outlined} items={() => showItems(session)}>
          <Icon name="layers" />
          {DIAGRAM.showLayers}
        </MenuButton>
      )}
    </div>
  );
}

/** It counts the faults, which its dialog lists and repairs. */
function Break(): ReactNode {
  const count = useFaults().length;
  const planned = usePlannedFaults().length;
  const hasFaults = count + planned > 0;
  return (
    <ActionButton
      id="break"
      icon="bolt"
      className={styles.outlined}
      data-count={hasFaults ? count + planned : undefined}
    >
      {LABELS.break}
      {hasFaults && <span className="visually-hidden">{TEXT.activeFaults(count, planned)}</span>}
    </ActionButton>
  );
}

function Tools({ showsGuide }: Pick<TopBarProps, 'showsGuide'>): ReactNode {
  const session = useSession();
  return (
    <>
      {showsGuide !== undefined && (
        <ActionButton id="toggle-guide" look="word" aria-pressed={showsGuide}>
          {TEXT.guide}
        </ActionButton>
      )}
      <ActionButton id="search" look="word" icon="search" iconOnly />
      <MenuButton label={TEXT.share} className={styles.word} align="end" items={() => shareItems(session)}>
        {TEXT.share}
      </MenuButton>
      <ActionButton id="present" look="word" />
    </>
  );
}
