import type { Happening } from '../happenings/happening.ts';
import type { App, StoryContext } from './scene.ts';

export function distinct<T, V>(list: readonly T[], read: (item: T) => V | undefined): V[] {
  return [...new Set(list.map(read))].filter((value): value is V & {} => value !== undefined);
}

/** The app that most of it is about: the first one. */
export const appOf = (list: readonly Happening[], scene: StoryContext): App =>
  scene.appOf(list[0]?.key ?? '', list[0]?.object ?? list[0]?.before);

export function appsOf(list: readonly Happening[], scene: StoryContext): readonly App[] {
  const apps = list.map((one) => appOf([one], scene));
  return [...new Map(apps.map((app) => [app.key, app])).values()];
}

export const nameIn = ({ key = '' }: Happening): string => key.slice(key.lastIndexOf('/') + 1);
