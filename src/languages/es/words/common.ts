import { by, upper } from '../../../words/en/numbers.ts';
import type { Change } from '../../../words/facts.ts';
import { number, several } from './grammar.ts';

/** `un pod`, `tres pods`. */
export const some = (pods: number): string => several(pods, 'un pod');
export const Some = (pods: number): string => upper(some(pods));
export const itsPods = (pods: number): string => by(pods, 'su pod', `sus ${some(pods)}`);
export const instead = (now: number, before: number): string => `${number(now)} en vez de ${number(before)}`;
export const whichNodes = (nodes: readonly string[]): string =>
  by(nodes.length, `${nodes[0]}`, `${nodes.length} nodos`);

const RESOURCES: Readonly<Record<string, string>> = { cpu: 'CPU', memory: 'memoria' };
export const resourceName = (name: string): string => RESOURCES[name] ?? name;

export const WISH_KEPT = 'El deseo se guarda';
export const DEEDS = { create: 'crea', change: 'cambia', delete: 'elimina' } as const;
export const CHANGES: Readonly<Record<Change, string>> = { new: 'se creó', changed: 'cambió', gone: 'ya no está' };
