/** Draws a figure as the map, with the parts that the map has no place for as cards below it. */

import { IMAGES_CONFIG_MAP } from '../engine/os/cri/image-description.ts';
import type { KubernetesObject } from '../model/api/object.ts';
import { isPlayable } from '../model/figures/controls.ts';
import type { Figure } from '../model/figures/figure.ts';
import type { FigureLayout } from '../model/figures/size.ts';
import { isSystemKey, keyIn, splitKey } from '../model/objects/keys.ts';
import type { ClusterState } from '../model/protocol/cluster-state.ts';
import { manifestOf } from '../scene/figure/add-ons.ts';
import type { FigureSight } from '../scene/figure/context.ts';
import { timeOf } from '../scene/figure/counts.ts';
import { type FigureScene, figureScene, type Planning } from '../scene/figure/index.ts';
import type { Paper } from '../scene/figure/layout.ts';
import { objectsNamed } from '../scene/figure/objects.ts';
import type { Plan } from '../scene/figure/plan.ts';
import { sharesOfNodes } from '../scene/figure/shares.ts';
import { WORDS } from '../scene/figure/text.ts';
import { BAD, INK, SOFT } from '../scene/kit/colours.ts';
import type { Focus } from '../scene/kit/focus.ts';
import { Sheet } from '../scene/kit/sheet/sheet.ts';
import type { Remark } from '../scene/map/contents/index.ts';
import { type FigureMap, type FigureOptions, figureMap } from '../scene/map/figure.ts';
import { isPart } from './chosen-fields.ts';
import { objectsIn } from './files.ts';
import {
  componentsIn,
  ENTRANCES,
  hasPodWithoutRoom,
  isOnMap,
  kindOfPart,
  mayAddRows,
  struckControlPlanes,
  WORKLOADS,
} from './map-parts.ts';

export interface MapExposure extends Planning {
  readonly layout: FigureLayout;
  readonly paper: Paper;
  readonly isMeasuring?: boolean;
  readonly sight: FigureSight;
}

/** In pixels, for a row that comes later. */
const HEADROOM = 120;
const NO_CARDS: Plan = { parts: [], needs: [], joins: [] };
/** Both the map and the cards have a margin, and one is enough between them. */
const SHARED_MARGIN = 12;

export class MapCamera {
  readonly #figure: Figure;
  readonly #cards: readonly string[];
  readonly #addOnNamespaces: ReadonlySet<string | undefined>;
  readonly #onHidden: (name: string) => void;
  readonly #estimates: Partial<Record<FigureLayout, number>> = {};
  #order: readonly string[] | undefined;

  constructor(figure: Figure, onHidden: (name: string) => void) {
    this.#figure = figure;
    this.#cards = figure.show.filter((part) => !isOnMap(part));
    const installed = figure.install.map(manifestOf).flatMap(objectsIn);
    this.#addOnNamespaces = new Set(installed.map(({ metadata }) => metadata?.namespace));
    this.#onHidden = onHidden;
  }

  draw(state: ClusterState, focus: Focus, given: MapExposure): FigureScene {
    // A page from an earlier build may bring the plan of a figure that was drawn as parts.
    const exposure = given.plan?.map ? given : { ...given, plan: undefined, isFinal: false };
    const { layout, paper, sight, plan, isFinal, isMeasuring } = exposure;
    const { width } = paper;
    const cards =
      this.#cards.length > 0
        ? figureScene(state, focus, { width }, { ...sight, parts: this.#cards }, exposure)
        : undefined;
    const below = cards ? cards.height - SHARED_MARGIN : 0;
    const planned = plan?.map?.heights[layout];
    const guided = focus.guided ?? { touch: [], hasNote: false, isSilent: true };
    const own = { ...focus, guided, hasControls: false, only: undefined, order: this.#order };
    const lacksRoom = plan?.map?.lacksRoom || hasPodWithoutRoom(state);
    const struck = [...new Set([...(plan?.map?.struck ?? []), ...struckControlPlanes(state)])];
    const options = { ...this.#options(state, focus, exposure, lacksRoom), struck };
    const drawAt = (height?: number): FigureMap => figureMap(state, own, { width, height }, options);
    // Where no build has measured the film, its first frame decides.
    const estimate = (): number =>
      (this.#estimates[layout] ??= drawAt().scene.height + (mayAddRows(this.#figure) ? HEADROOM : 0));
    const measured = isFinal ? planned : undefined;
    const asked = paper.height && paper.height - below;
    const { scene, needs, gist } = drawAt(asked ?? measured ?? (isMeasuring ? undefined : estimate()));
    this.#order = scene.order;
    const heights = isFinal
      ? plan?.map?.heights
      : {
          ...plan?.map?.heights,
          [layout]: Math.max(planned ?? 0, isMeasuring && asked === undefined ? scene.height : drawAt().scene.height),
        };
    const ids = new Set(scene.boxes.map(({ id }) => id));
    const cardBoxes = (cards?.boxes ?? []).map((box) => ({
      ...box,
      id: ids.has(box.id) ? `${box.id}+` : box.id,
      y: box.y + scene.height - SHARED_MARGIN,
    }));
    const steadyCards = cardBoxes.filter(({ id }) => !/^(logs|events|probe\/|HorizontalPodAutoscaler\/)/.test(id));
    return {
      ...scene,
      height: scene.height + below,
      boxes: [...scene.boxes, ...cardBoxes],
      queries: [...(scene.queries ?? []), ...(cards?.queries ?? [])],
      plan: {
        ...(cards?.plan ?? NO_CARDS),
        map: {
          heights: heights ?? {},
          ...needs,
          ...(struck.length > 0 && { struck }),
          ...(lacksRoom && { lacksRoom }),
        },
      },
      gist: gist + steadyCards.map(({ label }) => label).join(),
      isBlank: !scene.boxes.some(({ id }) => /^[A-Z]/.test(id)),
      empty: [...(cards?.empty ?? []), ...this.#figure.show.filter((part) => this.#isMissing(state, part))],
    };
  }

  #options(state: ClusterState, focus: Focus, { sight, plan, paper }: MapExposure, lacksRoom: boolean): FigureOptions {
    const { show, layers = [], text } = this.#figure;
    const nodes = show.flatMap((part) => /^nodes?\/(.+)/.exec(part)?.[1] ?? []);
    const notes = Object.entries(sight.notes).filter(([name]) => !this.#cards.includes(name.toLowerCase()));
    const hasWorkloads = show.some((part) => /^pods\b/.test(part) || WORKLOADS.test(kindOfPart(part)));
    const shares =
      show.includes('users') && !hasWorkloads ? sharesOfNodes({ ...sight, sheet: new Sheet(state, focus, false) }) : [];
    return {
      layers: lacksRoom && !/^layers *:/m.test(text) ? [...layers, 'capacity'] : layers,
      fillsHeight: paper.height !== undefined,
      nodes: nodes.length > 0 && !show.includes('nodes') ? nodes : undefined,
      agents: ['kubelet', ...componentsIn(this.#figure), ...(layers.includes('rules') ? ['kube-proxy'] : [])],
      shows: (key) => this.#shows(state, key),
      remarksOn: (object) => [
        ...notes.filter(([name]) => isNamed(name, object)).map(([name, words]) => noteOf(name, words)),
        ...sight.fieldsOf(object).map(([words = '']) => fieldOf(object, words)),
      ],
      footnotes: notes
        .filter(([name]) => show.includes(name) && /^(Node)?$/.test(kindOfPart(name)) && !name.includes('/'))
        .map(([name, words]) => noteOf(name, `${name} · ${words}`)),
      readings: this.#readings(sight),
      nodeNotes: new Map(
        shares.map(([node, [words = '', ...rest]]) => [node, { words, short: rest.at(-1), colour: SOFT }]),
      ),
      needs: { perNode: plan?.map?.perNode ?? {}, versions: plan?.map?.versions ?? {} },
    };
  }

  #readings({ counter, isTimed, elapsedMs }: FigureSight): Remark[] {
    const { show } = this.#figure;
    const readings: Remark[] = [];
    // The users' corner counts lost requests by itself.
    if (counter && (this.#figure.counter || show.includes('counter')))
      readings.push({ id: 'counter', words: `${counter.value} ${counter.label}`, colour: counter.isBad ? BAD : INK });
    // A figure that can be played with has a clock among its controls.
    if ((isTimed && !isPlayable(this.#figure)) || show.includes('clock'))
      readings.push({ id: 'clock', words: `${WORDS.clock} ${timeOf(elapsedMs)}`, colour: SOFT });
    return readings;
  }

  #shows(state: ClusterState, key: string): boolean {
    const { kind, namespace, name } = splitKey(key);
    const object = state.object(key);
    if (object === undefined) return true;
    const hidden = this.#figure.hide?.find((one) => isNamed(one, object));
    if (hidden !== undefined) this.#onHidden(hidden);
    const isScaffolding =
      isSystemKey(key) ||
      this.#addOnNamespaces.has(namespace) ||
      (namespace === '' && kind !== 'PersistentVolume') ||
      object.metadata.ownerReferences?.[0]?.kind === 'Gateway' ||
      (kind === 'ConfigMap' && name === IMAGES_CONFIG_MAP);
    const hasCard = kind !== 'Pod' && this.#cards.some((part) => isPart(part, object));
    const isAskedFor = this.#figure.show.some((part) => part.includes('/') && isPart(part, object));
    const isOfOtherLayer = ENTRANCES.test(kind) && !this.#figure.layers?.some((one) => /traffic|rules/.test(one));
    return hidden === undefined && !hasCard && !isOfOtherLayer && (isAskedFor || !isScaffolding);
  }

  #isMissing(state: ClusterState, part: string): boolean {
    const [word, name] = part.split('/');
    if (name === undefined || !isOnMap(part)) return false;
    const kinds =
      word === 'pods' ? state.kinds().filter((kind) => kind === 'Pod' || WORKLOADS.test(kind)) : [kindOfPart(part)];
    return kinds.every((kind) => objectsNamed(state, this.#figure.namespace, kind, name).length === 0);
  }
}

/** As a part, or by its bare name. */
const isNamed = (name: string, object: KubernetesObject): boolean =>
  name === object.metadata.name || isPart(name, object);

const noteOf = (name: string, words: string): Remark => ({ id: `note/${name}`, words, colour: INK });

/** Pods of one controller that have the same value share it. */
function fieldOf(object: KubernetesObject, words: string): Remark {
  const owner = object.kind === 'Pod' ? object.metadata.generateName : keyIn(object);
  return { id: `field/${owner}/${words}`, words, colour: INK };
}
