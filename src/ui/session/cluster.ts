import type { Outcome as InputResult } from '../../model/act.ts';
import type { ClusterOptions } from '../../model/cluster.ts';
import type { Input, Run, Start } from '../../worker/protocol.ts';
import { markOwnFrom } from './authorship.ts';
import type { Session } from './session.ts';

/** What came of an input. */
export type { InputResult };

/** Asks for a new cluster. If it replaces another one, a notice says so until it is there. */
export function createCluster(session: Session, options: ClusterOptions, start: Start): void {
  const { source, playback, mirror } = session;
  markOwnFrom(session, mirror.run + 1);
  session.view.setState({ isGivenRun: false });
  playback.setState({ making: source.isConnected(), progress: undefined });
  source.create(options, start);
}

/** Sends an act to the cluster; when it is refused, a notice says why. */
export async function attempt({ source, view }: Session, input: Input): Promise<void> {
  view.setState({ refusal: null });
  const { error } = await source.input(input);
  if (error !== undefined) view.setState({ refusal: { act: input.act, message: error.message } });
}

/** The run that stopped the engine, to copy. */
export const runThatStopped = ({ playback }: Session): Run | undefined => playback.getState().stoppedRun;
