/** Runs a figure in every way that a reader can, and says by line what does not work or may be untrue. */

import type { SimulatedCluster } from '../engine/cluster.ts';
import type { Pod } from '../model/api/generated/types.ts';
import { controllerOf } from '../model/api/object.ts';
import { isPlayable } from '../model/figures/controls.ts';
import { type Figure, type FigureCaption, type FigureMistake, plainText } from '../model/figures/figure.ts';
import { ARCHITECTURE, type FigureLayout, NARRATED_LETTERS } from '../model/figures/size.ts';
import { podState } from '../model/pods/pod-status.ts';
import { leavesOf } from '../model/steps/conditions.ts';
import { SetbackError } from '../model/steps/setback.ts';
import { isIdea } from '../model/view-addresses.ts';
import { lineIn } from '../runs/schema/read.ts';
import type { Span, Spans } from '../scene/figure/film.ts';
import { kindNamed } from '../scene/figure/kinds.ts';
import { joined } from '../scene/figure/picture.ts';
import type { Scene } from '../scene/kit/scene.ts';
import { rewordingOf } from '../scene/kit/sheet/own-words.ts';
import { cellsIn } from '../words/writing.ts';
import { partLabelsIn } from './architecture.ts';
import { type Found, startsOf, tryControls } from './controls/trials.ts';
import { defaultsOf } from './defaults.ts';
import { kindOfPart } from './map-parts.ts';
import { type Fit, type Recorded, record, usualMoves } from './record.ts';
import { namesIn } from './recorder.ts';
import { TEXT } from './text.ts';

export interface Checked {
  readonly mistakes: readonly FigureMistake[];
  /** Warnings and notes. */
  readonly remarks: readonly FigureMistake[];
  readonly fit?: Fit;
}

export function checkFigure(figure: Figure): Checked {
  const { text } = figure;
  const moves = usualMoves(figure);
  const runs: Recorded[] = [];
  const ofTraffic: FigureMistake[] = [];
  const add = (run: Recorded, withValue = (what: string): string => what): void => {
    runs.push(run);
    // The architecture's demos lose requests on purpose.
    for (const { level, what, mentions } of figure.parts ? [] : run.traffic) {
      const isQuoted = level !== 'note' && text.includes(mentions);
      const line = isQuoted ? lineWith(text, mentions) : lineOfUsers(figure, level === 'warning');
      const finding = { line, level, what: level === 'note' ? withValue(what) : what };
      if (!ofTraffic.some((one) => one.what === finding.what)) ofTraffic.push(finding);
    }
  };
  for (const { value, withValue } of startsOf(figure)) {
    try {
      add(record(figure, { value, moves, isChecked: true, plan: runs.at(-1)?.recorder.camera.plan }), withValue);
    } catch (error) {
      const { line, what } = mistakeOf(figure, error);
      return { mistakes: [{ line, what: runs.length === 0 ? what : withValue(what) }], remarks: [] };
    }
  }
  const trials = isPlayable(figure) ? tryControls(figure, runs) : { runs: [], found: [] };
  for (const run of trials.runs) add(run);
  const found = [
    ...(figure.removed ?? []).map(([path, what]): Found => [path, what, 'note']),
    ...trials.found,
    ...ofPicture(figure, runs),
    ...ofTask(figure, runs),
    ...ofCaptions(figure, runs),
    ...ofEndings(figure, runs),
  ];
  const all = [...ofTraffic, ...found.map(([path, what, level]) => ({ line: lineIn(text, path), what, level }))]
    .map(({ level, ...rest }): FigureMistake => ({ ...rest, ...(level && { level }) }))
    .sort((one, other) => one.line - other.line);
  return {
    mistakes: all.filter(({ level }) => !level),
    remarks: all.filter(({ level }) => level),
    fit: fitOf(figure, runs),
  };
}

const lineWith = (text: string, piece: string): number => text.slice(0, text.indexOf(piece)).split('\n').length;

/** `traffic` is another name for `users`. */
const keyOfUsers = ({ keys }: Figure): string => (keys.includes('traffic') ? 'traffic' : 'users');

function lineOfUsers(figure: Figure, isOfManifest: boolean): number {
  const key = isOfManifest ? 'manifest' : keyOfUsers(figure);
  return lineIn(figure.text, figure.keys.includes(key) ? key : 'view');
}

/** How much room the picture and the captions need, in all of these runs. */
function fitOf(figure: Figure, runs: readonly Recorded[]): Fit {
  const used = runs.flatMap(({ recorder }) => recorder.used);
  const spanOf = (layout: keyof Spans): Span[] => {
    const spans = joined(used.flatMap((one) => one[layout]));
    // A reader's own order of moves may fill a gap that these runs have left.
    return isPlayable(figure) ? [[spans[0]?.[0] ?? 0, spans.at(-1)?.[1] ?? 0]] : spans;
  };
  const isOpen = isPlayable(figure) || figure.buttons.length > 0;
  const captions = runs.flatMap(({ film }) =>
    film.frames.map(({ caption, isFiller }) =>
      Math.min(cellsIn(plainText(caption)), isFiller ? NARRATED_LETTERS : Infinity),
    ),
  );
  const least = figure.parts ? ARCHITECTURE.letters : isOpen ? NARRATED_LETTERS : 0;
  return {
    letters: captions.reduce((most, one) => Math.max(most, one), least),
    plan: runs.at(-1)?.recorder.camera.plan,
    ...(used.length > 0 && { spans: { wide: spanOf('wide'), narrow: spanOf('narrow') } }),
  };
}

const wordsOf = ({ boxes }: Scene): string =>
  boxes.flatMap(({ marks }) => marks.flatMap((mark) => (mark.type === 'text' ? mark.text : []))).join(' ');

function* ofPicture(figure: Figure, runs: readonly Recorded[]): Generator<Found> {
  const { cluster } = runs.at(-1) as Recorded;
  const shots = runs.flatMap(({ recorder }) => recorder.shots);
  for (const part of figure.show.filter((one) => shots.every(({ scene }) => scene.empty?.includes(one)))) {
    const kind = kindNamed(part.split('/')[0] ?? '');
    const existing = cluster.list(kind ?? '', figure.namespace).map(({ metadata }) => metadata.name);
    yield [`show[${figure.show.indexOf(part)}]`, TEXT.emptyPart(part, existing.join(', ') || undefined)];
  }
  yield* ofParts(figure, runs);
  yield* ofPolicies(figure, runs);
  // That nothing is lost or restarted may well be the point.
  const { counter } = figure;
  if (counter && !(counter.requests ?? counter.restarts) && !runs.some(({ recorder }) => recorder.camera.hasCounted))
    yield ['counter', TEXT.idleCounter, 'warning'];
  yield* ofEdits(figure, runs);
  yield* ofCuts(figure, runs);
  if (!isIdea(figure.view ?? '')) return;
  const lack = shots.at(-1)?.scene.lack;
  if (shots.every(({ scene }) => scene.lack)) return yield ['view', TEXT.emptyPicture(lack ?? '')];
  if (figure.show.length > 0 && !figure.view?.startsWith('idea/cluster')) yield ['show', TEXT.showIgnored, 'warning'];
  if (figure.keys.includes('height')) yield ['height', TEXT.heightIgnored, 'warning'];
  if (defaultsOf(figure).followsOneFlow && (figure.users?.length ?? 0) > 1)
    yield [keyOfUsers(figure), TEXT.oneFlowDrawn, 'warning'];
  const looks = runs.map(({ film }) => [...new Set(film.frames.map(({ scene }) => JSON.stringify(scene.boxes)))]);
  const isStill = looks.every(({ length }) => length === 1) && runs.every(({ film }) => film.requests.length === 0);
  if (figure.run?.length && isStill) yield ['run', TEXT.unmoved, 'warning'];
  if (!isPlayable(figure) && looks.length > 1 && looks.every((one) => one.join() === looks[0]?.join()))
    yield [figure.switches.length > 0 ? 'switch' : 'slider', TEXT.noDifference, 'warning'];
}

/** The users that the author shows send requests, and notes and fields have a place. */
function* ofParts(
  { notes = {}, fields = {}, show, layers, view }: Figure,
  runs: readonly Recorded[],
): Generator<Found> {
  if (view !== undefined) {
    for (const [key, own] of Object.entries({ notes, fields }))
      if (Object.keys(own).length > 0) yield [key, TEXT.onlyParts(key), 'warning'];
    return;
  }
  if (layers === undefined && show.includes('users') && runs.every((run) => run.cluster.users().length === 0))
    yield ['show', TEXT.noTraffic, 'warning'];
  const boxes = runs.flatMap(({ film }) => film.frames.flatMap(({ scene }) => scene.boxes));
  for (const name of Object.keys(notes))
    if (!boxes.some(({ id }) => id === `note/${name}`) && !name.includes('$'))
      yield ['notes', TEXT.noCard(name, show.join(', ')), 'warning'];
  for (const [part, paths] of Object.entries(fields))
    for (const path of paths)
      if (!runs.some((run) => run.recorder.camera.edited.has(`${part} ${path}`)))
        yield ['fields', TEXT.noValue(part, path), 'warning'];
}

/** The map names a NetworkPolicy, but does not draw whom it lets in. An author who chose the view or the parts knows that. */
function* ofPolicies({ keys }: Figure, runs: readonly Recorded[]): Generator<Found> {
  if (keys.some((key) => ['view', 'show', 'layers'].includes(key))) return;
  if (runs.some(({ cluster }) => cluster.list('NetworkPolicy').length > 0)) yield ['', TEXT.suggestsReach, 'note'];
}

/** What the author hides or rewords has to be there. */
function* ofEdits({ hide = [], words = {}, partLabels }: Figure, runs: readonly Recorded[]): Generator<Found> {
  const onButtons = new Set<string>();
  if (partLabels) partLabelsIn(rewordingOf(words, (key) => onButtons.add(key)));
  const scenes = runs.flatMap(({ film }) => film.frames.map(({ scene }) => scene));
  const shown = wordsOf(scenes.at(-1) as Scene).slice(0, 300);
  for (const name of [...hide, ...Object.keys(words)])
    if (!onButtons.has(name) && !runs.some(({ recorder }) => recorder.camera.edited.has(name)))
      yield [hide.includes(name) ? 'hide' : 'words', TEXT.notInPicture(name, shown), 'warning'];
}

const MOST_CUTS = 3;

function* ofCuts({ view, words = {} }: Figure, runs: readonly Recorded[]): Generator<Found> {
  const cuts = new Map(runs.flatMap(({ recorder }) => [...recorder.legibility.cut]));
  const key = view ? 'view' : 'show';
  for (const [whole, { shown, layout }] of [...cuts].slice(0, MOST_CUTS)) {
    const isOwn = Object.values(words).some((own) => own !== '' && whole.includes(own));
    yield [isOwn ? 'words' : key, TEXT.cut(whole, shown, layout), 'warning'];
  }
}

function* ofTask(figure: Figure, runs: readonly Recorded[]): Generator<Found> {
  const last = runs.at(-1) as Recorded;
  if (runs.some(({ recorder }) => recorder.shots.some(({ isDone, moves }) => isDone && moves === 0)))
    yield ['task.until', TEXT.taskAtOnce(stateOf(figure, last.cluster))];
  else if (figure.task && !runs.some(({ recorder }) => recorder.isDone))
    yield ['task.until', TEXT.taskNever(stateOf(figure, last.cluster))];
}

/** The parts that would draw the kind of object that these words name, if the figure has some and does not show them. */
function partsToDraw(words: string, { show, namespace }: Figure, cluster: SimulatedCluster): string[] {
  const kind = kindNamed(words.toLowerCase().split(' ').at(-1) ?? '') ?? 'Pod';
  const [object] =
    kind === 'Pod' || show.some((part) => kindOfPart(part) === kind) ? [] : cluster.list(kind, namespace);
  if (object?.metadata.namespace === undefined) return [];
  return [controllerOf(object)?.kind ?? [], kind, 'pods'].flat().map((one) => one.toLowerCase());
}

function* ofCaptions(figure: Figure, runs: readonly Recorded[]): Generator<Found> {
  const { cluster, film } = runs.at(-1) as Recorded;
  const missing = (name: string, scene = film.frames.at(-1)?.scene): string => {
    const parts = partsToDraw(name, figure, cluster);
    if (parts.length > 0) return TEXT.notDrawn(name, parts.join(', '), figure.view !== undefined);
    return TEXT.noHighlight(name, scene ? wordsOf(scene).slice(0, 300) : '');
  };
  function* ofNames(caption: FigureCaption, scene: Scene | undefined): Generator<Found> {
    for (const name of namesIn(caption).filter((one) => !one.includes('$'))) {
      const isIn = (layout: FigureLayout): boolean =>
        runs.some(({ recorder }) => recorder.legibility.hasFound(name, caption, layout));
      if (!isIn('wide')) yield [caption.path, missing(name, scene), 'warning'];
      else if (!isIn('narrow')) yield [caption.path, TEXT.noHighlightOnPhone(name), 'warning'];
    }
  }
  for (const name of figure.look)
    if (!name.includes('$') && !runs.some(({ recorder }) => recorder.camera.found.has(name)))
      yield ['look', missing(name), 'warning'];
  for (const caption of figure.captions) {
    const { path, when, say } = caption;
    const isIn = (set: 'shown' | 'alwaysTrue', { recorder }: Recorded): boolean =>
      [...recorder.captions[set]].some((one) => one.path === path);
    const isLoss = typeof when !== 'string' && leavesOf(when).some(({ requests }) => requests === 'unanswered');
    const whyNoLoss = cluster.users().length > 0 ? TEXT.nothingLost : TEXT.noTraffic;
    const why = isLoss ? whyNoLoss : stateOf(figure, cluster);
    const showing = runs.find((run) => isIn('shown', run));
    if (showing) yield* ofNames(caption, showing.film.frames.find((one) => one.caption === say)?.scene);
    else if (isPlayable(figure)) yield [path, TEXT.controls.captionUnseen, 'warning'];
    else if (typeof when === 'string') yield [path, TEXT.endNeedsRun];
    else yield [path, runs.every((run) => isIn('alwaysTrue', run)) ? TEXT.captionAlways : TEXT.captionNever(why)];
  }
}

/** An ending is shown whatever has happened, so its author is told of a pod that has not come to run. */
function* ofEndings({ namespace }: Figure, runs: readonly Recorded[]): Generator<Found> {
  const told = new Set<string>();
  for (const { cluster, recorder } of runs) {
    const ending = [...recorder.captions.shown].find(({ when }) => when === 'end');
    for (const pod of cluster.list('Pod', namespace) as Pod[]) {
      const why =
        pod.status?.conditions?.find(({ reason }) => reason === 'Unschedulable')?.message ??
        pod.status?.containerStatuses?.map(({ state }) => state?.waiting?.message).find(Boolean);
      if (ending === undefined || why === undefined || told.has(ending.path)) continue;
      told.add(ending.path);
      const reason = why.replace(/ (no new claims|preemption:).*/s, '');
      yield [ending.path, TEXT.stuck(pod.metadata.name, podState(pod).text, reason), 'note'];
    }
  }
}

/** What `record` has thrown, by line. Any other error is thrown again. */
export function mistakeOf(figure: Figure, error: unknown): FigureMistake {
  const { text } = figure;
  if (!(error instanceof SetbackError)) throw error;
  if (figure.parts) return { line: lineIn(text, 'cluster'), what: TEXT.architecture.cannotPlay };
  const { why, path, what, found, instead } = error.setback;
  const line = lineIn(text, path.replace(/^users/, keyOfUsers(figure)));
  const sentence = `${what.trim().replace(/\.$/, '')}.`;
  const explained = (said: string): string => (instead === undefined ? said : `${said} ${instead}`);
  if (why === 'refused') {
    const refusal = path.endsWith('.status') ? TEXT.failed(sentence) : TEXT.refused(sentence);
    const [, namespace] = /namespaces "([^"]+)" not found/.exec(what) ?? [];
    return {
      line,
      what: namespace === undefined ? explained(refusal) : `${refusal} ${TEXT.namespaceFirst(namespace)}`,
    };
  }
  if (why === 'never')
    return { line, what: found === undefined ? TEXT.endless : explained(TEXT.never(TEXT.count(found))) };
  const name = path.slice('let.'.length);
  return { line: lineOfVariable(text, name), what: whyNoValue(name) };
}

/** The first line that uses a variable, or has a short form that does. */
function lineOfVariable(text: string, name: string): number {
  const use = name === 'service' ? /\$service|^(traffic|users)|endpoint/ : new RegExp(`\\$${name}\\b|^ *exec:`);
  const index = text.split('\n').findIndex((line) => use.test(line.replace(/(^|\s)#.*/, '')));
  return Math.max(0, index) + 1;
}

function whyNoValue(name: string): string {
  if (name === 'service') return TEXT.noneFor.service;
  return name === 'pod' || name === 'node' ? TEXT.noneFor.pod : TEXT.noneFor.other(name);
}

/** How the pods are, which is usually why something does not happen. */
function stateOf({ namespace }: Figure, cluster: SimulatedCluster): string {
  const pods = cluster.list('Pod', namespace) as Pod[];
  if (pods.length === 0) return TEXT.noPodsAtEnd;
  const each = pods.map((pod) => {
    const { text, ready, containers } = podState(pod);
    return `${text} ${ready}/${containers}`;
  });
  const counted = [...new Set(each)].map((one) => `${each.filter((other) => other === one).length} × ${one}`);
  const failure = pods
    .flatMap(({ metadata, spec }) =>
      Object.values(cluster.podDetails(`${namespace}/${metadata.name}`, spec.nodeName)?.containers ?? {}),
    )
    .flatMap((container) => Object.values(container?.probes ?? {}))
    .find(({ results }) => results.at(-1) === false);
  return [TEXT.podsAtEnd(counted.join(', ')), failure && TEXT.probeFails(failure.output.trim().split('\n')[0] ?? '')]
    .filter(Boolean)
    .join(' ');
}
