/** A figure after it was read: its short forms are spelled out. docs/reference/figures.md says what each field means. */

import type { MapLayer } from '../map-layers.ts';
import type { ClusterOptions } from '../state/options.ts';
import type { Conditions } from '../steps/conditions.ts';
import type { Files, Finding, Reading, Step } from '../steps/steps.ts';
import type { UsersSpec } from '../views/users.ts';
import { type Controlled, type FigureControls, firstValueOf, isLive, isPlayable, type ShownPart } from './controls.ts';

export const MAX_FIGURE_BYTES = 200_000;
export const MAX_FIGURE_FILE_BYTES = 1_000_000;

export interface Figure extends WrittenFigure {
  /** Its options that no longer exist, each with its path and a note. */
  readonly removed?: readonly (readonly [path: string, note: string])[];
  readonly contents: FigureContents;
}

/** What a figure's manifests, commands and conditions have in them. Its defaults follow from this. */
export interface FigureContents {
  /** Those that it needs, and does not install itself. */
  readonly addOns: readonly AddOn[];
  /** Those that its manifests name, and that it does not create itself. */
  readonly missingNamespaces: readonly string[];
  /** The components that its actions stop, start or break. */
  readonly components: readonly string[];
  /** Whether objects may be created after the first frame. */
  readonly mayAddObjects: boolean;
  readonly hasResourceRequests: boolean;
  /** It changes or shows what pods request, or waits for a pod that has no node. */
  readonly isAboutRoom: boolean;
  readonly setsTaints: boolean;
  /** It has persistent volumes, or works on a ConfigMap or a Secret after the first frame. */
  readonly hasStorage: boolean;
  /** Of the type NodePort or LoadBalancer. */
  readonly hasPublicService: boolean;
  readonly hasEgressRules: boolean;
  /** It says of an image how long that takes to start. */
  readonly hasSlowStart: boolean;
  /** The resources in its Roles and ClusterRoles. */
  readonly roleResources: readonly string[];
}

export interface WrittenFigure extends Controlled {
  /** As the author wrote it. Only the room that a page reserves for it, and the lines of its mistakes, follow from this. */
  readonly text: string;
  /** The keys at the top of that text. */
  readonly keys: readonly string[];
  readonly title: string;
  readonly cluster: ClusterOptions;
  /** Of the first object in its manifests that names one. */
  readonly namespace: string;
  /** By the names that they have on the laptop. */
  readonly files: Files;
  /** The files that are applied before anything else. */
  readonly manifest: readonly string[];
  readonly prepare: readonly Step[];
  readonly let: Readonly<Record<string, Finding>>;
  /** Without them, a picture gets the users that suit it. */
  readonly users?: readonly Partial<UsersSpec>[];
  /** What is installed before the manifests. */
  readonly install: readonly AddOn[];
  readonly show: readonly string[];
  /** Only the whole map has them. One that shows some parts takes the layers that those need. */
  readonly layers?: readonly MapLayer[];
  readonly look: readonly string[];
  /** What is left out, and the author's own words for those of the picture. */
  readonly hide?: readonly string[];
  readonly words?: Readonly<Record<string, string>>;
  /** By the name of a part: the words below it, and the paths of the fields that its card shows. */
  readonly notes?: Readonly<Record<string, string>>;
  readonly fields?: Readonly<Record<string, readonly string[]>>;
  readonly view?: string;
  readonly choices?: Readonly<Record<string, string>>;
  /** Without it, a picture gets the action that suits it. */
  readonly run?: readonly Step[];
  readonly until?: Conditions;
  /** The frame that is shown before Play. */
  readonly still?: 'start' | 'end';
  readonly counter?: Reading;
  readonly captions: readonly FigureCaption[];
  /** Of the architecture: what the reader can choose, and the components whose steps of the story are shown. */
  readonly parts?: readonly ShownPart[];
  readonly told?: readonly string[];
  readonly partLabels?: FigureControls['partLabels'];
  readonly task?: { readonly text: string; readonly until: Conditions; readonly solution?: readonly Step[] };
}

export const ADD_ONS = ['metrics-server', 'ingress-nginx', 'gateway-api', 'ingress-nginx-on-worker'] as const;
export type AddOn = (typeof ADD_ONS)[number];

export interface FigureCaption {
  /** With `run`, it stands among the actions, and its path is that of its place there. */
  readonly when: 'start' | 'throughout' | 'end' | 'run' | Conditions;
  readonly say: string;
  /** The parts that are highlighted while it is shown, beside those that it names in bold. */
  readonly look?: readonly string[];
  /** It is shown only in this position of the first switch. */
  readonly switch?: boolean;
  /** Where it stands in the text: `captions[request lost]`. */
  readonly path: string;
}

export interface FigureMistake {
  /** In the figure's text, from 1. */
  readonly line: number;
  /** What is wrong, and what to change. */
  readonly what: string;
  /** Without it, the figure is not built. A warning doubts that it is true, and a note only informs. */
  readonly level?: 'warning' | 'note';
}

export function controlsOf(figure: Figure, hasUsers: boolean): FigureControls {
  const { title, run = [], until, switches, sliders, buttons, task } = figure;
  const waitsForReader = isPlayable(figure) || buttons.length > 0 || task !== undefined;
  const ofSliders = sliders.map((slider) => {
    const { label, from, to, step, unit } = slider;
    return { label, from, to, step, unit, isLive: isLive(slider) };
  });
  return {
    title,
    canPlay: run.length > 0 || until !== undefined || (hasUsers && !waitsForReader),
    ...(isPlayable(figure) && { isPlayable: true, hasUsers }),
    buttons: buttons.map(({ label }) => label),
    settings: [...switches.map((toggle) => ({ label: toggle.label, isLive: isLive(toggle) })), ...ofSliders],
    value: firstValueOf(figure),
    task: task?.text,
    ...(figure.parts && { parts: figure.parts }),
    ...(figure.partLabels && { partLabels: figure.partLabels }),
  };
}

/** A caption without the signs that mark code and names in it. */
export const plainText = (caption: string): string => caption.replace(/`([^`]*)`|\*\*(.+?)\*\*/g, '$1$2');
