import type { MessageView } from '../../../model/cluster.ts';
import type { Beat } from '../../../model/story.ts';
import type { BeatFact } from '../../../words/beat-facts.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { Address, Message } from '../../kernel/types.ts';
import { viewMessage } from '../labels.ts';
import { factFor } from '../why.ts';
import { distinct, factOf } from './facts.ts';
import { Flights } from './flights.ts';
import type { Group } from './group.ts';
import type { Happening } from './happening.ts';
import type { RequestWatch } from './requests.ts';
import type { Scene } from './scene.ts';
import type { Topic } from './topic.ts';

/** Time in which there was nothing to tell is worth a word from here on. */
const LATER_MS = 10_000;
/** A new leader has heard that it is one so long after that was written. */
const HEARS_MS = 20;
/** Words for the page to draw, not an archive. */
const MAX_MESSAGES = 400;
const FAILS: ReadonlySet<Topic> = new Set(['image', 'crashed', 'crashing', 'refused', 'cut-off', 'ended']);

/** What is told once for each of several that follow each other; anything else that happens again is no news. */
const GOES_ON: ReadonlySet<Topic> = new Set([
  'made',
  'placed',
  'containers',
  'ready',
  'leaving',
  'crashed',
  'crashing',
]);

/** Makes beats of what happened, in the order of time and without gaps between them. */
export class Teller {
  readonly beats: Beat[] = [];
  private readonly scene: Scene;
  private readonly flights: Flights;
  /** Up to when everything has been told. */
  private until: number;
  /** What was said, and of what. */
  private readonly said = new Set<string>();
  /** Whether something that had failed has only failed again since the last news. */
  hasFailures = false;
  private again: Group<Topic>[] = [];

  private readonly kernel: Kernel;
  private readonly requests: RequestWatch;
  private readonly isInFull: boolean;

  /** `isInFull`: answers are shown too. */
  constructor(kernel: Kernel, scene: Scene, requests: RequestWatch, isInFull: boolean) {
    this.requests = requests;
    this.kernel = kernel;
    this.isInFull = isInFull;
    this.scene = scene;
    this.flights = new Flights(kernel);
    this.until = kernel.now;
  }

  /** Whether it was news. */
  tell(group: Group<Topic>): boolean {
    const fact = factOf(group, this.scene);
    if (fact === undefined) return false;
    // One fault that hits several parts at once is said once.
    if (group.topic === 'outside' && group.first > this.until) this.said.clear();
    if (group.list[0]?.what === 'requests') return this.tellRequests(fact, group.last);
    const isOfSubject = this.goesOn(group.topic) || FAILS.has(group.topic);
    const saying = isOfSubject ? `${fact.say} ${this.subjectOf(group)}` : JSON.stringify(fact);
    // Every part is told as often as it acts, unless it only fails again.
    if (this.said.has(saying) && (isOfSubject || !this.isInFull)) {
      if (this.goesOn(group.topic)) this.again.push(group);
      this.hasFailures ||= FAILS.has(group.topic);
      return false;
    }
    this.said.add(saying);
    this.hasFailures = false;
    // In the middle of what goes on one after the other a new thing comes first, and the rest is told at its end.
    if (!this.goesOn(group.topic)) this.tellAgain();
    this.add(fact, [group]);
    return true;
  }

  /** An app that keeps failing and coming back does so with other numbers each time, and is no news for that. */
  private tellRequests(fact: BeatFact, at: number): boolean {
    if (this.said.has(fact.say)) return false;
    this.said.add(fact.say);
    this.tellAgain();
    this.addOfRequests(fact, at);
    return true;
  }

  private addOfRequests(fact: BeatFact, at: number): void {
    const from = this.until;
    this.until = Math.max(from, at);
    const objects = fact.say === 'requests-fail' && fact.node !== undefined ? [`Node//${fact.node}`] : [];
    const about = { actors: [], parts: [], objects: [...objects, ...this.scene.askedByUsers()], messages: [] };
    this.beats.push({ fact, from, to: this.until, ...about, isOfRequests: true });
  }

  /** Whether what happens once more is told together, at its end. */
  private goesOn(topic: Topic): boolean {
    return !this.isInFull && GOES_ON.has(topic);
  }

  /** Nothing more will come. */
  end(last: BeatFact | undefined, now: number | undefined): void {
    this.tellAgain();
    if (last !== undefined) this.add(last, [], now);
    const at = Math.min(now ?? this.until, this.until + LATER_MS);
    const sum = this.beats.length > 1 ? this.requests.sum(at) : undefined;
    if (sum !== undefined) this.addOfRequests(sum, at);
  }

  /** Whose pods, which Service, which machine: the same again is no news. */
  private subjectOf({ list }: Group): string {
    const subjects = distinct(list, ({ key, host, detail, what }) => {
      if (what === 'address-given') return undefined;
      if (what === 'cut-off') return detail;
      if (key === undefined) return what === 'image-asked' ? detail : host;
      return key.startsWith('Pod/') ? this.scene.appOf(key).key : key;
    });
    return subjects.sort().join(' ');
  }

  /** What went on as before, one after the other, is one beat. */
  private tellAgain(): void {
    const groups = this.again;
    this.again = [];
    const count = (topic: Topic): number =>
      groups.filter((group) => group.topic === topic).reduce((sum, { list }) => sum + list.length, 0);
    const [pods, crashes] = [count('made'), count('crashing')];
    if (pods + crashes > 0) this.add({ say: 'again', pods, crashes, isReplacing: count('leaving') > 0 }, groups);
  }

  private add(fact: BeatFact, groups: readonly Group[], end = this.until): void {
    const happenings = groups.flatMap(({ list }) => list);
    const from = this.until;
    const to = groups.reduce(
      (latest, { last, topic }) => Math.max(latest, last + (topic === 'leader' ? HEARS_MS : 0)),
      Math.max(end, from),
    );
    const messages = this.flights.to(
      happenings.map(({ message }) => message),
      this.isInFull,
    );
    const begins = groups.reduce((earliest, { first }) => Math.min(earliest, first), to);
    const laterMs = begins - from;
    const isLater = laterMs >= LATER_MS && fact.say !== 'again';
    const before = this.beats.at(-1);
    const actors = actorsOf(happenings);
    this.until = to;
    this.beats.push({
      fact,
      from,
      to,
      actors: groups.length === 0 ? (before?.actors ?? []) : actors,
      parts: groups.length === 0 ? (before?.parts ?? []) : partsOf(happenings, messages),
      objects: distinct(happenings, ({ key }) => key),
      // What led to it long before is no part of what is seen.
      messages: messages.filter(({ dueAt }) => !isLater || dueAt > begins - LATER_MS).slice(0, MAX_MESSAGES),
      ...(isLater && { laterMs, meanwhile: this.requests.during(from, to) }),
    });
  }

  /** One message is one beat. */
  tellMessage(message: Message): void {
    const { from: sender, to: receiver, sentAt, dueAt } = message;
    const fact = factFor(this.kernel, message);
    const view = viewMessage(message, (id) => this.kernel.message(id));
    const from = this.until;
    this.until = Math.max(from, dueAt);
    this.beats.push({
      fact: { say: 'message-told', label: view.label, fact },
      from,
      to: this.until,
      actors: [sender],
      parts: [sender, receiver],
      objects: view.objects ?? [],
      messages: [view],
      ...(sentAt - from >= LATER_MS && { laterMs: sentAt - from }),
    });
  }
}

/** Whoever only gives an address to a pod helps those who run it. */
function actorsOf(happenings: readonly Happening[]): readonly Address[] {
  const main = happenings.filter(({ what }) => what !== 'address-given');
  return distinct(main.length > 0 ? main : happenings, ({ by }) => by);
}

/** Who acts, and whom it concerns. */
function partsOf(happenings: readonly Happening[], messages: readonly MessageView[]): readonly Address[] {
  const acting = [...actorsOf(happenings), ...happenings.map(({ by }) => by)];
  return [...new Set([...acting, ...messages.flatMap(({ from, to }) => [from, to])])];
}
