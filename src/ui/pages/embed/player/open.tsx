import { createRoot } from 'react-dom/client';
import { createWorkerSource } from '../../../../worker/client.ts';
import { readAct, runFromPayload } from '../../../../worker/run-file.ts';
import { lessonStore, stopOf } from '../../../features/lesson/store.ts';
import { retryScripts, waitForRetry } from '../../../kit/failures/missing-scripts.ts';
import { Page } from '../../../kit/failures/Page.tsx';
import { SessionContext } from '../../../session/context.ts';
import { createSession } from '../../../session/create-session.ts';
import { preferences } from '../../../session/preferences.ts';
import type { Session } from '../../../session/session.ts';
import { setChoice } from '../../../session/view.ts';
import { loadPicture } from '../../../stage/Diagram.tsx';
import type { Opening, OpenPlayer } from '../player-api.ts';
import type { Command } from '../protocol.ts';
import { Embed } from './Embed.tsx';
import { stillNow, tellEvents } from './events.ts';
import { openLessonShow } from './lesson-show.ts';
import { openRunShow, showFromNow } from './run-show.ts';
import type { Show } from './show.ts';

let isDrawn = false;

/** For a script of the player that has not arrived. Until the player is drawn, only the poster can say so. */
export async function beforeRetry(): Promise<void> {
  if (!isDrawn) throw new Error('a part of the player could not be loaded');
  await waitForRetry();
}

/** Starts the engine, sets the stage for the story, and draws it. */
export const openPlayer: OpenPlayer = async (opening) => {
  const { options, tell } = opening;
  // An embed reads and stores no preferences: it is as its address says.
  preferences.setState({ showMinimap: false, telling: options.level });
  const session = createSession(createWorkerSource());
  session.view.setState({ address: options.view });
  setChoice(session, 'layers', options.layers);
  const stopReporting = reportProgress(session, opening.progress);
  // The poster stays until the diagram can take its place.
  const opened = Promise.all([openShow(session, opening), loadPicture(options.view)]);
  const [first] = await Promise.race([opened, engineFails(session)]).catch((error) => {
    // The next press of Play starts another engine, so nothing may go on waiting for this one's scripts.
    session.close();
    retryScripts();
    throw error;
  });
  stopReporting();
  const root = createRoot(document.getElementById('root') as HTMLElement);
  let show = first;
  const present = (next: Show): void => {
    if (next !== show) show.close();
    show = next;
    root.render(
      <Page>
        <SessionContext value={session}>
          <Embed show={show} options={options} />
        </SessionContext>
      </Page>,
    );
  };
  present(first);
  isDrawn = true;
  tellEvents(session, first.title, tell);
  let isOnScreen = true;
  const see = (isSeen: boolean): void => {
    isOnScreen = isSeen;
    session.source.visible(isSeen && document.visibilityState === 'visible');
  };
  // After the engine's own listener for hidden tabs, which knows less.
  document.addEventListener('visibilitychange', () => see(isOnScreen));
  return {
    see,
    obey(command) {
      if (command.command === 'still')
        void stillNow(session, show.title).then((picture) => tell({ event: 'still', picture }));
      else obey(session, show, command, present).catch(({ message }) => tell({ event: 'error', message }));
    },
    place: async () => ({
      bookmark: show === first ? show.bookmark() : undefined,
      picture: await stillNow(session, show.title),
    }),
  };
};

async function openShow(session: Session, { options, bookmark }: Opening): Promise<Show> {
  if (options.run === undefined) return openLessonShow(session, options, bookmark);
  return openRunShow(session, await runFromPayload(options.run), options, bookmark);
}

/** About the share of the time that a large run needs to start its nodes. */
const NODES_SHARE = 0.25;

function reportProgress({ source }: Session, progress: Opening['progress']): () => void {
  let isLarge = false;
  return source.subscribe((event) => {
    if (event.type === 'making' && event.progress?.of === 'nodes') {
      isLarge = true;
      progress(event.progress.done * NODES_SHARE);
    } else if (event.type === 'loading' && isLarge) progress(NODES_SHARE + event.done * (1 - NODES_SHARE));
  });
}

const engineFails = ({ source }: Session): Promise<never> =>
  new Promise((_, reject) =>
    source.subscribe((event) => {
      if (event.type === 'missing') reject(new Error(event.reason));
      if (event.type === 'stopped') reject(new Error(event.message));
      if (event.type === 'scriptMissing') reject(new Error('a part of the engine could not be loaded'));
    }),
  );

async function obey(session: Session, show: Show, said: Command, present: (next: Show) => void): Promise<void> {
  switch (said.command) {
    case 'play':
    case 'pause':
      return show.setPlaying(said.command === 'play');
    case 'next':
    case 'previous':
      return show[said.command]();
    case 'seek':
      return show.seek(said.to, said.at);
    case 'act': {
      const typed = typeof said.act === 'string' && { act: 'type', terminal: 'page', text: `${said.act}\n` };
      const outcome = session.source.input(readAct(typed || said.act, 'act'));
      const { goal, tasks } = stopOf(lessonStore(session).getState()) ?? {};
      // An act is a move towards a goal or a task. Anywhere else it begins a story of its own.
      if (!(goal ?? tasks)) present(await showFromNow(session, show.title));
      const { error, results } = await outcome;
      const refusal = error ?? results?.find(({ verb }) => verb === 'failed')?.status;
      if (refusal !== undefined) throw new Error(refusal.message);
    }
  }
}
