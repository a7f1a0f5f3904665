/** An embed has the controls of a figure, with their styles. It adds buttons that go through a story step by step. */
import { type ReactNode, useCallback, useState } from 'react';
import { createPortal } from 'react-dom';
import { useStore } from 'zustand';
import { Icon } from '../../../kit/icons.tsx';
import { clockText } from '../../../kit/time.ts';
import { stopOf } from '../../../lessons/player/store.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { useSession } from '../../../session/context.ts';
import { useNow, usePlayback } from '../../../session/selectors.ts';
import figureStyles from '../../figure/figure.css?inline';
import { TEXT } from '../text.ts';
import styles from './controls.css?inline';
import type { Director } from './director.ts';
import { showingStore } from './show.ts';
import { Timeline } from './Timeline.tsx';

export function Controls({ director, children }: { readonly director: Director; readonly children?: ReactNode }) {
  const { show } = useStore(director.store);
  const session = useSession();
  const { hasPrevious, isOver } = useStore(showingStore(session));
  const isStory = usePlayback((state) => state.speed === 'story');
  const button = useLesson((state) => (state.phase === 'before' ? stopOf(state)?.button : undefined));
  const restarts = isStory && isOver;
  const back = isStory ? TEXT.previous : TEXT.restart;
  return (
    <Bar>
      <Timeline show={show} hasTrack={isStory} />
      {!isStory && <Clock />}
      {children}
      <div className="steps">
        <button
          type="button"
          aria-label={back}
          title={back}
          aria-disabled={isStory && !hasPrevious}
          onClick={() => (isStory ? hasPrevious && show.previous() : director.restart())}
        >
          <Icon name={isStory ? 'chevronLeft' : 'history'} />
        </button>
        <button
          type="button"
          className="next"
          // biome-ignore lint/a11y/noAutofocus: the button that was pressed to start has just gone.
          autoFocus={document.hasFocus()}
          onClick={() => (restarts ? director.restart() : show.next())}
        >
          {restarts ? TEXT.restart : isStory ? (button ?? TEXT.next) : TEXT.step}
          {!restarts && <Icon name="chevronRight" />}
        </button>
      </div>
    </Bar>
  );
}

/** A figure's styles name plain elements, so they need a shadow root. */
function Bar({ children }: { readonly children: ReactNode }) {
  const [root, setRoot] = useState<ShadowRoot>();
  const attach = useCallback((host: HTMLElement | null): void => {
    if (host === null || host.shadowRoot) return;
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(figureStyles + styles);
    setRoot(Object.assign(host.attachShadow({ mode: 'open' }), { adoptedStyleSheets: [sheet] }));
  }, []);
  return (
    <div ref={attach} role="toolbar" aria-label={TEXT.controls}>
      {root && createPortal(<footer>{children}</footer>, root)}
    </div>
  );
}

function Clock() {
  return <code title={TEXT.clock}>{clockText(useNow())}</code>;
}
