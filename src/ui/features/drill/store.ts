/** The drill of a page. It runs in a second engine, and goes on while one of its rows is being watched. */

import { createStore } from 'zustand';
import { openLine } from '../../../client/client.ts';
import { workloadsIn } from '../../../model/apps/app-map.ts';
import { IN_CLOUD } from '../../../model/drill/protocol.ts';
import { type DrillRow, runOfRow } from '../../../model/drill/rows.ts';
import { answersTo, lastAnswerTo } from '../../../model/import/answers.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { storeOf } from '../../../model/objects/object-store.ts';
import type { Run } from '../../../model/runs/run.ts';
import type { ClusterOptions } from '../../../model/state/options.ts';
import { type DrillOrder, type DrillProgress, drill } from '../../../own-app/report/run.ts';
import { staleAnswers, stillUnconfirmed } from '../../../own-app/shared/unconfirmed.ts';
import { Replay } from '../../../replay/replay.ts';
import { closeLesson } from '../../session/guide.ts';
import { loadRun } from '../../session/load-run.ts';
import { perSession } from '../../session/per-session.ts';
import { say } from '../../session/said.ts';
import type { Session } from '../../session/session.ts';
import { hasNextBeat } from '../../session/story.ts';
import { openView } from '../../session/view.ts';
import { when } from '../../session/when.ts';
import { doubtsAround } from '../import/last-import.ts';
import { PAGE } from './text.ts';

export interface Order extends DrillOrder {
  /** Other nodes than those of the reader's cluster. */
  readonly nodes?: Pick<ClusterOptions, 'workers' | 'nodeResources' | 'zones' | 'profile'>;
}

export interface DrillState {
  readonly status: 'running' | 'done' | 'cancelled' | 'failed';
  readonly order: Order;
  /** The reader's run. */
  readonly origin?: Run;
  /** The same up to the end of the survey, which is where the rows begin. */
  readonly base?: Run;
  /** The run of a row that the page shows in place of the reader's. */
  readonly watched?: Run;
  readonly progress?: DrillProgress;
  /** The names of the assumptions that the reader has said to be true. */
  readonly confirmed?: readonly string[];
  /** The lines in the file of answers that confirm nothing. */
  readonly mistakes?: readonly string[];
  readonly error?: string;
  readonly abort?: AbortController;
}

export const drillStore = perSession(() => createStore<DrillState>(() => ({ status: 'running', order: {} })));

const actsOf = ({ options, inputs }: Run, count = inputs.length): string =>
  JSON.stringify([options, inputs.slice(0, count).map(({ at, input }) => [at, input])]);

/** Starts a drill, unless the last one is still about the cluster that the page shows. */
export async function openDrill(session: Session): Promise<void> {
  const store = drillStore(session);
  const run = await session.source.query({ ask: 'run', isQuick: true });
  const { origin, watched } = store.getState();
  if (watched && actsOf(run, watched.inputs.length) === actsOf(watched)) return;
  store.setState({ watched: undefined });
  if (origin && actsOf(run) === actsOf(origin)) return;
  const present = workloadsIn(storeOf(session.mirror)).map(keyIn);
  const { answers, settings } = doubtsAround(session, present);
  const confirmed = answersTo(answers, 'confirm').map(({ value }) => value);
  store.setState({ origin: { ...run, shown: undefined }, confirmed });
  const movesToCloud =
    lastAnswerTo(answers, 'cloud') === 'true' && !run.options.copy && run.options.profile !== IN_CLOUD.profile;
  await runDrill(session, { ...settings, ...(movesToCloud && { nodes: IN_CLOUD }) });
}

export async function runDrill(session: Session, order: Order): Promise<void> {
  const store = drillStore(session);
  const { origin, abort: earlier } = store.getState();
  if (origin === undefined) return;
  earlier?.abort();
  const abort = new AbortController();
  store.setState({ status: 'running', order, abort, progress: undefined, base: undefined, error: undefined });
  const { nodes, ...rest } = order;
  const replay = new Replay(openLine, abort.signal);
  try {
    await replay.load(nodes ? onOtherNodes(origin, nodes) : origin);
    const steps = drill(replay, rest);
    for (let isDone = false; !isDone; ) {
      const { value, done = false } = await steps.next();
      const { gaps, assumed, origins, answers } = doubtsAround(session, value.survey.workloads);
      const base = store.getState().base ?? (await replay.query({ ask: 'run', isQuick: true }));
      abort.signal.throwIfAborted();
      const unconfirmed = stillUnconfirmed(value.survey, assumed, store.getState().confirmed ?? []);
      const progress = { ...value, survey: { ...value.survey, ...gaps, origins, unconfirmed } };
      const mistakes = staleAnswers(value.survey, assumed, answersTo(answers, 'confirm'));
      store.setState({ progress, base, mistakes, status: done ? 'done' : 'running' });
      isDone = done;
    }
  } catch (error) {
    if (!abort.signal.aborted) store.setState({ status: 'failed', error: (error as Error).message });
  } finally {
    replay.close();
  }
}

/** The failures were played with these assumptions, so nothing is played again. */
export function confirmAssumptions(session: Session, names: readonly string[]): void {
  drillStore(session).setState(({ progress, confirmed = [] }) => ({
    confirmed: [...confirmed, ...names],
    progress: progress && {
      ...progress,
      survey: { ...progress.survey, unconfirmed: stillUnconfirmed(progress.survey, [], names) },
    },
  }));
}

/** The scheduler chooses the nodes anew. */
function onOtherNodes(run: Run, nodes: Order['nodes']): Run {
  const choices = Object.entries(run.choices ?? {}).filter(([key]) => !key.startsWith('node '));
  return { ...run, options: { ...run.options, ...nodes }, choices: Object.fromEntries(choices) };
}

export function cancelDrill(session: Session): void {
  const store = drillStore(session);
  store.getState().abort?.abort();
  store.setState({ status: 'cancelled' });
}

/** Opens the run of a row, plays its failure as a story, and then says what it has cost. */
export async function watch(session: Session, row: DrillRow, failure: string, cost: string): Promise<void> {
  const { base } = drillStore(session).getState();
  const run = base && runOfRow(base, row, failure);
  if (run === undefined || !(await show(session, run))) return;
  drillStore(session).setState({ watched: run });
  openView(session, 'apps');
  const { source, mirror, story } = session;
  source.speed('story');
  const done = row.script.acts.map((act) => source.input(act));
  source.play();
  await Promise.all(done);
  const shown = mirror.run;
  const failedAt = run.until.at;
  const isLeft = (): boolean => mirror.run !== shown || (story.getState().story?.since ?? 0) > failedAt;
  await when(
    story,
    (state) => isLeft() || (state.story?.since === failedAt && state.told?.isShown === true && !hasNextBeat(state)),
  );
  if (!isLeft()) say(session, PAGE.watched(cost));
}

export async function restore(session: Session): Promise<void> {
  const { origin } = drillStore(session).getState();
  if (origin && (await show(session, origin))) drillStore(session).setState({ watched: undefined });
}

/** A notice says why a run cannot be loaded. */
async function show(session: Session, run: Run): Promise<boolean> {
  session.view.setState({ dialog: null, selection: null });
  const isShown = await loadRun(session, run).catch(() => false);
  if (isShown) closeLesson(session);
  return isShown;
}
