import { MAP_LAYERS, parseLayers, shownLayers } from '../../model/map-layers.ts';
import { CURRENT_VERSION, isVersion, type KubernetesVersion, VERSIONS } from '../../model/versions/releases.ts';
import { isViewAddress, VIEW_LIST } from '../../model/view-addresses.ts';
import { LANGUAGES, type LanguageCode, languageFor } from '../../words/languages.ts';
import { TEXT } from './address-text.ts';

/** One option of a page's address. */
export interface AddressOption<T> {
  /** What it may be, as the end of "it has to be …". */
  readonly allowed: string;
  /** Undefined: not a value of this option. */
  read(text: string): Partial<T> | undefined;
  /** What is in force, in words. */
  inForce(options: T): string;
}

export type Grammar<T> = Readonly<Record<string, AddressOption<T>>>;

/**
 * Reads `?name=value&…`: what it does not say, or says wrongly, is as by default. Each problem is a sentence that says
 * what was wrong and what is used in its place.
 */
export function readAddress<T extends object>(
  search: string,
  grammar: Grammar<T>,
  defaults: T,
): { readonly options: T; readonly problems: readonly string[] } {
  let options = defaults;
  const wrong: (readonly [name: string, given: string])[] = [];
  for (const [name, text] of new URLSearchParams(search)) {
    const read = Object.hasOwn(grammar, name) ? grammar[name]?.read(text) : undefined;
    if (read === undefined) wrong.push([name, text]);
    else options = { ...options, ...read };
  }
  const problems = wrong.map(([name, text]) => {
    const given = shortened(text === '' ? name : `${name}=${text}`);
    const option = Object.hasOwn(grammar, name) ? grammar[name] : undefined;
    if (option === undefined) return TEXT.unknown(given, Object.keys(grammar).join(', '));
    return TEXT.notUsed(given, name, option.allowed, option.inForce(options));
  });
  return { options, problems };
}

const LONGEST = 40;

const shortened = (text: string): string => (text.length > LONGEST ? `${text.slice(0, LONGEST)}…` : text);

/** The value that a word stands for. */
export const wordFor = <V>(values: Readonly<Record<string, V>>, text: string): V | undefined =>
  Object.hasOwn(values, text) ? values[text] : undefined;

/** A whole number within bounds. */
export function wholeNumber(text: string, least: number, most: number): number | undefined {
  return /^\d+$/.test(text) && Number(text) >= least && Number(text) <= most ? Number(text) : undefined;
}

const SLOWEST = 0.001;
const FASTEST = 1000;

/** `story`, or virtual milliseconds per real one. */
export const SPEED = {
  allowed: TEXT.speed(SLOWEST, FASTEST),
  read: (text: string): { readonly speed: number | 'story' } | undefined => {
    if (text === 'story') return { speed: text };
    const speed = Number(text);
    return text.trim() !== '' && speed >= SLOWEST && speed <= FASTEST ? { speed } : undefined;
  },
  inForce: ({ speed }: { readonly speed: number | 'story' }): string => (speed === 'story' ? 'story' : `${speed}`),
};

const MOST_SEED = 2 ** 32 - 1;

/** The seed of all chance. */
export const SEED = {
  allowed: TEXT.whole(0, MOST_SEED),
  read: (text: string): { readonly seed: number } | undefined => {
    const seed = wholeNumber(text, 0, MOST_SEED);
    return seed === undefined ? undefined : { seed };
  },
  inForce: ({ seed }: { readonly seed: number }): string => `${seed}`,
};

export const KUBERNETES_VERSION = {
  allowed: TEXT.oneOf(VERSIONS.join(', ')),
  read: (version: string): { readonly version: KubernetesVersion } | undefined =>
    isVersion(version) ? { version } : undefined,
  inForce: ({ version = CURRENT_VERSION }: { readonly version?: KubernetesVersion }): string => version,
};

export const LANGUAGE = {
  allowed: TEXT.oneOf(Object.keys(LANGUAGES).join(', ')),
  read(tag: string): { readonly lang: LanguageCode } | undefined {
    const lang = languageFor(tag);
    return lang && { lang };
  },
  inForce: ({ lang = 'en' }: { readonly lang?: LanguageCode }): string => lang,
};

export const LAYERS = {
  allowed: TEXT.someOf(MAP_LAYERS.join(', ')),
  read: (text: string): { readonly layers: string } | undefined => {
    const layers = parseLayers(text);
    return layers && { layers: layers.join() };
  },
  inForce: ({ layers, view }: { readonly layers?: string; readonly view: string }): string =>
    shownLayers({ chosen: layers, view }).join(),
};

export const VIEW = {
  allowed: TEXT.oneOf(VIEW_LIST),
  read: (view: string): { readonly view: string } | undefined => (isViewAddress(view) ? { view } : undefined),
  inForce: ({ view }: { readonly view: string }): string => view,
};
