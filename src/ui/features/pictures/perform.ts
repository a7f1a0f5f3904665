/** Carries out what the reader does in the picture of an idea. */
import type { Speed } from '../../../model/playback.ts';
import type { Action, Attempt, Example, PictureAction } from '../../../scene/kit/scene.ts';
import { attemptOf, commandOf, scale } from '../../../scene/kit/sheet/acts.ts';
import { loadPicture } from '../../../scene/pictures.ts';
import { STAGE_TEXT } from '../../kit/picture-text.ts';
import { focusPrompt } from '../../kit/prompt.ts';
import type { StartOptions } from '../../kit/start.ts';
import { attempt, createCluster } from '../../session/cluster.ts';
import { perSession } from '../../session/per-session.ts';
import { isPast } from '../../session/playback.ts';
import type { Session } from '../../session/session.ts';
import { tellSince } from '../../session/story.ts';
import { openView, setChoice } from '../../session/view.ts';
import { when } from '../../session/when.ts';
import { call, lessonStore } from '../lesson/store.ts';
import { addressNow } from '../runs/kept.ts';
import { runInTerminal } from '../terminal/run.ts';
import { terminalsStore } from '../terminal/terminals.ts';
import { beginWithFewControls, hasFewControls } from './few-controls.ts';
import { openPicture } from './open.ts';
import { LEVELS, SHOP, SHOP_OBJECTS, type Suggested } from './suggested.ts';

type Scaling = Extract<Action, { do: 'scale' }>;

interface Watching {
  /** The speed of the picture that is open, and the last one that a picture has set. */
  speed?: Speed;
  set?: Speed;
  /** The run as an example and the picture's controls have left it. It can be replaced without asking. */
  example?: string;
}

const watchingOf = perSession((): Watching => ({}));

/** Changes with every act and every line in the terminal. */
const workOf = (session: Session): string =>
  JSON.stringify([session.mirror.run, session.mirror.marks.length, terminalsStore(session).getState().typedAt]);

function noteAsExample(session: Session): void {
  watchingOf(session).example = workOf(session);
}

/** The mark of the last act arrives with a later frame. */
const noteAsExampleSoon = (session: Session): void => void setTimeout(() => noteAsExample(session), REDRAWN_MS);

function hasOwnWork(session: Session): boolean {
  const isUsed = session.mirror.marks.length > 0 || terminalsStore(session).getState().typedAt !== undefined;
  return isPast(session.playback.getState()) || (isUsed && workOf(session) !== watchingOf(session).example);
}

export async function performInPicture(session: Session, action: PictureAction | Scaling): Promise<void> {
  if (action.do === 'scale') return scaleBy(session, action);
  if (action.do === 'pace') return setPace(session, action.speed);
  if (action.do === 'example') return startExample(session, action.example);
  await carryOut(session, action);
  // Until the view has drawn the result, it keeps showing what was dragged or typed.
  if (action.do !== 'acts') setTimeout(() => forget(session, action.name, action.value), REDRAWN_MS);
}

const REDRAWN_MS = 500;

function forget(session: Session, name: string, value: string): void {
  if (session.view.getState().choices[name] === value) setChoice(session, name, undefined);
}

/** A lesson, a class or an embed decides by itself how time runs. */
const isFreePlay = (session: Session): boolean =>
  lessonStore(session).getState().lesson === undefined && session.playback.getState().led === undefined;

/** A picture runs at its own speed unless the reader has chosen a fixed one, and leaves the speed as it found it. */
function setPace(session: Session, speed: Speed | undefined): void {
  const { source, playback } = session;
  const watching = watchingOf(session);
  const before = watching.speed;
  watching.speed = speed;
  // An example is set up without a story's pauses, and then takes the picture's speed.
  if (!isFreePlay(session) || session.view.getState().choices.preparing !== undefined) return;
  const present = playback.getState().speed;
  if (speed !== undefined && (present === 'story' || present === watching.set)) watching.set = speed;
  else if (speed !== undefined || present !== before || watching.set === undefined) return;
  source.speed(speed ?? 'story');
}

async function carryOut(session: Session, { acts, choices, command }: Attempt): Promise<void> {
  const { view, source, mirror } = session;
  const done = acts.length > 0 && { command: command ?? '', actedAt: String(mirror.now) };
  view.setState({ choices: { ...view.getState().choices, ...choices, ...done } });
  if (acts.length > 0 && isFreePlay(session)) source.play();
  // In a lesson the reader sees the command, and a task or a hand-in counts it as if it had been typed.
  const isTyped = view.getState().guided && command !== undefined && acts.every(commandOf);
  if (isTyped) return runInTerminal(session, command);
  if (view.getState().guided) source.play();
  const isExample = !hasOwnWork(session);
  for (const act of acts) {
    await attempt(session, act);
    if (view.getState().refusal !== null) return;
  }
  if (isExample) noteAsExampleSoon(session);
}

/** By then the command has run, and the picture shows its number. */
const SHOWN_AFTER_MS = 1_500;

/** For each workload, the latest number that was asked for and may not be in the picture yet. */
const askedOf = perSession(() => new Map<string, { readonly replicas: number }>());

/** Adds or removes a replica. Quick clicks add up, although the picture still shows the old number. */
async function scaleBy(session: Session, { key, replicas, by }: Scaling): Promise<void> {
  const asked = askedOf(session);
  const own = { replicas: Math.max(0, (asked.get(key)?.replicas ?? replicas) + by) };
  asked.set(key, own);
  const done = carryOut(session, attemptOf(scale(key, own.replicas)));
  if (!session.playback.getState().playing) session.source.play();
  await done;
  setTimeout(() => asked.get(key) === own && asked.delete(key), SHOWN_AFTER_MS);
}

/** While a run is being opened, the cluster that is shown looks unused, and an example would replace the reader's work. */
async function untilOpened({ past }: Session): Promise<void> {
  if (past.getState().loading === undefined) return;
  await when(past, ({ loaded }) => loaded !== undefined);
  // The run's own view and speed are restored first.
  await new Promise((resolve) => setTimeout(resolve));
}

async function startExample(session: Session, example: Example): Promise<void> {
  await untilOpened(session);
  if (hasOwnWork(session) && !confirm(STAGE_TEXT.replaces)) return;
  setChoice(session, 'preparing', 'yes');
  createCluster(session, { seed: 1, ...example.cluster }, { playing: false, speed: 1 });
  // The engine answers in order, so the new cluster is there when this returns.
  await call(session, 'pass', 1);
  await setUp(session, example);
  noteAsExample(session);
  noteAsExampleSoon(session);
}

/** Takes an example's steps in the present cluster. */
async function setUp(session: Session, { steps, subject, choices = {} }: Example, pauseMs = 0): Promise<void> {
  const { mirror, source, view } = session;
  const watching = watchingOf(session);
  const { run } = mirror;
  const [, idea = 'labels'] = view.getState().address.split('/');
  openView(session, ['idea', idea, subject ?? []].flat().join('/'));
  view.setState({ choices: { ...choices, preparing: 'yes' }, selection: null });
  // An act at the very end is the first thing that the reader watches.
  const last = steps.at(-1);
  const opening = last !== undefined && 'act' in last ? last : undefined;
  for (const step of opening === undefined ? steps : steps.slice(0, -1)) {
    if (mirror.run !== run) return;
    // Without time running, an act would never get its answer.
    if ('waitMs' in step) await call(session, 'pass', mirror.now + step.waitMs);
    else await Promise.all([attempt(session, step), source.play()]);
  }
  setChoice(session, 'preparing', undefined);
  watching.set = watching.speed ?? 1;
  source.speed(watching.set);
  source.play();
  if (pauseMs > 0) {
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
    // A picture that has only just been opened has told its speed by now.
    watching.set = watching.speed ?? 1;
    source.speed(watching.set);
  }
  if (opening !== undefined && mirror.run === run) await attempt(session, opening);
}

/**
 * Does what a suggestion says to the reader's shop, in the picture that shows it. A cluster without a shop gets one.
 * Only an unused cluster is replaced, unless a new `cluster` is asked for.
 */
export async function trySuggestion(
  session: Session,
  suggested: Suggested,
  cluster?: Example['cluster'],
): Promise<void> {
  const { mirror, view, source } = session;
  // A reader who has asked who does the work sees those parts replace a deleted pod.
  const showsParts = view.getState().choices.parts === LEVELS.parts.parts;
  const {
    idea,
    example: name,
    choices: own,
  }: Suggested = showsParts && suggested.idea === 'replicas' ? SHOP : suggested;
  const [{ examples }, { NEW_SHOP, stepsOnOwnShop }, shop] = await Promise.all([
    loadPicture(idea),
    import('./own-shop.ts'),
    loadPicture(SHOP.idea),
    untilOpened(session),
  ]);
  const example = examples.find((one) => one.name === name);
  const opening = shop.examples.find((one) => one.name === SHOP.example);
  if (example === undefined || opening === undefined || view.getState().choices.preparing !== undefined) return;
  const [hasShop, hasService] = SHOP_OBJECTS.map((key) => mirror.object(key) !== undefined);
  const isKept = cluster === undefined && (hasShop || hasOwnWork(session));
  if (isKept && !hasShop && hasService && !confirm(STAGE_TEXT.changes('Service shop'))) return;
  // The reader may have asked this picture for more detail.
  const parts = isKept && view.getState().address === `idea/${idea}` && view.getState().choices.parts;
  const choices: Example['choices'] = { ...example.choices, ...own, ...(parts === LEVELS.parts.parts && { parts }) };
  openPicture(session, `idea/${idea}`, choices.parts, view.getState().dockTab === 'terminal');
  const withShop = { ...example, steps: opening.steps.with(0, NEW_SHOP), cluster: cluster ?? opening.cluster };
  source.speed(1);
  if (!isKept) await startExample(session, withShop);
  else if (!hasShop) await setUp(session, withShop);
  if (cluster !== undefined) return;
  focusPrompt();
  const isExample = !hasOwnWork(session);
  const subject = idea === SHOP.idea ? undefined : SHOP_OBJECTS[0];
  await setUp(session, { ...example, choices, subject, steps: stepsOnOwnShop(mirror, suggested.idea) }, LOOK_FIRST_MS);
  if (isExample) noteAsExampleSoon(session);
}

/** The reader sees the picture for so long before a suggestion changes it. */
const LOOK_FIRST_MS = 900;

/** The shop and its customers, on the cluster and in the view that the page's address asks for. */
export async function openShop(session: Session, { options, view }: StartOptions): Promise<void> {
  if (view === LEVELS.shop.view) beginWithFewControls(session);
  await trySuggestion(session, SHOP, options);
  if (view !== LEVELS.shop.view) openView(session, view);
}

/** A newcomer's kept cluster comes back running, and as simple as it began. A link to a run or a lesson is left alone. */
export async function returnToShop(session: Session, restored: Promise<void>): Promise<void> {
  if (/[?#]/.test(addressNow())) return;
  beginWithFewControls(session);
  // While the run is replayed, the cluster that is shown is an empty one.
  setChoice(session, 'preparing', 'yes');
  await restored.finally(() => setChoice(session, 'preparing', undefined));
  const { address } = session.view.getState();
  if (!hasFewControls.getState()) return;
  if (address === LEVELS.shop.view) openPicture(session, address, LEVELS.shop.parts, true);
  tellSince(session, session.mirror.now);
  const watching = watchingOf(session);
  watching.set = watching.speed ?? 1;
  session.source.speed(watching.set);
  session.source.play();
}

/** The same picture for the shop of the first visit, which an example may then replace without asking. */
export function playWithShop(session: Session): void {
  openPicture(session, LEVELS.shop.view, LEVELS.shop.parts);
  beginWithFewControls(session);
  noteAsExample(session);
}

/** It brings the editor and its examples, which no other picture needs. */
export const openTemplate = async (session: Session): Promise<void> =>
  (await import('./own-operator.ts')).openOperator(session);
