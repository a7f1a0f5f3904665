import { createRoot } from 'react-dom/client';
import { createWorkerSource } from '../../../../client/client.ts';
import type { Outcome } from '../../../../model/protocol/act.ts';
import { readAct } from '../../../../model/runs/read-act.ts';
import { retryScripts, updateWith, waitForRetry } from '../../../kit/failures/missing-scripts.ts';
import { Page } from '../../../kit/failures/Page.tsx';
import { isExercise, SCENARIO_LAYERS } from '../../../lessons/guide/in-frame.ts';
import { lessonStore } from '../../../lessons/player/store.ts';
import { SessionContext } from '../../../session/context.ts';
import { createSession } from '../../../session/create-session.ts';
import { preferences } from '../../../session/preferences.ts';
import type { Session } from '../../../session/session.ts';
import { followSight } from '../../../session/sight.ts';
import { setChoice } from '../../../session/view.ts';
import { loadPicture } from '../../../stage/Diagram.tsx';
import type { EmbedOptions } from '../options.ts';
import type { Opening, OpenPlayer } from '../player-api.ts';
import type { Command } from '../protocol.ts';
import { TEXT } from '../text.ts';
import { type Director, openDirector } from './director.ts';
import { Embed } from './Embed.tsx';
import { tellEvents } from './events.ts';
import { stillNow } from './still.ts';

/** For a script of the player that has not arrived. Until the player is drawn, only the poster can say so. */
export async function beforeRetry(): Promise<void> {
  if (!document.getElementById('root')?.hasChildNodes()) throw new Error('a part of the player could not be loaded');
  await waitForRetry();
}

/** Starts the engine, sets the stage for the story, and draws it. */
export const openPlayer: OpenPlayer = async (opening) => {
  const { options, bookmark, tell } = opening;
  document.title = TEXT.pageTitle;
  updateWith(opening.updates);
  // An embed reads and stores no preferences: it is as its address says.
  preferences.setState({ showMinimap: false, telling: options.level });
  const session = createSession(createWorkerSource());
  session.view.setState({ address: options.view });
  setChoice(session, 'layers', layersOf(options));
  const stopReporting = reportProgress(session, opening.progress);
  // The poster stays until the diagram can take its place.
  const opened = Promise.all([openDirector(session, options, bookmark), loadPicture(options.view)]);
  const [director] = await Promise.race([opened, engineFails(session)]).catch((error) => {
    // The next press of Play starts another engine, so nothing may go on waiting for this one's scripts.
    session.close();
    retryScripts();
    throw error;
  });
  stopReporting();
  createRoot(document.getElementById('root') as HTMLElement).render(
    <Page>
      <SessionContext value={session}>
        <Embed director={director} options={options} />
      </SessionContext>
    </Page>,
  );
  const { title } = director.show;
  tellEvents(session, title, (said) => {
    // A page that waits for the end means that of its own story.
    if (said.event !== 'end' || director.store.getState().teller !== 'reader') tell(said);
  });
  const report = ({ message }: Error): void => tell({ event: 'error', message });
  const stops = lessonStore(session).getState().lesson?.stops ?? [];
  return {
    isAsking: stops.some((stop) => stop.question !== undefined || isExercise(stop)),
    see: followSight(session),
    obey(command) {
      if (command.command === 'still')
        void stillNow(session, title).then((picture) => tell({ event: 'still', picture }));
      else obey(session, director, command).catch(report);
    },
    press(id) {
      import('./first-press.ts')
        .then(({ repeatPress }) => repeatPress(session, director, id, bookmark !== undefined))
        .catch(report);
    },
    place: async () => ({ bookmark: await director.bookmark(), picture: await stillNow(session, title) }),
  };
};

function layersOf({ layers, run, lesson, scenario, view }: EmbedOptions): string | undefined {
  return layers ?? ((run ?? lesson) === undefined && view === 'map' ? SCENARIO_LAYERS[scenario] : undefined);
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

async function obey(session: Session, director: Director, said: Command): Promise<void> {
  // The page names places in its own story, whatever the reader has done since.
  if (said.command === 'seek' && director.store.getState().teller === 'reader') await director.returnToStory();
  const { show } = director;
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
      const act = readAct(typed || said.act, 'act');
      const { error, results } = await new Promise<Outcome>((resolve, reject) => {
        director.act('page', () => resolve(session.source.input(act))).catch(reject);
      });
      const refusal = error ?? results?.find(({ verb }) => verb === 'failed')?.status;
      if (refusal !== undefined) throw new Error(refusal.message);
    }
  }
}
