/** From the text of a figure and its files to a `Figure`, or to its mistakes by line. */

import { readYaml } from '../engine/api/read-yaml.ts';
import { mistakeInPart } from '../lessons/read/read.ts';
import { withStepsCounted } from '../lessons/released/upgrade.ts';
import type { KubernetesObject } from '../model/api/object.ts';
import { type Fields, isFields, scalarsIn } from '../model/api/unvalidated.ts';
import { allSteps, stepListsOf } from '../model/figures/actions.ts';
import { controlActions } from '../model/figures/controls.ts';
import {
  type Figure,
  type FigureMistake,
  MAX_FIGURE_BYTES,
  plainText,
  type WrittenFigure,
} from '../model/figures/figure.ts';
import { languageNamedIn } from '../model/figures/language.ts';
import type { Parsed } from '../model/figures/parsed.ts';
import { isWholeMap, type Outline, partsIn } from '../model/figures/size.ts';
import { todaysOptions } from '../model/released/removed-options.ts';
import type { Files, Step } from '../model/steps/steps.ts';
import { messageOf } from '../model/text/mistake.ts';
import { IDEAS } from '../model/view-addresses.ts';
import { CLUSTER } from '../runs/schema/actions.ts';
import { type Complaint, complaintsOf, removedIn } from '../runs/schema/check.ts';
import { lineIn, spelledOut } from '../runs/schema/read.ts';
import { PART_WORDS } from '../scene/figure/index.ts';
import { kindNamed } from '../scene/figure/kinds.ts';
import { LANGUAGES, languageFor } from '../words/languages.ts';
import { asArchitecture, ofArchitecture, ofWishes } from './architecture.ts';
import { contentsOf } from './contents.ts';
import { controlsIn, ofControls, type WrittenControls } from './controls/read.ts';
import { writtenPath } from './controls/spelling.ts';
import { variablesOf, withValue } from './controls/values.ts';
import { FILE_IN_COMMAND, filesIn, isInline, laptopName, objectsIn } from './files.ts';
import { layersOf } from './map-parts.ts';
import { namespaceOf } from './namespace.ts';
import { parseManifests, parseStep } from './parse.ts';
import { FIGURE_SCHEMA, STOP } from './schema.ts';
import { spellOut } from './short-forms.ts';
import { listed } from './spellers.ts';
import { TEXT } from './text.ts';

export type ReadFigure = { readonly figure: Figure } | { readonly mistakes: readonly FigureMistake[] };

const MOST_MISTAKES = 8;
const MOST_PARTS = 8;

/** A figure that has passed its schema. */
type Written = Partial<Figure> &
  WrittenControls & {
    readonly height?: readonly number[];
    readonly links?: Readonly<Record<string, string>>;
    readonly traffic?: Figure['users'];
  };

/** `given` has the texts of the files that `filesOf` lists, by their paths. */
export function readFigure(source: string, given: Files = {}): ReadFigure {
  const text = source.replace(/\r\n?/g, '\n');
  const wrong = (line: number, what: string): ReadFigure => ({ mistakes: [{ line, what }] });
  const all = (complaints: readonly Complaint[]): ReadFigure => ({
    mistakes: complaints
      .slice(0, MOST_MISTAKES)
      .map(([path, what]) => ({ line: lineIn(text, path), what }))
      .sort((one, other) => one.line - other.line),
  });
  if (text.length > MAX_FIGURE_BYTES) return wrong(1, TEXT.tooLong(MAX_FIGURE_BYTES / 1000));
  const { documents, mistake } = readYaml(text);
  const [document, second] = documents;
  if (mistake !== undefined) return wrong(mistake.line, TEXT.notYaml(mistake.cause, mistake.isCertain === true));
  const fields = document?.value;
  if (!isFields(fields)) return wrong(1, TEXT.empty);
  if (document?.remark)
    return wrong(Number(/\d+/.exec(document.remark)?.[0]), TEXT.notYaml('this key is there twice', true));
  if ('apiVersion' in fields) return wrong(1, TEXT.isManifest);
  if (second !== undefined) return wrong(second.line, TEXT.oneDocument);

  const named = filesIn(fields, text);
  const unread = named.flatMap(({ path, line }) => {
    const what = Object.hasOwn(given, path) ? flawOfFile(path, given[path] ?? '') : TEXT.noFile(path);
    return what === undefined ? [] : { line, what };
  });
  if (unread.length > 0) return { mistakes: unread };
  const objects = listed(fields.manifest)
    .filter((one) => typeof one === 'string')
    .flatMap((one) => objectsIn(isInline(one) ? one : (given[one] ?? '')));
  const outline = outlineOf(fields);
  const namespace = namespaceOf(fields, partsIn(outline), objects, given);

  if (IDEAS.some((idea) => idea === fields.view && idea !== 'labels'))
    return all([['view', TEXT.isPicture(`${fields.view}`)]]);
  const misplaced = [...ofLanguage(fields, text), ...ofArchitecture(fields)];
  if (misplaced.length > 0) return all(misplaced);
  const spelled = spellOut(fields, namespace);
  const ofForm = [...spelled.complaints, ...complaintsOf(spelled.fields, FIGURE_SCHEMA, '', TEXT.whole)];
  // The captions were a list when they were checked.
  const asWritten = (path: string): string =>
    writtenPath(fields, path).replace(/^\[captions\]\[(\d+)\]/, (whole, i) => spelled.captionPaths[i] ?? whole);
  if (ofForm.length > 0) return all(ofForm.map(([path, what]) => [asWritten(path), what]));
  const isMap = isWholeMap(outline);
  const written = (isMap ? { ...spelled.fields, view: undefined } : spelled.fields) as Written;
  if (written.layers && !isMap) return all([['layers', TEXT.layersNeedMap]]);
  const files = named.map(({ path }) => [path, given[path] ?? ''] as const);
  const own = figureOf(text, fields, written, namespace, files, spelled.captionPaths);
  const manifests = parseManifests(Object.values(own.files));
  const steps = new Map(allSteps(own).map((step) => [step, parseStep(step)]));
  const removed = [...removedIn(spelled.fields, FIGURE_SCHEMA)].map(([path, what]) => [asWritten(path), what] as const);
  const figure: Figure = {
    ...own,
    contents: contentsOf(own, manifests, steps),
    ...(removed.length > 0 && { removed }),
  };
  if (written.view === 'architecture') {
    const unmet = [...ofWishes(figure)];
    if (unmet.length === 0) unmet.push(...ofActs(figure));
    return unmet.length > 0 ? all(unmet) : { figure: asArchitecture(figure, written) };
  }
  const complaints = [...ofSense(written, figure, manifests), ...ofParts(written, objects), ...ofActs(figure)];
  if (complaints.length > 0) return all(complaints);
  const drawn = isMap ? { ...figure, layers: written.layers ?? layersOf(figure) } : figure;
  const install = written.install ?? figure.contents.addOns;
  return { figure: withStepsCounted({ ...drawn, install }, allSteps(figure)) };
}

const outlineOf = (fields: Fields): Outline => ({
  has: (key) => Object.hasOwn(fields, key),
  view: fields.view === undefined ? undefined : String(fields.view),
  show: scalarsIn(fields.show).join(' '),
  isInteractive: fields.interactive === true,
});

function* ofLanguage(fields: Fields, text: string): Generator<Complaint> {
  if (!('lang' in fields)) return;
  const tag = `${fields.lang ?? ''}`.slice(0, 40);
  const code = languageFor(tag);
  if (code === undefined) yield ['lang', TEXT.language(tag, Object.keys(LANGUAGES).join(', '))];
  else if (code !== (languageNamedIn(text) ?? 'en')) yield ['lang', TEXT.languageLine(code)];
}

function flawOfFile(name: string, text: string): string | undefined {
  const { documents, mistake } = readYaml(text);
  if (mistake !== undefined) return TEXT.inFile(name, `${messageOf(mistake)}.`);
  return documents.some(({ value }) => typeof value === 'object') ? undefined : TEXT.noObjects(name);
}

function figureOf(
  text: string,
  fields: Fields,
  written: Written,
  namespace: string,
  named: readonly (readonly [string, string])[],
  captionPaths: readonly string[],
): WrittenFigure {
  const files: Record<string, string> = {};
  const add = (path: string, content: string): string => {
    const name = laptopName(path, Object.keys(files));
    files[name] = content;
    return name;
  };
  const names = new Map(named.map(([path, content]) => [path, add(path, content)]));
  const renamed = (path: string): string => names.get(path) ?? path;
  const steps = (list: readonly Step[] = []): Step[] =>
    list.map((step) => {
      if (typeof step === 'string') return step.replace(FILE_IN_COMMAND, renamed);
      return 'apply' in step ? { apply: renamed(step.apply) } : step;
    });
  const manifests = (list: readonly string[] = []): string[] =>
    list.map((one) => (isInline(one) ? add('manifest.yaml', one) : renamed(one)));
  const { task, view, captions = [] } = written;
  return {
    text,
    keys: Object.keys(fields),
    namespace,
    files,
    cluster: { seed: 1, ...todaysOptions(spelledOut(written.cluster ?? {}, CLUSTER) as Figure['cluster']) },
    let: written.let ?? {},
    users: written.users ?? written.traffic,
    until: written.until,
    counter: written.counter,
    view,
    look: written.look ?? [],
    choices: written.choices,
    still: written.still,
    hide: written.hide,
    words: written.words,
    notes: written.notes,
    fields: written.fields,
    title: written.title ?? plainText(captions[0]?.say ?? task?.text ?? TEXT.untitled),
    manifest: manifests(written.manifest),
    install: written.install ?? [],
    prepare: steps(written.prepare),
    run: written.run && steps(written.run),
    show: written.view === undefined ? partsIn(outlineOf(fields)) : (written.show ?? []),
    captions: captions.map((caption, i) => ({ ...caption, path: captionPaths[i] ?? 'captions' })),
    ...controlsIn(written, { fields, namespace, steps, manifests }),
    task: task && { ...task, solution: task.solution && steps(task.solution) },
  };
}

/** What no schema can say. */
function* ofSense(written: Written, figure: Figure, manifests: Parsed): Generator<Complaint> {
  const { buttons, task } = figure;
  for (const [i, one] of written.manifest?.entries() ?? []) {
    const what = isInline(one) ? flawOfFile(TEXT.inlineManifest, one) : undefined;
    if (what !== undefined) yield [`manifest[${i}]`, what];
  }
  const work = [figure.manifest, figure.prepare, figure.run ?? [], controlActions(figure)].flat();
  if (work.length === 0 && !task && !figure.view) yield ['', TEXT.nothing];
  yield* ofControls(figure, manifests);
  if (written.users && written.traffic) yield ['traffic', TEXT.usersTwice];
  if (task && buttons.length === 0 && !task.solution) yield ['task', TEXT.needsSolution];
  if (written.height?.some((height) => !(Number.isInteger(height) && height >= 60 && height <= 2000)))
    yield ['height', TEXT.height];
}

function* ofParts({ show = [], view }: Written, objects: readonly Partial<KubernetesObject>[]): Generator<Complaint> {
  if (view !== undefined) return yield* show.length > 0 ? complaintsOf(show, STOP.show, 'show', '"show"') : [];
  if (show.length > MOST_PARTS) yield ['show', TEXT.manyParts(MOST_PARTS)];
  const kinds = objects.map(({ kind }) => String(kind));
  for (const [i, part] of show.entries()) {
    const [, word = '', name] = /^([a-z-]+)(?:\/([a-z0-9][a-z0-9.-]*))?$/.exec(part.toLowerCase()) ?? [];
    if (!((name === undefined && PART_WORDS.includes(word)) || kindNamed(word, kinds)))
      yield [`show[${i}]`, TEXT.part(part.slice(0, 60), PART_WORDS.join(', '))];
  }
}

/** The reader of lessons knows which faults and options make sense. */
function* ofActs(figure: Figure): Generator<Complaint> {
  const { cluster, sliders } = figure;
  const check = (part: object): string | undefined =>
    mistakeInPart(sliders.reduce((own, slider) => withValue(own, variablesOf(figure, slider), slider.to), part));
  const ofCluster = check({ cluster });
  if (ofCluster !== undefined) yield ['cluster', ofCluster];
  for (const [path, steps] of Object.entries(stepListsOf(figure)))
    for (const [i, step] of steps.entries()) {
      const what =
        typeof step === 'object' && 'break' in step ? check({ stops: [{ name: '-', do: [step] }] }) : undefined;
      if (what !== undefined) yield [`${path}[${i}]`, what];
    }
}
