import type { MqttClient } from 'mqtt';
import { dial } from './dial.ts';
import { unseal } from './seal.ts';
import {
  type Announcement,
  type Bulletin,
  HEARTBEAT_MS,
  joined,
  type News,
  SEAT_MS,
  type Seat,
  topicOf,
  type Vote,
} from './wire.ts';

/** `waiting`: the broker is there, the teacher is not. */
export type StudentState = 'calling' | 'waiting' | 'behind' | 'live' | 'offline' | 'over';

export interface Enrolment<Scene> {
  readonly broker: string;
  readonly room: string;
  readonly id: string;
  /** With all acts so far: the same object as long as there is no new one. */
  onNews(news: News<Scene>): void;
  onState?(state: StudentState): void;
  /** For many students in one process, who need not each check the same signature. */
  readonly open?: typeof unseal;
}

const SILENCE_MS = 4 * HEARTBEAT_MS;
/** The slowest connection that is waited for: 128 kbit/s. */
const SLOWEST_BYTES_PER_MS = 16;

/** A student's end of a room: takes what the teacher has signed, in order, and asks for what it has missed. */
export class Student<Scene> {
  state: StudentState = 'calling';
  private readonly enrolment: Enrolment<Scene>;
  private readonly watch = setInterval(() => this.lookAround(), HEARTBEAT_MS);
  private client: MqttClient;
  private known: (News<Scene> & { readonly sceneNumber: number }) | undefined;
  private newest = { term: 0, seq: 0 };
  private ownVote: Vote | undefined;
  private isBehind = false;
  private heardAt = 0;
  /** The size of the bulletin that was announced and has not arrived yet. */
  private expectedBytes = 0;
  private spokeAt = 0;

  constructor(enrolment: Enrolment<Scene>) {
    this.enrolment = enrolment;
    this.client = this.connect();
  }

  /** It is said again and again, so that one that is lost on the way still counts. */
  vote(vote: Vote): void {
    this.ownVote = vote;
    this.speak();
  }

  leave(): void {
    clearInterval(this.watch);
    this.hangUp();
  }

  private hangUp(): void {
    this.client.removeAllListeners('message').off('close', this.onClose).end(true);
  }

  private readonly onClose = (): void => this.become('offline');

  private connect(): MqttClient {
    const { broker, room, id, open = unseal } = this.enrolment;
    const client = dial(broker, { topic: topicOf(room, 'seats'), payload: JSON.stringify({ id, isGone: true }) });
    client.on('connect', () => {
      this.heardAt = Date.now();
      this.expectedBytes = 0;
      this.become('calling');
      client.subscribe(topicOf(room, 'stage'));
      this.askForRun();
    });
    client.on('message', (_topic, payload) => {
      const said = Object(open(payload, room));
      if (Array.isArray(said.acts?.inputs)) this.take(said);
      else if (said.bytes > 0) this.expect(said);
    });
    return client.on('close', this.onClose);
  }

  private isNew(term: number, seq: number): boolean {
    return term > this.newest.term || (term === this.newest.term && seq > this.newest.seq);
  }

  private expect({ term, seq, bytes }: Announcement): void {
    if (!this.isNew(term, seq)) return;
    this.heardAt = Date.now();
    this.expectedBytes = bytes;
    if (this.isBehind) this.become('behind');
  }

  private take({ term, seq, isOver, ...news }: Bulletin<Scene>): void {
    const { newest } = this;
    if (!this.isNew(term, seq)) return;
    this.expectedBytes = 0;
    this.newest = { term, seq };
    this.heardAt = Date.now();
    if (term > newest.term) this.known = undefined;
    const acts = joined(this.known?.acts, news.acts);
    const scene = news.sceneNumber === this.known?.sceneNumber ? this.known.scene : news.scene;
    if (acts !== undefined && scene !== undefined) {
      if (this.isBehind) this.client.unsubscribe(topicOf(this.enrolment.room, 'run'));
      this.isBehind = false;
      this.known = { ...news, acts, scene };
      this.enrolment.onNews(this.known);
    } else if (!this.isBehind) this.askForRun();
    // The teacher may have missed who is there, and what they answered.
    if (term > newest.term || this.state === 'waiting' || this.state === 'calling') this.speak();
    this.state = isOver ? 'over' : this.isBehind ? 'behind' : 'live';
    this.enrolment.onState?.(this.state);
  }

  private askForRun(): void {
    this.isBehind = true;
    this.client.subscribe(topicOf(this.enrolment.room, 'run'), () => this.speak());
  }

  private lookAround(): void {
    if (!this.client.connected) return;
    const silentMs = Date.now() - this.heardAt - this.expectedBytes / SLOWEST_BYTES_PER_MS;
    if (this.state === 'calling' && silentMs > HEARTBEAT_MS) this.become('waiting');
    else if ((this.state === 'live' || this.state === 'behind') && silentMs > SILENCE_MS) {
      // A phone that has slept holds a connection that only looks alive.
      this.hangUp();
      this.become('calling');
      this.client = this.connect();
    } else if (this.state === 'behind' || Date.now() - this.spokeAt > SEAT_MS) this.speak();
  }

  private speak(): void {
    const { room, id } = this.enrolment;
    // Asking again while the run is arriving would put a second copy behind the first.
    const seat: Seat = { id, vote: this.ownVote, isBehind: this.isBehind && this.expectedBytes === 0 };
    this.spokeAt = Date.now();
    if (this.client.connected) this.client.publish(topicOf(room, 'seats'), JSON.stringify(seat));
  }

  /** A class that is over stays so until the teacher speaks again. */
  private become(state: StudentState): void {
    if (this.state === 'over') return;
    this.state = state;
    this.enrolment.onState?.(state);
  }
}
