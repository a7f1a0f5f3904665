import type { MqttClient } from 'mqtt';
import type { RunActs } from '../model/runs/run.ts';
import { dial } from './dial.ts';
import { roomOf, seal, unseal } from './seal.ts';
import { Seats } from './seats.ts';
import {
  type Announcement,
  type Bulletin,
  HEARTBEAT_MS,
  joined,
  LARGE_BYTES,
  MAX_BULLETIN_BYTES,
  type News,
  repeated,
  topicOf,
} from './wire.ts';

/** `replaced`: another page with the same secret teaches. `unheard`: the broker does not pass on what this one says. */
export type TeacherState = 'calling' | 'live' | 'offline' | 'unheard' | 'replaced' | 'too-large';

/** All who ask for the run within so long get it in one message. */
const GATHER_MS = 400;
/** A flood of forgeries must not keep the teacher's page busy with signatures. */
const CHECK_EVERY_MS = 100;
const MOST_UNHEARD = 8;

/** The teacher's end of a room. Nothing here waits for the broker or for a student. */
export class Teacher<Scene> {
  readonly room: string;
  readonly seats = new Seats();
  /** Somebody without the secret has written to the class. */
  hasSeenForgery = false;
  private readonly secret: string;
  private readonly client: MqttClient;
  private readonly heartbeat = setInterval(() => this.beat(), HEARTBEAT_MS);
  private readonly term = Date.now();
  private seq = 0;
  private sceneNumber = 0;
  private line: 'calling' | 'live' | 'offline' | 'replaced' = 'calling';
  private isTooLarge = false;
  private all: RunActs | undefined;
  private last: News<Scene> | undefined;
  private gathering: ReturnType<typeof setTimeout> | undefined;
  /** Signatures of what has not come back from the broker yet, and heartbeats since anything did. */
  private readonly underWay = new Set<string>();
  private unheard = 0;
  private checkedAt = 0;

  constructor(broker: string, secret: string) {
    this.secret = secret;
    this.room = roomOf(secret);
    this.client = dial(broker);
    this.client.on('connect', () => {
      this.line = 'live';
      this.unheard = 0;
      this.client.subscribe([topicOf(this.room, 'stage'), topicOf(this.room, 'seats')], () => this.beat());
    });
    this.client.on('close', () => {
      if (this.line !== 'replaced') this.line = 'offline';
    });
    this.client.on('message', (topic, payload) => {
      if (topic.endsWith('stage')) this.overhear(payload);
      else if (this.seats.hear(payload)) this.gathering ??= setTimeout(() => this.sendRun(), GATHER_MS);
    });
  }

  get state(): TeacherState {
    if (this.line !== 'live') return this.line;
    if (this.isTooLarge) return 'too-large';
    return this.unheard > MOST_UNHEARD ? 'unheard' : 'live';
  }

  tell(news: News<Scene>): void {
    if (news.acts.branch !== this.all?.branch) this.isTooLarge = false;
    this.all = joined(this.all, news.acts);
    const isOther = JSON.stringify(news.scene) !== JSON.stringify(this.last?.scene);
    if (isOther) this.sceneNumber++;
    this.last = repeated(news);
    this.send('stage', isOther ? news : { ...news, scene: undefined });
  }

  /** Tells the class that it is over, and hangs up. */
  end(): void {
    this.send('stage', this.last && { ...this.last, isOver: true });
    this.hangUp();
  }

  private hangUp(): void {
    clearInterval(this.heartbeat);
    clearTimeout(this.gathering);
    this.client.end(!this.client.connected);
  }

  private beat(): void {
    if (++this.unheard > MOST_UNHEARD) this.underWay.clear();
    this.send('stage', this.last && { ...this.last, scene: undefined });
  }

  private sendRun(): void {
    this.gathering = undefined;
    if (!this.isTooLarge) this.send('run', this.last && this.all && { ...this.last, acts: this.all });
  }

  private send(part: 'stage' | 'run', news: Omit<Bulletin<Scene>, 'term' | 'seq' | 'sceneNumber'> | undefined): void {
    if (news === undefined || this.line !== 'live') return;
    const sealed = seal({ ...news, term: this.term, seq: ++this.seq, sceneNumber: this.sceneNumber }, this.secret);
    if (sealed.length > MAX_BULLETIN_BYTES) {
      this.isTooLarge = true;
      return;
    }
    const announcement: Announcement = { term: this.term, seq: this.seq, bytes: sealed.length };
    if (sealed.length > LARGE_BYTES) this.publish('stage', seal(announcement, this.secret));
    this.publish(part, sealed);
  }

  private publish(part: 'stage' | 'run', sealed: Uint8Array): void {
    if (part === 'stage') this.underWay.add(markOf(sealed));
    this.client.publish(topicOf(this.room, part), sealed as Parameters<MqttClient['publish']>[1]);
  }

  private overhear(payload: Uint8Array): void {
    if (this.underWay.delete(markOf(payload))) this.unheard = 0;
    else if (Date.now() - this.checkedAt >= CHECK_EVERY_MS) {
      const other = unseal(payload, this.room) as Bulletin<Scene> | undefined;
      this.checkedAt = Date.now();
      if (other === undefined) this.hasSeenForgery = true;
      else if (other.term > this.term) {
        this.line = 'replaced';
        this.hangUp();
      }
    }
  }
}

const markOf = (sealed: Uint8Array): string => sealed.subarray(0, 16).join();
