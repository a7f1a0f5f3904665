import { setFlagsFromString } from 'node:v8';
import { EPOCH_SECONDS, setEpoch } from '../../engine/api/time.ts';
import { createCluster, isLastPiece, type Piece, type SimulatedCluster } from '../../engine/cluster.ts';
import { loadAllParts } from '../../engine/parts.ts';
import type { BridgeRequest } from '../../model/protocol/bridge.ts';
import { type Clock, Ticker } from '../../worker/playback/real-time.ts';
import type { Switchboard } from './switchboard.ts';

export { openApi } from './api.ts';
export { createCluster };

// A client may name any image, tool or controller.
loadAllParts();

const BUSY_MS = 5;
const REST_MS = 500;
/** Processor time after which clients are heard again, however far behind the cluster is. */
const BUDGET_MS = 50;
/** A cluster that has fallen behind on a busy computer catches up, or its clock would stay wrong. More is given up. */
const MOST_BEHIND_MS = 600_000;

/**
 * The cluster of `serve`. Its clock agrees with this computer's, so that clients compute the right ages, and it keeps
 * nothing for a page to look at. There can be only one.
 */
export function createClusterToday(options: Parameters<typeof createCluster>[0]): SimulatedCluster {
  setEpoch(Math.floor(Date.now() / 1000));
  // V8 would let garbage grow to three times what is in use before it collects it.
  setFlagsFromString('--heap-growing-percent=50');
  const cluster = createCluster(options);
  cluster.kernel.log.isShort = true;
  cluster.advanceTo(Math.max(cluster.now, Date.now() - EPOCH_SECONDS * 1000));
  return cluster;
}

/** Node accepts one connection in each turn of its event loop, so a busy cluster leaves several turns to its clients. */
const TURNS = 8;

function afterTurns(turns: number, call: () => void): void {
  if (turns === 0) call();
  else setImmediate(afterTurns, turns - 1, call);
}

/** Runs a cluster behind the API without a page, so many times as fast as real time; what comes back stops it. */
export function runHeadless(cluster: SimulatedCluster, board: Switchboard, speed: number): () => void {
  const clock: Clock = {
    now: () => performance.now(),
    after: (ms, call) => void setTimeout(afterTurns, ms, TURNS, call).unref(),
  };
  const calls = new Map<number, number>();
  const waiting = new Set<number>();
  let isStopped = false;
  let lastAt = clock.now();
  let behindMs = 0;
  /** While a real webhook is being called, time is real, or the call's timeout would be over at once. */
  let webhooks = 0;
  const ticker = new Ticker(clock, () => {
    if (isStopped) return undefined;
    const now = clock.now();
    const before = cluster.now;
    const open = webhooks;
    behindMs = Math.min(behindMs + (now - lastAt) * (webhooks > 0 ? 1 : speed), MOST_BEHIND_MS);
    lastAt = now;
    cluster.advanceTo(before + Math.max(0, behindMs), () => webhooks > open || clock.now() > now + BUDGET_MS);
    behindMs = webhooks > open ? 0 : behindMs - (cluster.now - before);
    const nextAt =
      waiting.size > 0 || behindMs > BUSY_MS ? 0 : (cluster.kernel.agenda.nextPendingAt() ?? Number.POSITIVE_INFINITY);
    return Math.max(BUSY_MS, Math.min(REST_MS, nextAt - cluster.now) / Math.max(1, speed));
  });
  const tell = (id: number, piece: Piece): void => {
    waiting.delete(id);
    if (isLastPiece(piece)) calls.delete(id);
    board.hear({ id, piece });
  };
  board.plug((visit: BridgeRequest): void => {
    const { id } = visit;
    if (behindMs <= BUSY_MS) ticker.catchUp(BUDGET_MS * 2);
    ticker.wake(BUSY_MS);
    const call = calls.get(id);
    if (visit.do === 'allowWebhooks') {
      cluster.calls.allowWebhooks();
      cluster.calls.onWebhook = (piece) => {
        webhooks++;
        board.hear({ id, piece });
      };
    } else if (visit.do === 'answerWebhook') {
      webhooks--;
      cluster.calls.answerWebhook(visit.answer);
    } else if (visit.do === 'open') {
      waiting.add(id);
      calls.set(
        id,
        cluster.calls.open(visit.request, (piece) => tell(id, piece)),
      );
    } else if (call !== undefined && visit.do === 'type') cluster.calls.type(call, visit.text);
    else if (call !== undefined) {
      cluster.calls.close(call);
      calls.delete(id);
      waiting.delete(id);
    }
  });
  ticker.wake(BUSY_MS);
  return () => {
    isStopped = true;
  };
}
