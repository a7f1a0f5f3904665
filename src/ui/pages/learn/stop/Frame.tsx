/** The layout of everything that Learn plays: a slim header, a column to read and work in, and the picture. */

import { type CSSProperties, type ReactNode, useRef } from 'react';
import type { Lesson } from '../../../../lessons/format/lesson.ts';
import { Icon } from '../../../kit/icons.tsx';
import { LanguageSwitch } from '../../../kit/LanguageSwitch.tsx';
import { siteHas } from '../../../kit/site-parts.ts';
import { useMedia } from '../../../kit/use-media.ts';
import { useVisibleRoom } from '../../../kit/use-visible-room.ts';
import { useCrop } from './crop.ts';
import { Desk, type Docking } from './Desk.tsx';
import { EarlierVersion } from './EarlierVersion.tsx';
import styles from './frame.module.css';
import bar from './header.module.css';
import { useSteadyPicture } from './steady.ts';
import { TEXT } from './text.ts';
import { useShortColumn } from './use-short-column.ts';
import { STACKED, type Tab } from './use-tools.ts';

/** `tasks` are done in the picture, and the terminal only echoes them. */
export type Held = 'words' | 'tasks' | 'file' | 'terminal' | 'goal' | 'exam' | 'homework' | 'outage';

interface Work extends Docking {
  readonly tab: Tab;
  readonly hasBegun?: boolean;
}

interface FrameProps {
  readonly header: ReactNode;
  /** The stop's title and introduction. */
  readonly words: ReactNode;
  /** With null, the words and the work are one column in the middle of the page. */
  readonly picture: ReactNode;
  /** Lies over the picture. */
  readonly over?: ReactNode;
  /** On a phone, the dock. */
  readonly below?: ReactNode;
  /** Undefined while the reader has no tools. */
  readonly work?: Work;
  /** On a phone, whether the picture or what is `below` has the room under the task. */
  readonly turn?: 'picture' | 'tool';
  /** What the reader works with, which decides how the room is shared. */
  readonly holds: Held;
  /** The column has a program's long lines. */
  readonly isWide?: boolean;
  /** The index of the stop, where there are several. */
  readonly index?: number;
  readonly children: ReactNode;
}

export function Frame({
  header,
  words,
  picture,
  over,
  below,
  turn,
  work,
  isWide = false,
  holds,
  index = 0,
  children,
}: FrameProps) {
  const crop = useCrop();
  const page = useRef<HTMLDivElement>(null);
  const frame = useRef<HTMLDivElement>(null);
  const column = useRef<HTMLDivElement>(null);
  const isStacked = useMedia(STACKED);
  const isDocked = turn !== undefined;
  useSteadyPicture(page, turn === 'picture' ? index : undefined);
  useVisibleRoom(frame);
  useShortColumn(column, isDocked);
  const style = crop?.isNarrow ? ({ '--drawn': crop.height } as CSSProperties) : undefined;
  const Column = isStacked ? 'main' : 'div';
  const inColumn = (
    <Column ref={column} className={styles.column} data-task="">
      {words}
      {children}
    </Column>
  );
  // React Flow leaves a swipe inside `nopan` to the page. A cropped picture has nothing to pan to.
  const side = (
    <section
      className={isDocked && crop ? `${styles.side} nopan` : styles.side}
      aria-label={TEXT.cluster}
      inert={turn === 'tool'}
    >
      {picture}
      {over}
    </section>
  );
  return (
    <div
      ref={frame}
      className={styles.frame}
      data-turn={turn}
      data-holds={holds}
      data-shows={work?.tab}
      data-met={work?.isMet}
      data-begun={work?.hasBegun}
      data-plain={picture === null}
      style={style}
    >
      <header className={bar.header}>
        {header}
        {/* Work that is marked has no link that leads to the lessons and their solutions. */}
        {siteHas('manual') && holds !== 'homework' && holds !== 'exam' && (
          <a
            className={bar.manual}
            href="../manual/learners/index.html"
            target="_blank"
            rel="noreferrer"
            aria-label={TEXT.manual}
            title={TEXT.manual}
          >
            <span>{TEXT.manual}</span>
            <Icon name="book" />
          </a>
        )}
        <LanguageSwitch />
        <EarlierVersion />
      </header>
      {isStacked ? (
        <div ref={page} className={styles.page}>
          {inColumn}
          {side}
        </div>
      ) : (
        <Desk
          holds={holds}
          isWide={isWide}
          index={index}
          docking={work}
          columnRef={column}
          column={inColumn}
          picture={picture === null ? null : side}
        />
      )}
      {isDocked && below ? (
        <section className={styles.below} aria-label={TEXT.panels.label}>
          {below}
        </section>
      ) : (
        below
      )}
    </div>
  );
}

/** A lesson's place in the course, and its title. A lesson of one stop has that as its heading. */
export function Title({ lesson, place }: { readonly lesson: Lesson; readonly place: string | undefined }) {
  const hasBoth = place !== undefined && lesson.stops.length > 1;
  return (
    <b className={bar.title}>
      {hasBoth && <span>{place}</span>} <span>{hasBoth ? lesson.title : (place ?? lesson.title)}</span>
    </b>
  );
}

export function BackToLearn({ section = '' }: { readonly section?: string }) {
  return (
    <a className={bar.back} href={`index.html${section}`}>
      <Icon name="chevronLeft" size={14} /> <span>{TEXT.learn}</span>
    </a>
  );
}
