import { isReady } from '../../../model/api/conditions.ts';
import type { Pod } from '../../../model/api/generated/types.ts';
import type { MessageView } from '../../../model/cluster.ts';
import { statusesOf } from '../../../model/pods/pod-status.ts';
import type { Beat } from '../../../model/protocol/story.ts';
import type { BeatFact } from '../../../words/beat-facts.ts';
import { deepEqual } from '../../api/share.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { type Address, componentOf, type Message } from '../../kernel/types.ts';
import type { Happening } from '../happenings/happening.ts';
import { viewMessage } from '../labels.ts';
import { factFor } from '../why.ts';
import { creditsOf } from './actors.ts';
import { brokenIn, type Closing, readinessOf, refusedIn, stuckAmong } from './apps.ts';
import { isIn } from './categories.ts';
import { factOf } from './facts.ts';
import { Flights } from './flights.ts';
import { actionOf, type Group } from './group.ts';
import { appsOf, distinct } from './lists.ts';
import type { Outline } from './outline.ts';
import { rolloutDone } from './replicas.ts';
import type { RequestWatch } from './requests.ts';
import { type App, isWorkload, keyOf, type StoryContext } from './scene.ts';
import { namedIn, objectsOf } from './subjects.ts';
import { blockedDrain } from './threads/evictions.ts';
import { isAftermath, type Topic } from './topic.ts';
import { hasMessage, reportOf, SHORTEST_STEP_MS, Turns } from './turns.ts';
import { waitBefore } from './wait-reason.ts';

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
  private readonly scene: StoryContext;
  private readonly flights: Flights;
  private readonly turns: Turns;
  /** Up to when everything has been told. */
  private until: number;
  /** What was said and of what, with the action that it last followed from. */
  private readonly said = new Map<string, number | undefined>();
  /** Whether something that had failed has only failed again since the last news. */
  hasFailures = false;
  private again: Group<Topic>[] = [];
  /** News that the outline has left out since the last step. */
  private untold: Group<Topic>[] = [];
  /** Apps for which pods were created or could not be, also by an earlier act that is not finished. */
  private readonly started: Map<string, App>;
  private readonly refusedEvictions: Group<Topic>[] = [];

  private readonly kernel: Kernel;
  private readonly requests: RequestWatch;
  private readonly outline: Outline | undefined;
  private readonly isInFull: boolean;

  /** Without an outline every part is told, and answers are shown too. */
  constructor(
    kernel: Kernel,
    scene: StoryContext,
    requests: RequestWatch,
    outline: Outline | undefined,
    unfinished: readonly App[],
  ) {
    this.requests = requests;
    this.kernel = kernel;
    this.outline = outline;
    this.isInFull = outline === undefined;
    this.scene = scene;
    this.flights = new Flights(kernel);
    this.turns = new Turns(scene, kernel);
    this.until = kernel.now;
    this.started = new Map(unfinished.map((app) => [app.key, app]));
  }

  /** When the last thing happened that no step tells. */
  get untoldUntil(): number {
    return this.untold.reduce((latest, { last }) => Math.max(latest, last), 0);
  }

  /** Whether it was news. `later` is what has happened too, and whose turn is still to come. */
  tell(group: Group<Topic>, later: readonly Group<Topic>[]): boolean {
    this.turns.begin(group, later);
    const isNews = this.tellGroup(group);
    this.turns.end();
    return isNews;
  }

  private tellGroup(group: Group<Topic>): boolean {
    this.turns.showAt(this.endOf([group]), [group]);
    const fact = factOf(group, this.scene);
    if (fact === undefined) return false;
    this.remember(fact, group);
    const isNews = this.isNews(fact, group);
    const hadPlan = this.outline?.apps !== undefined;
    const said =
      isNews || hadPlan ? (this.outline ? this.outline.edit(fact, group, this.beats.length) : fact) : undefined;
    const hasPlan = this.outline?.apps !== undefined;
    if (said === undefined || !(isNews || hasPlan)) {
      if (hasPlan && isNews) this.untold.push(group);
      else if (!hasPlan && this.goesOn(group.topic)) this.again.push(group);
      return isNews;
    }
    // In the middle of what goes on one after the other a new thing comes first, and the rest is told at its end.
    if (!this.goesOn(group.topic)) this.tellAgain();
    if (group.list[0]?.what === 'requests') this.addOfRequests(said, group.last);
    else this.add(said, [group]);
    return true;
  }

  /** Keeps what the last step may need. */
  private remember({ say }: BeatFact, group: Group<Topic>): void {
    if (say === 'eviction-refused') this.refusedEvictions.push(group);
    const starts = group.list.filter(
      ({ what, key = '', object }) =>
        what === 'pod-made' || (what === 'desired-state-stored' && object !== undefined && isWorkload(key)),
    );
    for (const app of appsOf(starts, this.scene)) this.started.set(app.key, app);
  }

  private isNews(fact: BeatFact, group: Group<Topic>): boolean {
    // One fault that hits several parts at once is said once.
    if (group.topic === 'outside' && group.first > this.until) this.said.clear();
    // An app that keeps failing and coming back does so with other numbers each time, and is no news for that.
    const isOfRequests = group.list[0]?.what === 'requests';
    const isOfSubject = this.goesOn(group.topic) || FAILS.has(group.topic);
    const saying =
      isOfRequests || fact.say === 'evictions-begin'
        ? fact.say
        : isOfSubject
          ? `${fact.say} ${this.subjectOf(group)}`
          : JSON.stringify(fact);
    // Every part is told as often as it acts, unless it only fails again.
    const isToldOnce = isOfRequests || isOfSubject || !this.isInFull || fact.say === 'eviction-refused';
    const action = actionOf(group);
    const isOfOtherAction = action !== undefined && (this.said.get(saying) ?? action) !== action;
    if (this.said.has(saying) && isToldOnce && !isOfOtherAction) {
      this.hasFailures ||= FAILS.has(group.topic);
      return false;
    }
    this.said.set(saying, action);
    if (!isOfRequests) this.hasFailures = false;
    return true;
  }

  private addOfRequests(fact: BeatFact, at: number): void {
    const from = this.until;
    this.until = Math.max(from, at);
    this.scene.effects.showUsers(this.until);
    const objects = fact.say === 'requests-fail' && fact.node !== undefined ? [`Node//${fact.node}`] : [];
    const about = {
      actor: 'users',
      actors: [],
      parts: [],
      controllers: [],
      objects: [...objects, ...this.scene.askedByUsers()],
      messages: [],
    };
    this.beats.push({
      fact,
      from,
      to: this.until,
      ...about,
      ...this.turns.tell([], from, this.until),
      isOfRequests: true,
    });
  }

  /** Whether what happens once more is told together, at its end. */
  private goesOn(topic: Topic): boolean {
    return !this.isInFull && GOES_ON.has(topic);
  }

  /** Nothing more will come. A story that is cut short does not say how it ended. */
  end(last: BeatFact | undefined, now: number | undefined, isCutShort: boolean): void {
    this.tellAgain(true);
    const hasOutcome = !isCutShort && this.tellOutcome();
    if (!isCutShort && now !== undefined) this.correctLastCount(now);
    if (last !== undefined && !hasOutcome && this.hasRoom) this.add(last, [], now);
    const at = Math.min(now ?? this.until, this.until + LATER_MS);
    const sum = this.beats.length > 1 && this.hasRoom && !hasOutcome ? this.requests.sum(at) : undefined;
    if (sum !== undefined) this.addOfRequests(sum, at);
    // What the last step has held back has not become a step after all.
    const final = this.beats.pop();
    const heldBack = final?.heldBack?.filter(({ until }) => until <= final.to);
    if (final !== undefined) this.beats.push(heldBack ? { ...final, heldBack } : final);
  }

  private get hasRoom(): boolean {
    return this.outline?.hasRoom(this.beats.length) ?? true;
  }

  /** Says what stands in the way of what was asked for; false when nothing does. */
  private tellOutcome(): boolean {
    const { scene, outline, untold } = this;
    const drain = blockedDrain(
      this.refusedEvictions.flatMap(({ list }) => list),
      scene,
    );
    if (drain !== undefined) {
      this.add(drain, this.refusedEvictions.slice(1));
      return true;
    }
    const apps = outline?.apps ?? [...this.started.values()];
    // Whether they are stuck shows at the very end; the step has to end at a moment when that can be seen.
    scene.showAt(this.kernel.now);
    const atLast = stuckAmong(apps, scene);
    if (atLast === undefined) {
      scene.showAt(this.endOf(untold));
      const readied = untold.flatMap(({ topic, list }) => (topic === 'ready' ? list : []));
      if (outline?.isOpen && readied.length > 0 && !this.isBetweenRestarts(readied))
        this.add(readinessOf(apps, scene), untold);
      return [refusedIn(scene), brokenIn(scene)].filter((closing) => this.close(closing)).length > 0;
    }
    // What was refused is often what a pod waits for.
    this.close(refusedIn(scene), this.until);
    scene.showAt(this.endOf(untold));
    const early = stuckAmong(apps, scene);
    const isSeenEarly = JSON.stringify(early) === JSON.stringify(atLast);
    const { app, fact } = atLast;
    // The step before has just said it.
    if (isSeenEarly && fact.say === 'app-stuck' && fact.others === 0 && this.beats.at(-1)?.fact.say === 'pods-unplaced')
      return true;
    this.add(fact, [], isSeenEarly ? this.endOf(untold) : this.kernel.now);
    const pods = scene.podsOf(app).filter((pod) => !isReady(pod));
    const reporters = distinct(pods, ({ spec }) => (spec.nodeName ? `kubelet@${spec.nodeName}` : undefined));
    const beat = this.beats.pop() as Beat;
    this.beats.push({
      ...beat,
      ...(reporters.length > 0 && { actors: reporters, parts: reporters, controllers: [] }),
      objects: [...new Set([...pods.map(keyOf), app.key, ...namedIn(fact, app.key.split('/')[1] ?? '')])],
      ...(beat.to - beat.from >= LATER_MS && { laterMs: beat.to - beat.from }),
    });
    return true;
  }

  /** The last step stands until the end, but it may have counted the extra pod of a rollout. */
  private correctLastCount(now: number): void {
    const last = this.beats.at(-1);
    if (last?.fact.say !== 'apps-ready') return;
    const apps = this.outline?.apps ?? [...this.started.values()];
    this.scene.showAt(now);
    const fact = readinessOf(apps, this.scene);
    if (fact.say !== 'apps-ready' || fact.apps !== last.fact.apps || fact.ready >= last.fact.ready) return;
    this.close({ fact, objects: apps.map(({ key }) => key) }, Math.max(now, this.until));
  }

  /** Adds a step that no message leads to; false when there is none. */
  private close(closing: Closing | undefined, at = this.endOf(this.untold)): boolean {
    if (closing === undefined) return false;
    const { fact } = closing;
    // The step before has just said it.
    if (fact.say === 'objects-refused' && fact.count === 1 && this.beats.at(-1)?.fact.say === 'refused') return true;
    this.beats.push({ ...closing, from: this.until, to: at, actors: [], parts: [], controllers: [], messages: [] });
    this.until = at;
    return true;
  }

  /** Whose pods, which Service, which machine: the same again is no news. */
  private subjectOf({ list, topic }: Group<Topic>): string {
    const hasSubject = topic === 'crashed' || (topic === 'leaving' && list.some(({ what }) => what === 'pod-ending'));
    const subjects = distinct(list, (happening) => {
      const { key, host, detail, what } = happening;
      // The endpoints that follow a crash or a deletion may come in its group or in the next, and make it no other one.
      if (what === 'address-given' || (hasSubject && isAftermath(happening, topic))) return undefined;
      if (what === 'cut-off') return detail;
      if (key === undefined) return what === 'image-asked' ? detail : host;
      return key.startsWith('Pod/') ? this.scene.appOf(key).key : key;
    });
    return subjects.sort().join(' ');
  }

  /** What went on as before, one after the other, is one beat. */
  private tellAgain(isLast = false): void {
    const groups = this.again;
    this.again = [];
    const count = (topic: Topic): number =>
      groups.filter((group) => group.topic === topic).reduce((sum, { list }) => sum + list.length, 0);
    const pods = count('made');
    const crashes = count('crashing');
    if (pods + crashes === 0 && !(isLast && count('ready') > 0)) return;
    this.turns.showAt(this.endOf(groups), groups);
    if (pods + crashes === 0) {
      // The last count that was told is not where the story ends.
      const list = groups.flatMap((group) => (group.topic === 'ready' ? group.list : []));
      if (this.isBetweenRestarts(list)) return;
      const fact = factOf({ ...(groups[0] as Group), topic: 'ready', list }, this.scene);
      if (fact !== undefined && !deepEqual(fact, this.beats.at(-1)?.fact)) this.add(fact, groups);
      return;
    }
    const ended = groups.flatMap(({ list }) => list).filter(({ what }) => what === 'pod-ending');
    const isReplacing = count('leaving') > 0;
    this.add(rolloutDone(ended, this.scene) ?? { say: 'again', pods, crashes, isReplacing }, groups);
  }

  /** Pods that a probe keeps restarting are ready for a while each time, which is no ending. */
  private isBetweenRestarts(readied: readonly Happening[]): boolean {
    return readied.some(
      ({ what, key = '', object }) =>
        what === 'pod-ready' &&
        this.scene.hasFailedProbe(key) &&
        statusesOf(object as Pod).some(({ restartCount }) => restartCount > 1),
    );
  }

  /** When a step that tells of these groups ends. */
  private endOf(groups: readonly Group<Topic>[]): number {
    const ends = groups.map((group) =>
      Math.max(group.last + (group.topic === 'leader' ? HEARS_MS : 0), reportOf(group, this.scene)?.at ?? 0),
    );
    return ends.reduce(
      (latest, end) => Math.max(latest, end),
      this.until + (groups.some(hasMessage) ? SHORTEST_STEP_MS : 0),
    );
  }

  private add(fact: BeatFact, groups: readonly Group<Topic>[], end = this.until): void {
    const happenings = groups.flatMap(({ list }) => list);
    const from = this.until;
    const to = Math.max(end, this.endOf(groups));
    this.turns.showAt(to, groups);
    this.untold = this.untold.filter(({ last }) => last > to);
    const messages = this.flights.to(
      happenings.map(({ message }) => message),
      this.isInFull,
    );
    const begins = groups.reduce((earliest, { first }) => Math.min(earliest, first), to);
    const laterMs = begins - from;
    const isLater = groups.length > 0 && laterMs >= LATER_MS && !isIn('sums-up-rounds', fact.say);
    const before = this.beats.at(-1);
    const credits = creditsOf(happenings);
    const objects = objectsOf(fact, groups.flatMap(withoutOtherPods), this.scene, this.outline?.apps);
    this.until = to;
    this.beats.push({
      fact,
      from,
      to,
      ...credits,
      parts: partsOf(credits.actors, happenings, messages),
      ...(groups.length === 0 && { actors: before?.actors ?? [], parts: before?.parts ?? [] }),
      objects,
      // What led to it long before is no part of what is seen.
      messages: messages.filter(({ dueAt }) => !isLater || dueAt > begins - LATER_MS).slice(0, MAX_MESSAGES),
      ...this.turns.tell(groups, from, to),
      ...(isLater && { laterMs, meanwhile: this.requests.beside({ fact, objects, from, to }) }),
      ...(isLater && waitBefore(happenings, from, this.scene, this.kernel)),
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
      actor: view.actor ?? componentOf(sender),
      actors: [sender],
      parts: [sender, receiver],
      controllers: view.actor === undefined ? [] : [view.actor],
      objects: view.objects ?? [],
      messages: [view],
      hops: [{ messages: [view], from: Math.max(from, sentAt), to: this.until }],
      ...(sentAt - from >= LATER_MS && { laterMs: sentAt - from }),
    });
  }
}

/** The aftermath of a step may include pods that something else has ended. */
const withoutOtherPods = ({ list, topic }: Group<Topic>): readonly Happening[] =>
  list.filter((one) => !(isAftermath(one, topic) && one.key?.startsWith('Pod/')));

/** Who acts, and whom it concerns. */
function partsOf(
  actors: readonly Address[],
  happenings: readonly Happening[],
  messages: readonly MessageView[],
): readonly Address[] {
  const acting = [...actors, ...happenings.map(({ by }) => by)];
  return [...new Set([...acting, ...messages.flatMap(({ from, to }) => [from, to])])];
}
