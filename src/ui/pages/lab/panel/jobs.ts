/** Works through what the reader has pressed, in order. */

import type { Command } from '../../../../labs/commands.ts';
import type { ExcerptOffer, Step } from '../../../../labs/offers.ts';
import { withValues } from '../../../../labs/placeholder-values.ts';
import type { Job, NeededFile } from '../../../../labs/saved-lab.ts';
import { arrivalAt } from '../../../../labs/settings.ts';
import { absolutePath, type Desk, type Ending, isNested, suitsNestedShell, Typist } from '../../../../labs/typist.ts';
import { LAPTOP_HOME } from '../../../../model/laptop.ts';
import type { TerminalView } from '../../../../model/protocol/terminal.ts';
import { allOf } from '../../../../words/lists.ts';
import { nodeBehindLocalhost } from '../../../features/browser/request.ts';
import { openPath, saveTab } from '../../../features/editor/laptop-files.ts';
import { isEdited } from '../../../features/editor/tabs.ts';
import { lastCommandAt, lookAt } from '../../../features/terminal/run.ts';
import { act, showTerminal, terminalsStore } from '../../../features/terminal/terminals.ts';
import { showTool } from '../../../session/dock.ts';
import { draftsStore } from '../../../session/drafts.ts';
import { perSession } from '../../../session/per-session.ts';
import type { Session } from '../../../session/session.ts';
import { remember } from '../../../session/typed.ts';
import type { JobState } from '../api.ts';
import { reads, sourceOf } from './needed-files.ts';
import { choose } from './questions.ts';
import { labStore, moment, notify, setState } from './store.ts';
import { TEXT } from './text.ts';
import { completed, podsIn, valuesIn } from './values.ts';

/** The id of the job that the author's settings give to a new cluster. */
export const SET_UP = 'set-up';
/** Nobody has to wait for a set-up in real time. */
const FAST = 10;
/** A command that has kept later presses waiting for so long ends at that speed too. */
const HURRY_AFTER_MS = 5_000;

function deskOf(session: Session): Desk {
  const terminals = terminalsStore(session);
  return {
    current: () => terminals.getState().current,
    show: (terminal) => showTerminal(session, terminal),
    look: (terminal) => lookAt(session, terminal),
    lastCommand: (terminal) => lastCommandAt(session, terminal),
    read: async (path) => (await session.source.query({ ask: 'laptopFile', path })) ?? undefined,
    files: async () => (await session.source.query({ ask: 'laptop' })).files,
    pods: async () => podsIn(session),
    async mayReplace(path) {
      if (labStore(session).getState().savedFiles.includes(path)) return true;
      const { exists, replace, keep } = TEXT.files;
      return (await choose(session, exists(path.replace(`${LAPTOP_HOME}/`, '')), replace, keep)) === true;
    },
    act(input) {
      const { size, current } = terminals.getState();
      const isShown = input.act === 'type' && input.terminal === current;
      if (isShown) remember(session, recallable([input.text.slice(0, -1)]));
      void act(session, input.act === 'type' && size ? { ...input, size } : input);
    },
    tellOfCopy: (copy) => labStore(session).setState({ remark: TEXT.keptCopy(copy) }),
    async pause() {
      await moment();
      hurryIfBehind(session);
      return session.mirror.now;
    },
  };
}

/** Commands as the one line at the prompt can hold them. */
export const recallable = (commands: readonly string[]): string[] =>
  commands.map((command) => command.replace(/\s*\\\n\s*/g, ' ')).filter((command) => !command.includes('\n'));

const typistOf = perSession((session) => new Typist(deskOf(session)));

const workOf = perSession(() => ({ isBusy: false, turning: Promise.resolve(), aheadSince: Infinity }));

/** Nobody should sit through a pod's 30 seconds of grace when they have already asked for the next step. */
function hurryIfBehind(session: Session): void {
  const work = workOf(session);
  if (labStore(session).getState().queue.length < 2) return;
  work.aheadSince = Math.min(work.aheadSince, session.mirror.now);
  if (session.mirror.now - work.aheadSince > HURRY_AFTER_MS) session.source.speed(FAST);
}

/** The reader has come to another page. What they have asked for on the last one still goes where it was meant to. */
export function turnPage(session: Session, page: string): void {
  const lab = labStore(session);
  if (page === lab.getState().page) return;
  lab.setState({ page });
  if (!workOf(session).isBusy) workOf(session).turning = typistOf(session).turnPage();
  enterDirectory(session);
}

export function enterDirectory(session: Session): void {
  const { settings, page } = labStore(session).getState();
  const steps = arrivalAt(settings, page);
  if (steps.length > 0) enqueue(session, { id: `${page} directory`, steps });
}

/** A reader who has changed files means the next step to see that. */
export function leaveFile(session: Session): void {
  for (const tab of draftsStore(session).getState().tabs) if (isEdited(tab)) void saveTab(session, tab.path);
  labStore(session).setState({ excerpt: undefined });
}

/** More files than this are not searched for an excerpt. */
const MOST_SEARCHED = 300;

/** Opens the file that an excerpt is from. If that is not clear, the reader chooses it from the list. */
export async function editExcerpt(session: Session, id: string, offer: ExcerptOffer): Promise<void> {
  const lab = labStore(session);
  const desk = deskOf(session);
  const { editor, directory = LAPTOP_HOME } = await desk.look(desk.current());
  // The page has had the reader open it already, with `vi` or `kubectl edit`.
  if (editor !== undefined) return showTool(session, 'terminal');
  const name = offer.of?.replace(/.*\//, '') ?? '';
  const paths = (await desk.files()).filter((path) => path.endsWith(name)).slice(0, MOST_SEARCHED);
  const files = await Promise.all(paths.map(async (path) => [path, (await desk.read(path)) ?? ''] as const));
  const file = sourceOf(offer, new Map(files), directory.slice(LAPTOP_HOME.length + 1));
  showTool(session, 'editor');
  if (file === undefined) draftsStore(session).setState({ active: undefined });
  else await openPath(session, file);
  lab.setState({ excerpt: { id, text: withValues(offer.text, valuesIn(lab.getState())) } });
  finishOnSave(session, id);
}

/** The block of an excerpt is done once the reader has saved a file beside it. */
function finishOnSave(session: Session, id: string): void {
  const stop = draftsStore(session).subscribe(({ tabs }, before) => {
    const isShown = labStore(session).getState().excerpt?.id === id;
    const isSaved = tabs.some(({ path, saved }) => before.tabs.some((tab) => tab.path === path && tab.saved !== saved));
    if (isShown && !isSaved) return;
    stop();
    if (isShown) setState(session, id, 'done');
  });
}

export function enqueue(session: Session, job: Job): void {
  const lab = labStore(session);
  const state = lab.getState().states[job.id];
  // An impatient second press must not create everything twice.
  const isUnderWay = state === 'waiting' || state === 'running';
  if (!isUnderWay) lab.setState(({ queue }) => ({ queue: [...queue, job], remark: undefined }));
  setState(session, job.id, isUnderWay ? state : 'waiting');
  if (!workOf(session).isBusy) void work(session);
}

async function work(session: Session): Promise<void> {
  const lab = labStore(session);
  workOf(session).isBusy = true;
  await workOf(session).turning;
  for (let job = lab.getState().queue[0]; job !== undefined; job = lab.getState().queue[0]) {
    if (job.id === SET_UP) session.source.speed(FAST);
    const state = await perform(session, job);
    lab.setState(({ queue }) => ({ queue: queue.slice(1) }));
    setState(session, job.id, state);
    if (state === 'open') void finishLater(session, job.id, terminalsStore(session).getState().current);
    workOf(session).aheadSince = Infinity;
    session.source.speed(1);
    if (job.id === SET_UP && state === 'failed') notify(session, TEXT.setUpFailed);
  }
  workOf(session).isBusy = false;
}

/** A shell that a command has opened waits for the next block, so that command is done. */
const runsOn = ({ waitsFor, isClosed }: TerminalView): boolean =>
  !isClosed && (waitsFor === 'nothing' || waitsFor === 'editor');

const LOOK_AGAIN_MS = 500;

/** Where each block has left a command running. */
export const terminalsOfBlocks = perSession(() => new Map<string, string>());

/** Marks a block as done once the reader has left its editor, or its command has stopped. */
export async function finishLater(session: Session, id: string, terminal: string): Promise<void> {
  terminalsOfBlocks(session).set(id, terminal);
  const command = await lastCommandAt(session, terminal);
  const isOpen = (): boolean => !session.closed.aborted && labStore(session).getState().states[id] === 'open';
  while (isOpen()) {
    const isRunning = runsOn(await lookAt(session, terminal)) && (await lastCommandAt(session, terminal)) === command;
    if (isRunning) await new Promise((resolve) => setTimeout(resolve, LOOK_AGAIN_MS));
    else if (isOpen()) setState(session, id, 'done');
  }
}

/** As in a paste, a command that fails does not stop the rest. */
async function perform(session: Session, { id, steps, mayFail, needs = [] }: Job): Promise<JobState | undefined> {
  // A job has no steps left if the page was reloaded during its last command.
  if (steps.length === 0) return 'open';
  let hasFailed = false;
  let isOpen = false;
  let unasked = needs;
  for (const given of steps) {
    const needed = 'path' in given ? [] : unasked.filter(({ path }) => reads(given, path));
    unasked = unasked.filter((file) => !needed.includes(file));
    if (!('path' in given) && !(await offerToSave(session, given, needed))) return undefined;
    const step = await completed(session, given, id === SET_UP);
    if (step === undefined) return undefined;
    const ending = await take(session, step, () => {
      labStore(session).setState((lab) => void lab.queue[0]?.steps.shift());
      setState(session, id, 'running');
    });
    if (ending === 'dropped') return undefined;
    // The hidden terminal has the error, where nobody would see it.
    if (ending === 'failed' && 'path' in step) notify(session, TEXT.notWritten(step.path));
    const node = ending === 'failed' && !('path' in step) ? nodeBehindLocalhost(session, step.text) : undefined;
    if (node !== undefined) labStore(session).setState({ remark: TEXT.notForwarded(node) });
    hasFailed ||= ending === 'failed';
    isOpen = ending === 'open' && runsOn(await lookAt(session, terminalsStore(session).getState().current));
  }
  if (hasFailed && !mayFail) return 'failed';
  return isOpen ? 'open' : 'done';
}

/** Does a step, and notes the file that a block has saved. */
async function take(session: Session, step: Step, onSent?: () => void): Promise<Ending> {
  const { directory } = await lookAt(session, terminalsStore(session).getState().current);
  const ending = await typistOf(session).do(step, onSent);
  if ('path' in step && !step.isEdit && ending === 'done') {
    const path = absolutePath(step.path, directory);
    labStore(session).setState(({ savedFiles }) => ({ savedFiles: [...new Set([...savedFiles, path])] }));
  }
  return ending;
}

/** Offers to save those of a command's files that the reader has passed over. False if they have moved on instead. */
async function offerToSave(session: Session, command: Command, files: readonly NeededFile[]): Promise<boolean> {
  if (files.length === 0) return true;
  const desk = deskOf(session);
  const view = await desk.look(desk.current());
  if (isNested(view) && suitsNestedShell(command)) return true;
  const unsaved: NeededFile[] = [];
  for (const file of files) {
    const text = await desk.read(absolutePath(file.path, view.directory));
    const isPassedOver = file.isUpdate && labStore(session).getState().states[file.id] === undefined;
    if (text === undefined || (isPassedOver && text.trim() !== file.text.trim())) unsaved.push(file);
  }
  if (unsaved.length === 0) return true;
  const { notSaved, saveAndRun, runAnyway } = TEXT.files;
  const names = allOf(unsaved.map(({ path }) => path));
  const saves = await choose(session, notSaved(unsaved.length, names), saveAndRun, runAnyway);
  for (const { id, path, text, mayReplace } of saves ? unsaved : []) {
    const step = await completed(session, { path, text, mayReplace }, false);
    const ending = step && (await take(session, step));
    if (ending === 'failed') notify(session, TEXT.notWritten(path));
    if (ending !== 'done') return false;
    setState(session, id, 'done');
  }
  return saves !== undefined;
}
