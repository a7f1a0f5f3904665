/**
 * What travels between a teacher and a class: MQTT 3.1.1 at QoS 0, with nothing retained. See
 * docs/teachers/classroom.md.
 *
 * `room` is the teacher's Ed25519 public key. Students accept only messages that are signed with it and are newer than
 * what they have. The size of a large message is announced first, so that a student on a slow connection waits for it.
 */
import type { LeaderPosition } from '../model/protocol/lead.ts';
import type { RunActs } from '../model/runs/run.ts';

/**
 * `stage`: the teacher's news, for all. `run`: the same with every act so far, for those who are behind. `seats`: what
 * students say.
 */
export const topicOf = (room: string, part: 'stage' | 'run' | 'seats'): string => `orrery/1/${room}/${part}`;

/** The teacher speaks at least so often, and each student. */
export const HEARTBEAT_MS = 2_000;
export const SEAT_MS = 15_000;
export const MAX_SEAT_BYTES = 256;
export const MAX_BULLETIN_BYTES = 8 * 1024 * 1024;

/** What is new on a stage. `Scene` is what it shows besides the run. */
export interface News<Scene> {
  readonly acts: RunActs;
  readonly lead: LeaderPosition;
  readonly scene: Scene;
}

export interface Bulletin<Scene> extends Omit<News<Scene>, 'scene'> {
  /** The scene travels when it has changed, and with the whole run; its number always. */
  readonly scene?: Scene;
  readonly sceneNumber: number;
  /** Grows whenever a page begins to teach the room: the newest one counts. */
  readonly term: number;
  readonly seq: number;
  readonly isOver?: boolean;
}

/** A bulletin of more bytes is announced. */
export const LARGE_BYTES = 32 * 1024;

/**
 * Goes ahead of a large bulletin, with that one's term and number. A browser learns of a message only when all of it has
 * arrived, so students could not otherwise tell a slow connection from a dead one.
 */
export interface Announcement {
  readonly term: number;
  readonly seq: number;
  readonly bytes: number;
}

export interface Vote {
  readonly question: string;
  readonly answer: number;
}

/** All that a student says; the id is random. */
export interface Seat {
  readonly id: string;
  readonly vote?: Vote;
  readonly isBehind?: boolean;
  readonly isGone?: boolean;
}

/** All acts, after some more; the same object when none is new, undefined when some are missing in between. */
export function joined(known: RunActs | undefined, more: RunActs): RunActs | undefined {
  if (known?.branch !== more.branch) return more.from === 0 ? more : undefined;
  if (more.from > known.inputs.length) return undefined;
  const fresh = more.inputs.slice(known.inputs.length - more.from);
  return fresh.length === 0 ? known : { ...known, inputs: [...known.inputs, ...fresh] };
}

/** The same news without what has been said: no acts, and only the present time. */
export function repeated<Scene>({ acts, lead, scene }: News<Scene>): News<Scene> {
  return {
    acts: { ...acts, from: acts.from + acts.inputs.length, inputs: [] },
    lead: { ...lead, times: lead.times.slice(-1) },
    scene,
  };
}
