/** A figure with `view: architecture` brings its own app and actions. Its value is the number of the demo that it plays. */

import player from '../languages/en/figure-player.json' with { type: 'json' };
import { ASK, CLUSTER, type Demo, demosFor, USERS, TEXT as WORDS } from '../lessons/course/architecture.ts';
import type { Fields } from '../model/api/unvalidated.ts';
import { ARCHITECTURE_PARTS, type ArchitecturePart, CHAPTERS, isArchitecturePart } from '../model/architecture.ts';
import { isSafeLink, type PartLabels, type ShownPart, type Values } from '../model/figures/controls.ts';
import type { Figure, FigureCaption } from '../model/figures/figure.ts';
import type { Step } from '../model/steps/steps.ts';
import type { Complaint } from '../runs/schema/check.ts';
import { componentNamed } from '../scene/figure/highlight.ts';
import { type Rewording, rewordingOf } from '../scene/kit/sheet/own-words.ts';
import { catalogue } from '../words/catalogue.ts';
import { ofCluster } from './architecture-cluster.ts';
import { TEXT } from './text.ts';

const OWN_KEYS = ['view', 'title', 'lang', 'cluster', 'hide', 'words', 'links'];

/** Before the reader has chosen a part, Play goes from one of these to the next. */
const IN_TURN = ['controller-manager', 'scheduler', 'kubelet', 'kube-proxy'] as const;

/** Pages that are already built have these numbers, so they are the same whichever parts a figure has. */
const numberOfWork = (part: ArchitecturePart): number => 1 + 2 * ARCHITECTURE_PARTS.indexOf(part);

/** `fields` are those that the author wrote, in any figure. */
export function* ofArchitecture(fields: Fields): Generator<Complaint> {
  if (fields.view !== 'architecture') {
    if ('links' in fields) yield ['links', TEXT.architecture.linksNeedView];
    return;
  }
  // `forSlide` adds this choice.
  const isOnSlide = JSON.stringify(fields.choices) === '{"room":"slide"}';
  for (const key of Object.keys(fields))
    if (!OWN_KEYS.includes(key) && !(key === 'choices' && isOnSlide)) yield [key, TEXT.architecture.ownActions(key)];
  for (const [part, link] of Object.entries(fields.links ?? {})) {
    const path = `links[${part}]`;
    if (!isArchitecturePart(part))
      yield [path, TEXT.architecture.part(part.slice(0, 60), ARCHITECTURE_PARTS.join(', '))];
    else if (!isSafeLink(link)) yield [path, TEXT.architecture.link];
  }
}

/** What the architecture cannot do of all that a figure may ask for. */
export function* ofWishes({ cluster, hide = [] }: Figure): Generator<Complaint> {
  yield* ofCluster(cluster);
  const index = hide.findIndex((name) => partNamed(name) === 'apiserver');
  if (index >= 0) yield [`hide[${index}]`, TEXT.architecture.needsApiServer];
}

/** The id of a component, by its name in a caption or in a lesson. Other names are only put into lower case. */
export const partNamed = (name: string): string =>
  componentNamed(name) ?? name.toLowerCase().replace(/^cloud$/, 'cloud-controller-manager');

/** The ids of all that an architecture leaves out. */
export const hiddenIn = ({ parts, hide = [] }: Figure): string[] => (parts ? hide.map(partNamed) : []);

export function asArchitecture(figure: Figure, written: { title?: string; links?: Record<string, string> }): Figure {
  const cluster = figure.keys.includes('cluster') ? figure.cluster : CLUSTER;
  const demos = demosFor(cluster);
  const hidden = figure.hide?.map(partNamed) ?? [];
  const hasWords = Object.keys(figure.words ?? {}).length > 0;
  const reworded: Rewording = hasWords ? rewordingOf(figure.words ?? {}, () => {}) : (text) => text;
  const parts = demos.parts
    .filter((id) => !hidden.includes(id))
    .map((id): ShownPart => {
      const own = written.links?.[id];
      const link = own === undefined ? { chapter: CHAPTERS[id] } : { link: own };
      return { id, says: reworded(WORDS.does[id]), work: numberOfWork(id), stop: numberOfWork(id) + 1, ...link };
    });
  return {
    ...figure,
    title: written.title ?? reworded(WORDS.title),
    cluster,
    prepare: demos.setUp,
    users: hidden.includes('users') ? [] : [USERS],
    parts,
    ...(hasWords && { partLabels: partLabelsIn(reworded) }),
  };
}

export function partLabelsIn(reworded: Rewording): PartLabels {
  const { work, stop, chapter, readOn } = catalogue('figure-player', player).parts;
  return { work: reworded(work), stop: reworded(stop), chapter: reworded(chapter), readOn: reworded(readOn) };
}

export function withDemo(figure: Figure, value: Values = 0): Figure {
  const { part, demo } = demoNumbered(figure, Number(value));
  const run: Step[] = [];
  const captions: FigureCaption[] = [{ when: 'throughout', say: part ? WORDS.does[part] : WORDS.choose, path: 'view' }];
  for (const { do: actions = [], until, say } of demo.steps) {
    // An action that does nothing keeps the place of a sentence.
    run.push(...actions, { wait: until }, { write: {} });
    captions.push({ when: 'throughout', say, path: `run[${run.length - 1}]` });
  }
  return { ...figure, run, captions, until: demo.steps.at(-1)?.until, told: demo.told };
}

function demoNumbered({ cluster, parts = [] }: Figure, value: number): { part?: ArchitecturePart; demo: Demo } {
  const { atWork, stopped } = demosFor(cluster);
  const chosen = parts.find(({ work, stop }) => value === work || value === stop);
  if (isArchitecturePart(chosen?.id))
    return { part: chosen.id, demo: (value === chosen.work ? atWork : stopped)[chosen.id] };
  const shown = IN_TURN.filter((part) => parts.some(({ id }) => id === part));
  return { demo: { steps: [ASK, ...shown.flatMap((part) => atWork[part].steps.slice(-1))] } };
}
