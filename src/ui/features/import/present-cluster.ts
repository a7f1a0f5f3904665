/** What an import would replace if it started with an empty cluster. */

import type { ClusterOptions } from '../../../model/cluster.ts';
import type { Act } from '../../../model/protocol/act.ts';
import { speedFor } from '../../../model/runs/sizes.ts';
import { call } from '../../session/calls.ts';
import { createCluster } from '../../session/cluster.ts';
import { guideOf } from '../../session/guide.ts';
import type { Session } from '../../session/session.ts';
import { lastImport } from './last-import.ts';

export interface PresentCluster {
  readonly options: ClusterOptions;
  readonly holds: 'nothing' | 'demo' | 'import' | 'work';
}

/** Undefined if it belongs to a lesson or a class. An earlier import of the repository `name` counts as work to build on. */
export async function presentCluster(session: Session, name: string): Promise<PresentCluster | undefined> {
  if (guideOf(session) !== undefined || session.playback.getState().led) return undefined;
  const run = await session.source.query({ ask: 'run', isQuick: true });
  if (!run) return undefined;
  if (run.options.copy !== undefined) return { options: { version: run.options.version }, holds: 'work' };
  const acts = run.inputs.map(({ input }) => input);
  const wroteAt = (await call(session, 'run', 'lastTypedWriteAt', null)) ?? Number.NEGATIVE_INFINITY;
  const last = lastImport(session).alone;
  const isOnlyImport =
    last !== undefined &&
    last.name !== name &&
    last.acts.every((one, i) => one === JSON.stringify(acts[i])) &&
    run.inputs.slice(last.acts.length).every((one) => addsNothing(one, wroteAt));
  if (isOnlyImport) return { options: last.options, holds: 'import' };
  if (acts.length === 0) return { options: run.options, holds: 'nothing' };
  return { options: run.options, holds: isOnlyDemo(run.inputs, wroteAt) ? 'demo' : 'work' };
}

interface TimedAct {
  readonly at: number;
  readonly input: Act;
}

/** These only play with what is there. */
const PLAYING = /^(ask|stopAsking|inject|heal|scale|delete|evict|cordon|drain)$/;

/** `wroteAt` is when a typed command last changed something. */
const addsNothing = ({ at, input }: TimedAct, wroteAt: number): boolean =>
  input.act === 'type' ? wroteAt < at : PLAYING.test(input.act);

/** Whether the first act has deployed Orrery's own shop, and the reader has added nothing. */
export function isOnlyDemo([first, ...later]: readonly TimedAct[], wroteAt: number): boolean {
  const act = first?.input;
  const isShop = act?.act === 'apply' && act.title === undefined && /\bimage"?: *"?orrery\/shop:/.test(act.text);
  return isShop && later.every((one) => addsNothing(one, wroteAt));
}

export async function replaceCluster(session: Session, options: ClusterOptions): Promise<void> {
  createCluster(session, options, { playing: true, speed: speedFor(options, session.playback.getState().speed) });
  // The engine answers in order, so the new cluster is there when this returns.
  await session.source.query({ ask: 'call', service: 'run', name: 'pass', given: 1 });
}
