/** A sentence repeats the colours of the things that it names: an app's hue, and blue for the component that acts. */

import { splitKey } from '../../../model/objects/keys.ts';
import type { ClusterState } from '../../../model/state/cluster-state.ts';
import { Apps } from '../../../scene/kit/apps.ts';
import { BRAND } from '../../../scene/kit/colours.ts';
import { componentName } from '../../../scene/kit/components.ts';
import type { Memory } from '../../../scene/kit/focus.ts';
import type { Colour } from '../../../scene/kit/scene.ts';
import { asWord } from '../../../words/writing.ts';

export interface Name {
  readonly pattern: RegExp;
  /** Where this matches, the pattern's first match does not count. */
  readonly preferred?: RegExp;
  readonly colour: Colour;
}

export interface Piece {
  readonly text: string;
  readonly colour?: Colour;
}

/** "node controller", "Node-Controller", "controlador de nodos" and "Job 控制器", but not "The controller". */
const CONTROLLER =
  /(?!The |A )\b[A-Za-z]+ controller\b(?! manager)|[A-Za-z]+-Controller\b|controlador de \p{L}+|(?:[A-Za-z]+ |节点)?控制器/u;

/** `web` is no name in `web:80` either. */
const whole = (source: string, flags = ''): RegExp => new RegExp(`${asWord(source)}(?!:\\w)`, `u${flags}`);

const literal = (name: string): string => name.replaceAll('.', '\\.');

export function actorName(component: string): Name {
  const own = `${literal(componentName(component))}s?`;
  const source = component === 'controller-manager' ? `${own}|${CONTROLLER.source}` : own;
  return { pattern: whole(source, 'i'), colour: BRAND };
}

/** The names of these objects, or without any those of all apps that keep running. Only a map gives each version a hue. */
export function appNames(state: ClusterState, keys?: readonly string[], memory?: Memory, isOnMap = false): Name[] {
  const apps = new Apps(state, undefined, memory);
  // A Job is often named with an everyday word, such as "report".
  const named = keys ?? apps.all.filter(({ object }) => !object.kind.endsWith('Job')).map(({ key }) => key);
  const names = new Map<string, Name>();
  for (const key of named) {
    const app = apps.of(key);
    if (app === undefined || app.isSystem) continue;
    const colour = isOnMap ? apps.servingColourOf(app) : app.colour;
    for (const { kind, name } of [splitKey(key), splitKey(app.key)]) names.set(name, objectName(kind, name, colour));
  }
  return [...names.values()];
}

/** A name may be an ordinary word of the sentence too. After its kind, as in "Pod probe", it is not. */
export function objectName(kind: string, name: string, colour: Colour): Name {
  const afterKind = new RegExp(`(?<=(?:${kind}|${kind.toLowerCase()}) )${whole(literal(name)).source}`, 'u');
  return { pattern: whole(literal(name)), preferred: afterKind, colour };
}

/** Cuts a text where each name first stands. */
export function piecesOf(text: string, names: readonly Name[]): Piece[] {
  const found = names
    .flatMap(({ pattern, preferred, colour }) => {
      const match = preferred?.exec(text) ?? pattern.exec(text);
      return match ? [{ at: match.index, text: match[0], colour }] : [];
    })
    .sort((one, other) => one.at - other.at);
  const pieces: Piece[] = [];
  let end = 0;
  for (const { at, ...piece } of found) {
    if (at < end) continue;
    pieces.push({ text: text.slice(end, at) }, piece);
    end = at + piece.text.length;
  }
  return [...pieces, { text: text.slice(end) }].filter((piece) => piece.text !== '');
}
