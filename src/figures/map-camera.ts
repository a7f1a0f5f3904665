/** Draws a figure as the map, with the parts that the map has no place for as cards below it. */

import { IMAGES_CONFIG_MAP } from '../engine/os/cri/image-description.ts';
import type { KubernetesObject } from '../model/api/object.ts';
import { isPlayable } from '../model/figures/controls.ts';
import type { Figure } from '../model/figures/figure.ts';
import type { FigureLayout } from '../model/figures/size.ts';
import type { MapLayer } from '../model/map-layers.ts';
import { isSystemKey, keyIn, splitKey } from '../model/objects/keys.ts';
import type { ClusterState } from '../model/state/cluster-state.ts';
import { manifestOf } from '../scene/figure/add-ons.ts';
import { cardsScene } from '../scene/figure/cards.ts';
import type { FigureSight } from '../scene/figure/context.ts';
import { timeOf } from '../scene/figure/counts.ts';
import type { FigureScene, Paper } from '../scene/figure/index.ts';
import { isComponent, objectsNamed } from '../scene/figure/kinds.ts';
import type { Plan } from '../scene/figure/plan.ts';
import { WORDS } from '../scene/figure/text.ts';
import { BAD, INK, SOFT } from '../scene/kit/colours.ts';
import type { Focus } from '../scene/kit/focus.ts';
import { workersOf, zoneOf } from '../scene/kit/sheet/nodes.ts';
import { Sheet } from '../scene/kit/sheet/sheet.ts';
import { combined } from '../scene/kit/staging.ts';
import type { Pooling } from '../scene/map/contents/columns.ts';
import type { Remark } from '../scene/map/contents/index.ts';
import { type FigureMap, type FigureOptions, figureMap } from '../scene/map/figure.ts';
import { isPart } from './chosen-fields.ts';
import { objectsIn } from './files.ts';
import { faultsOf } from './lesson.ts';
import { noteOnUsers, notesOnColumns, notesOnRows } from './map-notes.ts';
import {
  cardsIn,
  componentsIn,
  ENTRANCES,
  hasPodWithoutRoom,
  kindOfPart,
  layersOfParts,
  struckControlPlanes,
  unnamedParts,
  WORKLOADS,
} from './map-parts.ts';
import { usersAmong } from './requests.ts';
import { keysOfParts, namedObjects, recordsIn, workloadsInOrder } from './shown-objects.ts';
import { captioned } from './staging.ts';

export interface MapExposure {
  readonly layout: FigureLayout;
  readonly paper: Paper;
  readonly sight: FigureSight;
  readonly plan?: Plan;
  /** The plan has been measured in all frames, and stays as it is. */
  readonly isFinal: boolean;
  readonly isMeasuring?: boolean;
}

/** These may be records in a row, which then needs more room beside its pods. */
const IN_ROWS = /^(ReplicaSet|Job|PersistentVolume(Claim)?|NetworkPolicy|Ingress|HTTPRoute)$/;
/** In pixels, for a row that comes later. */
const HEADROOM = 120;
/** Both the map and the cards have a margin, and one is enough between them. */
const SHARED_MARGIN = 12;

export class MapCamera {
  /** Otherwise the figure has only cards. */
  readonly hasMap: boolean;
  readonly #figure: Figure;
  readonly #cards: readonly string[];
  readonly #layers: readonly MapLayer[];
  readonly #pooling: Pooling | undefined;
  readonly #addOnNamespaces: ReadonlySet<string | undefined>;
  readonly #onHidden: (name: string) => void;
  readonly #estimates: Partial<Record<FigureLayout, number>> = {};
  #order: readonly string[] | undefined;

  constructor(figure: Figure, onHidden: (name: string) => void) {
    this.#figure = figure;
    this.#cards = cardsIn(figure);
    this.hasMap = figure.layers !== undefined || this.#cards.length < figure.show.length;
    this.#layers = figure.layers ?? layersOfParts(figure);
    this.#pooling = poolingOf(figure, this.#layers);
    const installed = figure.install.map(manifestOf).flatMap(objectsIn);
    this.#addOnNamespaces = new Set(installed.map(({ metadata }) => metadata?.namespace));
    this.#onHidden = onHidden;
  }

  draw(state: ClusterState, focus: Focus, exposure: MapExposure): FigureScene {
    const { layout, paper, sight, plan } = exposure;
    if (this.#cards.length === 0) return this.#map(state, focus, exposure);
    const room = this.hasMap ? { width: paper.width } : paper;
    const { needs, ...cards } = cardsScene(state, focus, room, { ...sight, parts: this.#cards }, plan?.cards?.[layout]);
    const planned = { cards: { ...plan?.cards, [layout]: needs } };
    if (!this.hasMap) return { ...cards, plan: planned };
    const below = cards.height - SHARED_MARGIN;
    const map = this.#map(state, focus, {
      ...exposure,
      paper: { ...paper, height: paper.height && paper.height - below },
    });
    const ids = new Set(map.boxes.map(({ id }) => id));
    const cardBoxes = cards.boxes.map((box) => ({
      ...box,
      id: ids.has(box.id) ? `${box.id}+` : box.id,
      y: box.y + map.height - SHARED_MARGIN,
    }));
    return {
      ...map,
      height: map.height + below,
      boxes: [...map.boxes, ...cardBoxes],
      queries: [...(map.queries ?? []), ...(cards.queries ?? [])],
      plan: { ...planned, ...map.plan },
      gist: `${map.gist}${cards.gist}`,
      empty: [...(cards.empty ?? []), ...(map.empty ?? [])],
    };
  }

  #map(state: ClusterState, focus: Focus, exposure: MapExposure): FigureScene {
    const { layout, paper, plan, isMeasuring } = exposure;
    // A page from an earlier build may bring a plan that has no map.
    const isFinal = exposure.isFinal && plan?.map !== undefined;
    const planned = plan?.map?.heights[layout];
    const staging = combined(captioned(), focus.staging);
    const lacksRoom = this.#figure.layers !== undefined && (plan?.map?.lacksRoom || hasPodWithoutRoom(state));
    const struck = [...new Set([...(plan?.map?.struck ?? []), ...struckControlPlanes(state)])];
    const sheet = new Sheet(state, focus, false);
    const arrivals = workloadsInOrder(sheet, this.#figure);
    const own = {
      ...focus,
      staging,
      hasControls: false,
      only: undefined,
      memory: { ...focus.memory, order: this.#order, arrivals },
    };
    const options = { ...this.#options(sheet, exposure, lacksRoom), struck };
    const drawAt = (height?: number): FigureMap => figureMap(state, own, { width: paper.width, height }, options);
    // Where no build has measured the film, its first frame decides.
    const estimate = (): number =>
      (this.#estimates[layout] ??= drawAt().scene.height + (this.#figure.contents.mayAddObjects ? HEADROOM : 0));
    const measured = isFinal ? planned : undefined;
    const { scene, needs, gist } = drawAt(paper.height ?? measured ?? (isMeasuring ? undefined : estimate()));
    this.#order = scene.order;
    const heights = { ...plan?.map?.heights, ...(isMeasuring && { [layout]: Math.max(planned ?? 0, scene.height) }) };
    return {
      ...scene,
      queries: [...(scene.queries ?? []), ...sheet.questions.queries],
      plan: { map: { heights, ...needs, ...(struck.length > 0 && { struck }), ...(lacksRoom && { lacksRoom }) } },
      gist,
      isBlank: !this.#figure.show.every(isComponent) && !scene.boxes.some(({ id }) => /^[A-Z]|^bare-pods\//.test(id)),
      empty: this.#figure.show.filter((part) => this.#isMissing(sheet, part)),
    };
  }

  #options(sheet: Sheet, { sight, plan, paper }: MapExposure, lacksRoom: boolean): FigureOptions {
    const { show } = this.#figure;
    const layers = this.#layers;
    const isOfParts = this.#figure.layers === undefined;
    const nodes = show.flatMap((part) => /^nodes?\/(.+)/.exec(part)?.[1] ?? []);
    const notes = Object.entries(sight.notes).filter(([name]) => !this.#cards.includes(name.toLowerCase()));
    const hasWorkloads = show.some((part) => /^pods\b/.test(part) || WORKLOADS.test(kindOfPart(part)));
    const sharesColumns = show.includes('users') && !hasWorkloads && this.#pooling !== 'all';
    const traffic = { sheet, received: sight.received, flows: usersAmong(sheet.state.users, show) };
    const { counter } = this.#figure;
    const countsLosses = counter ? counter.requests === 'unanswered' : show.includes('counter');
    const named = namedObjects(sheet, this.#figure);
    const keys = isOfParts ? keysOfParts(sheet, this.#figure) : undefined;
    return {
      layers: lacksRoom && !this.#figure.keys.includes('layers') ? [...layers, 'capacity'] : layers,
      hasRecords: show.some((part) => IN_ROWS.test(kindOfPart(part))),
      pooling: this.#pooling,
      without: isOfParts ? unnamedParts(this.#figure, sheet.state) : [],
      fillsHeight: paper.height !== undefined,
      nodes: nodes.length > 0 && !show.includes('nodes') ? nodes : undefined,
      agents: ['kubelet', ...componentsIn(this.#figure), ...(layers.includes('rules') ? ['kube-proxy'] : [])],
      shows: (key) => this.#shows(sheet.state, key, keys),
      recordsOf: (row) => recordsIn(sheet, named, row).filter((key) => this.#shows(sheet.state, key, keys)),
      notesOn: (rows) => notesOnRows(traffic, rows, !sharesColumns),
      remarksOn: (object) => [
        ...notes.filter(([name]) => isNamed(name, object)).map(([name, words]) => noteOf(name, words)),
        ...sight.fieldsOf(object).map(([words = '']) => fieldOf(object, words)),
      ],
      footnotes: notes
        .filter(([name]) => show.includes(name) && /^(Node)?$/.test(kindOfPart(name)) && !name.includes('/'))
        .map(([name, words]) => noteOf(name, `${name} · ${words}`)),
      readings: this.#readings(sight),
      hidesLosses: countsLosses || sheet.focus.staging?.hides?.('lost requests') === true,
      usersNote: isOfParts ? noteOnUsers(traffic) : undefined,
      nodeNotes: sharesColumns ? notesOnColumns(traffic, this.#pooling) : new Map(),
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

  /** A map of some parts has only the objects with these `keys`. */
  #shows(state: ClusterState, key: string, keys: ReadonlySet<string> | undefined): boolean {
    const { kind, namespace, name } = splitKey(key);
    const object = state.object(key);
    if (object === undefined) return true;
    const hidden = this.#figure.hide?.find((one) => isNamed(one, object));
    if (hidden !== undefined) this.#onHidden(hidden);
    if (keys !== undefined) return hidden === undefined && keys.has(key);
    const isScaffolding =
      isSystemKey(key) ||
      this.#addOnNamespaces.has(namespace) ||
      (namespace === '' && kind !== 'PersistentVolume') ||
      object.metadata.ownerReferences?.[0]?.kind === 'Gateway' ||
      (kind === 'ConfigMap' && name === IMAGES_CONFIG_MAP);
    const hasCard = kind !== 'Pod' && this.#cards.some((part) => isPart(part, object));
    const isAskedFor = this.#figure.show.some((part) => part.includes('/') && isPart(part, object));
    const isOfOtherLayer = ENTRANCES.test(kind) && !this.#layers.some((one) => /traffic|rules/.test(one));
    return hidden === undefined && !hasCard && !isOfOtherLayer && (isAskedFor || !isScaffolding);
  }

  #isMissing(sheet: Sheet, part: string): boolean {
    const { state } = sheet;
    const [word, name] = part.split('/');
    const isOfParts = this.#figure.layers === undefined;
    if (part === 'zones') return isOfParts && workersOf(sheet).every((node) => zoneOf(sheet, node) === undefined);
    if (this.#cards.includes(part) || kindOfPart(part) === '' || (name === undefined && !isOfParts)) return false;
    const kinds =
      word === 'pods' ? state.kinds().filter((kind) => kind === 'Pod' || WORKLOADS.test(kind)) : [kindOfPart(part)];
    return kinds.every((kind) => objectsNamed(state, this.#figure.namespace, kind, name).length === 0);
  }
}

/** Single machines are drawn if the author asks for them, if something breaks, or if a layer stands on them. */
function poolingOf(figure: Figure, layers: readonly MapLayer[]): Pooling | undefined {
  if (figure.layers !== undefined) return undefined;
  if (figure.show.includes('zones')) return 'zones';
  return faultsOf(figure).length === 0 && layers.every((layer) => layer === 'traffic') ? 'all' : undefined;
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
