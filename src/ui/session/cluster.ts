import type { ClusterOptions } from '../../model/cluster.ts';
import type { Act, Outcome as InputResult } from '../../model/protocol/act.ts';
import type { Start } from '../../model/protocol/playback.ts';
import type { Run } from '../../model/runs/run.ts';
import { markOwnFrom } from './authorship.ts';
import type { Session } from './session.ts';

/** What came of an input. */
export type { InputResult };

/** Asks for a new cluster. If it replaces another one, a notice says so until it is there. */
export function createCluster(session: Session, options: ClusterOptions, start: Start): void {
  const { source, playback, mirror } = session;
  markOwnFrom(session, mirror.run + 1);
  playback.setState({ making: source.isConnected(), progress: undefined });
  source.create(options, start);
}

/** A reader who goes on acting has accepted the branch that an undo or an act in the past began. */
const closeBranchNotice = ({ past }: Session): void => past.setState({ begun: undefined });

/** Sends an act to the cluster; when it is refused, a notice says why. */
export async function attempt(session: Session, input: Act, joins?: boolean): Promise<void> {
  const { source, view } = session;
  view.setState({ refusal: null });
  closeBranchNotice(session);
  const { error } = await source.input(input, joins);
  if (error !== undefined) view.setState({ refusal: { act: input.act, message: error.message } });
}

/**
 * Sends acts as one thing to undo, and gives the reason why the first of them was refused, if any was. They go at once,
 * because a lesson's story holds each answer back until the reader has come to its step.
 */
export async function attemptAll(session: Session, acts: readonly Act[]): Promise<string | undefined> {
  closeBranchNotice(session);
  const outcomes = await Promise.all(acts.map((act, i) => session.source.input(act, i > 0)));
  return outcomes
    .map(({ error, results = [] }) => error?.message ?? results.find(({ verb }) => verb === 'failed')?.status?.message)
    .find(Boolean);
}

/** The run that stopped the engine, to copy. */
export const runThatStopped = ({ playback }: Session): Run | undefined => playback.getState().stoppedRun;
