/** What an import would replace if it started with an empty cluster. */

import type { ClusterOptions } from '../../../model/cluster.ts';
import type { Act } from '../../../model/protocol/act.ts';
import { speedFor } from '../../../model/runs/sizes.ts';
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
  const last = lastImport(session).alone;
  const isOnlyImport =
    last !== undefined &&
    last.name !== name &&
    last.acts.every((one, i) => one === JSON.stringify(acts[i])) &&
    acts.slice(last.acts.length).every(addsNothing);
  if (isOnlyImport) return { options: last.options, holds: 'import' };
  return { options: run.options, holds: acts.length === 0 ? 'nothing' : isOnlyDemo(acts) ? 'demo' : 'work' };
}

/** These only play with what is there. */
const PLAYING = /^(ask|stopAsking|inject|heal|scale|delete|evict|cordon|drain)$/;
const LOOKING = /^\s*((k|kubectl) (get|describe|logs|top|explain)\b[^\n>|;&]*)?\s*$/;

const addsNothing = (one: Act): boolean => (one.act === 'type' ? LOOKING.test(one.text) : PLAYING.test(one.act));

/** Whether the first act has deployed Orrery's own shop, and the reader has added nothing. */
export const isOnlyDemo = ([first, ...later]: readonly Act[]): boolean =>
  first?.act === 'apply' &&
  first.title === undefined &&
  /\bimage"?: *"?orrery\/shop:/.test(first.text) &&
  later.every(addsNothing);

export async function replaceCluster(session: Session, options: ClusterOptions): Promise<void> {
  createCluster(session, options, { playing: true, speed: speedFor(options, session.playback.getState().speed) });
  // The engine answers in order, so the new cluster is there when this returns.
  await session.source.query({ ask: 'call', service: 'run', name: 'pass', given: 1 });
}
