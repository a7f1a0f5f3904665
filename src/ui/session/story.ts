import { prefersReducedMotion } from '../../client/client.ts';
import type { StoryEvent } from '../../model/channel/source.ts';
import { splitKey } from '../../model/objects/keys.ts';
import { WORKLOAD_KINDS } from '../../model/objects/kinds.ts';
import type { Beat, Telling, Told } from '../../model/protocol/story.ts';
import { beatText } from '../../words/first-words.ts';
import { AFTER_MOTION_MS, readingMs } from '../../words/reading-time.ts';
import { perSession } from './per-session.ts';
import { preferences } from './preferences.ts';
import { seek } from './seek.ts';
import type { Session } from './session.ts';
import type { StoryState, ToldBeat } from './story-state.ts';
import { type KnownStory, keptBy, ToldStories } from './told-stories.ts';

export type * from './story-state.ts';

// --- what the reader asks for ----------------------------------------------------------------------------------------

export const nextBeat = (session: Session): void => session.source.beat('next', prefersReducedMotion());

export function previousBeat(session: Session): void {
  const state = session.story.getState();
  const before = lastBefore(state);
  if (before !== undefined && before.story !== state.told?.story) goToTold(session, before);
  else session.source.beat('previous', prefersReducedMotion());
}

/** To the beat at that place of the present story. */
export const goToBeat = (session: Session, place: number): void => session.source.beat(place, prefersReducedMotion());

/** Back to the moment of something that was told, in whichever story. */
export function goToTold(session: Session, { story: id, beat, at }: ToldBeat): void {
  if (session.story.getState().story?.id === id) goToBeat(session, beat);
  else seek(session, at);
}

/** Also while nothing of the story has been found yet; and in the past, where another story comes after this one. */
export function hasNextBeat({ story: present, told, list }: StoryState): boolean {
  if (told === undefined) return false;
  if (present === undefined || !present.isWhole || told.beat < present.beats.length - 1) return true;
  return list.some(({ since }) => since > present.since);
}

/** The step that is told, even if it is outdated. After a read, the one before stands until the next one comes. */
export function stepIn({ story, told, earlier }: Pick<StoryState, 'story' | 'told' | 'earlier'>): Beat | undefined {
  if (story === undefined || told === undefined) return undefined;
  if (told.beat >= 0) return story.beats[told.beat];
  const goesOn = story.keeps === 'sentence' && (!story.isWhole || story.beats.length > 0);
  return goesOn ? earlier?.at(-1) : undefined;
}

/** The step whose sentence stands while a burst plays through: its first, until the reader has changed a workload or a pod. */
export function headOfBurst({ story: present, told }: Pick<StoryState, 'story' | 'told'>): Beat | undefined {
  if (told?.burstFrom === undefined || told.isShown) return undefined;
  const played = present?.beats.slice(told.burstFrom, told.beat + 1) ?? [];
  return played.findLast(changesWorkload) ?? played[0];
}

const changesWorkload = ({ actor, objects: [key] }: Beat): boolean =>
  actor === 'user' && key !== undefined && [...WORKLOAD_KINDS, 'Pod'].includes(splitKey(key).kind);

/** Whether the newest story is told, wherever in it the cluster is. */
export const isNewestStory = ({ story: present, list }: StoryState): boolean =>
  present !== undefined && list.every(({ since }) => since <= present.since);

/** The keys of the objects that the reader has acted on in this branch, the latest first. */
export function touchedIn(session: Session): string[] {
  const { stories, since } = narratorOf(session);
  const { run, branch, now } = session.mirror;
  const told = run === stories.run ? stories.of(branch).filter((one) => one.since >= since && one.since <= now) : [];
  return told.toReversed().flatMap(({ beats }) => beats.find(({ actor }) => actor === 'user')?.objects ?? []);
}

export const hasPreviousBeat = (state: StoryState): boolean => lastBefore(state) !== undefined;

/** What was told before the present beat, in this story or in the one before it. */
function lastBefore({ told, story: present, list }: StoryState): ToldBeat | undefined {
  if (told === undefined || present === undefined) return undefined;
  return list.findLast(({ story: id, beat, since }) => (id === told.story ? beat < told.beat : since < present.since));
}

/** How much is told, from now on; remembered. */
export function tell(session: Session, telling: Telling): void {
  preferences.setState({ telling });
  session.source.tell(telling);
}

// --- what the engine says --------------------------------------------------------------------------------------------

/** What is needed to keep the story store up to date, and is not shown itself. */
interface Narrator {
  readonly stories: ToldStories;
  /** Virtual time from which on stories are told. */
  since: number;
  /** The run and the epoch in which that was decided. */
  decidedIn?: { readonly run: number; readonly epoch: number };
  /** The run and branch that the list is of. */
  where: string;
  /** Real time at which the present sentence came. */
  beganAt: number;
  /** The beats of the last story that was whole and had any. */
  lastBeats?: readonly Beat[];
  timer?: ReturnType<typeof setTimeout>;
  /** Whoever leads through the story, and waits for the present step to be read. */
  onRead?: () => void;
}

const narratorOf = perSession((): Narrator => ({ stories: new ToldStories(), since: 0, where: '', beganAt: 0 }));

/** Keeps the story store in step with playback, the branches and the reading pace. */
export function followStories(session: Session): void {
  session.past.subscribe(({ view }) => {
    if (view === undefined) return;
    narratorOf(session).stories.know(view.branches);
    update(session);
  });
  session.playback.subscribe(({ told }) => {
    const before = session.story.getState().told;
    if (isSamePlace(told, before) && narratorOf(session).where === `${session.mirror.run} ${session.mirror.branch}`)
      return;
    update(session);
  });
  session.playback.subscribe((now, before) => {
    if (now.playing !== before.playing || now.speed !== before.speed) goOnInTime(session);
  });
  const stop = preferences.subscribe((now, before) => {
    if (now.pace !== before.pace) update(session);
  });
  session.closed.addEventListener('abort', stop);
}

/** What was done before is not told: it only sets the stage. */
export function tellSince(session: Session, at: number): void {
  const { run, epoch } = session.mirror;
  Object.assign(narratorOf(session), { since: at, decidedIn: { run, epoch }, lastBeats: undefined });
  update(session);
}

/** Takes in beats that the engine has found by looking ahead. */
export function hearStory(session: Session, news: StoryEvent): void {
  narratorOf(session).stories.hear(news);
  update(session);
}

const isSamePlace = (one: Told | undefined, other: Told | undefined): boolean =>
  one?.story === other?.story &&
  one?.beat === other?.beat &&
  one?.isShown === other?.isShown &&
  one?.isOutdated === other?.isOutdated &&
  one?.burstFrom === other?.burstFrom &&
  one?.isOverrun === other?.isOverrun &&
  one?.isRushed === other?.isRushed;

/** A story that is not told does not go on. So nothing is held back in another run, or after a rewind into the preparation. */
function hasLeftPreparedRun({ mirror }: Session, { since, decidedIn }: Narrator): boolean {
  if (decidedIn === undefined) return false;
  return mirror.run !== decidedIn.run || (mirror.epoch !== decidedIn.epoch && mirror.now < since);
}

function update(session: Session): void {
  const narrator = narratorOf(session);
  if (hasLeftPreparedRun(session, narrator)) narrator.since = 0;
  const { newest, told: position } = session.playback.getState();
  narrator.where = `${session.mirror.run} ${session.mirror.branch}`;
  const known = session.mirror.run === narrator.stories.run ? narrator.stories.of(session.mirror.branch) : [];
  const all = known.filter((one) => one.since >= narrator.since);
  // Of one that has just begun nothing may be known yet.
  const told = known.length > all.length && !all.some(({ id }) => id === position?.story) ? undefined : position;
  const present = all.find(({ id }) => id === told?.story);
  const kept = present?.keeps && keptBy(present, all);
  const earlier = kept?.flatMap(({ beats }) => beats);
  const beat = told?.isOutdated ? undefined : stepIn({ story: present, told, earlier });
  const hasHappened = ({ at, story: id, beat: place }: ToldBeat): boolean =>
    at <= newest || (id === told?.story && place <= told.beat);
  const list = all.flatMap(linesOf).filter(hasHappened);
  const { beat: before, told: wasTold } = session.story.getState();
  const staged = stagedBeats(narrator, position, present);
  session.story.setState({
    story: present,
    kept,
    earlier,
    staged,
    told,
    beat,
    list,
    standsMs: beat === undefined ? 0 : standsMs(beat),
  });
  // The reader follows the motion first, so the reading time begins again when that is over.
  if (beat !== before || told?.isShown !== wasTold?.isShown) narrator.beganAt = performance.now();
  goOnInTime(session);
}

function standsMs(beat: Beat): number {
  const { lead, rest } = beatText(beat.fact);
  return readingMs(`${lead} ${rest}`, preferences.getState().pace, beat);
}

/** Every command begins a story. Until that is known to need other layers, those of the last one stay open. */
function stagedBeats(narrator: Narrator, told: Told | undefined, story: KnownStory | undefined): StoryState['staged'] {
  if (told === undefined) narrator.lastBeats = undefined;
  if (story === undefined || story.beats.length === 0) return narrator.lastBeats;
  if (!story.isWhole) return [...(narrator.lastBeats ?? []), ...story.beats];
  narrator.lastBeats = story.beats;
  return story.beats;
}

/** The steps in the order in which they happened. A recovery is told once it is certain, but is dated when it began. */
export const historyOf = ({ list }: StoryState): (ToldBeat & { readonly date: number })[] =>
  list
    .map((step) => ({ ...step, date: (step.fact.say === 'requests-healed' && step.fact.since) || step.at }))
    .sort((one, other) => one.date - other.date);

const linesOf = ({ id, since, beats }: KnownStory): ToldBeat[] =>
  beats.map(({ fact, to }, place) => ({ story: id, beat: place, fact, at: to, since }));

// --- going on by itself ----------------------------------------------------------------------------------------------

/** Calls back once, when the present step has been shown and read. What comes back cancels that. */
export function onceRead(session: Session, onRead: () => void): () => void {
  const narrator = narratorOf(session);
  narrator.onRead = onRead;
  narrator.beganAt = performance.now();
  goOnInTime(session);
  return () => {
    if (narrator.onRead !== onRead) return;
    narrator.onRead = undefined;
    goOnInTime(session);
  };
}

/** While it plays, the next beat comes when this one has been there for long enough. */
function goOnInTime(session: Session): void {
  const narrator = narratorOf(session);
  clearTimeout(narrator.timer);
  const state = session.story.getState();
  const { playing, speed } = session.playback.getState();
  const playsOn = playing && speed === 'story' && hasNextBeat(state);
  if (state.told?.isShown === false || !(playsOn || narrator.onRead)) return;
  const goOn = (): void => {
    const { onRead = () => session.source.beat('onward', prefersReducedMotion()) } = narrator;
    narrator.onRead = undefined;
    onRead();
  };
  narrator.timer = setTimeout(goOn, Math.max(narrator.beganAt + state.standsMs - performance.now(), AFTER_MOTION_MS));
}
