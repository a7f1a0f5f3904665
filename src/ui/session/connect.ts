import type { ClusterOptions } from '../../model/cluster.ts';
import { startEngine } from '../../worker/client.ts';
import type { Speed, VisitPiece } from '../../worker/protocol.ts';
import { clusterListener, connectCluster } from './cluster.ts';
import { playback } from './playback.ts';
import { preferences } from './preferences.ts';
import { hearStory, isStill } from './story.ts';

interface Start {
  /** Without them no cluster is made, as a run is about to be loaded. */
  readonly options?: ClusterOptions;
  readonly playing: boolean;
  readonly speed: Speed;
  /** Run the engine in this thread, without a worker. */
  readonly inPage?: boolean;
}

/** Starts the engine, makes a cluster, and lets its frames into the stores. */
export function connectEngine({ options, playing, speed, inPage }: Start): void {
  let hearVisited: ((piece: VisitPiece) => void) | undefined;
  const engine = startEngine(
    {
      frame: (message) => clusterListener.frame(message),
      story: hearStory,
      visited: (piece) => hearVisited?.(piece),
      history: (view) => clusterListener.history(view),
      otherFrame: (message) => clusterListener.otherFrame(message),
      compared: (message) => clusterListener.compared(message),
      loading: (message) => clusterListener.loading(message),
      crashed: (message) => clusterListener.crashed(message),
      stopped: ({ message, run }) => clusterListener.stopped(message, run),
      fallback: (reason) => playback.setState({ fallback: reason }),
      missing: (reason) => playback.setState({ missing: reason, fallback: undefined }),
    },
    inPage,
  );
  connectCluster({
    create: (made, start) => {
      playback.setState({ making: true });
      engine.send({ type: 'create', options: made, ...start });
    },
    // Whoever has asked for something sees it begin, also while the story waits for them.
    input: (input) => engine.input(input, isStill()),
    query: (query) => engine.query(query),
    play: () => engine.send({ type: 'play' }),
    pause: () => engine.send({ type: 'pause' }),
    speed: (to) => engine.send({ type: 'speed', speed: to }),
    step: (component) => engine.send({ type: 'step', component }),
    runUntilIdle: () => engine.send({ type: 'runUntilIdle' }),
    tell: (telling) => engine.send({ type: 'tell', telling }),
    beat: (to, still) => engine.send({ type: 'beat', to, still }),
    visible: (visible) => engine.send({ type: 'visible', visible }),
    seek: (at, branch) => engine.send({ type: 'seek', at, branch }),
    renameBranch: (branch, name) => engine.send({ type: 'renameBranch', branch, name }),
    deleteBranch: (branch) => engine.send({ type: 'deleteBranch', branch }),
    compare: (what) => engine.send({ type: 'compare', what }),
    visit: (visit, hear) => {
      hearVisited = hear;
      engine.send({ type: 'visit', visit });
    },
    follow: (lead, run) => engine.send({ type: 'follow', lead, run }),
    load: (run) => engine.send({ type: 'load', run }),
  });
  engine.send(options === undefined ? { type: 'speed', speed } : { type: 'create', options, playing, speed });
  engine.send({ type: 'tell', telling: preferences.getState().telling });
  const tellVisible = (): void => engine.send({ type: 'visible', visible: document.visibilityState === 'visible' });
  document.addEventListener('visibilitychange', tellVisible);
}
