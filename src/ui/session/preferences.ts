import { createStore } from 'zustand/vanilla';
import type { Telling } from '../../model/protocol/story.ts';
import type { Pace } from '../../words/reading-time.ts';
import type { Place } from './dock-state.ts';
import { upgradedPreferences } from './released.ts';

export type Theme = 'system' | 'light' | 'dark' | 'contrast' | 'projector';

export const THEMES: readonly Theme[] = ['system', 'light', 'dark', 'contrast', 'projector'];

export const PACES: readonly Pace[] = ['calm', 'normal', 'quick'];
export const TELLINGS: readonly Telling[] = ['gist', 'parts', 'messages'];

export interface Preferences {
  readonly theme: Theme;
  readonly pace: Pace;
  /** How much of a story is told. */
  readonly telling: Telling;
  /** In free play, the main steps stop to be read only where the cluster itself waits. */
  readonly resultsFirst: boolean;
  readonly leftOpen: boolean;
  /** The dock as it was left in free play. Its tools are separated by spaces. */
  readonly dockOpen: boolean;
  readonly dockTools: string;
  readonly dockMaximised: Place | 'none';
  /** Whether the editor is open at the side. */
  readonly editorOpen: boolean;
  /** Where the editor opens. */
  readonly editorPlace: Place;
  /** In pixels. Each is 0 until the reader drags it. */
  readonly dockHeight: number;
  readonly editorWidth: number;
  /** The panes' shares of the dock's width, in percent and separated by spaces. */
  readonly paneShares: string;
  readonly inspectorWidth: number;
  /** The timeline's lanes, above its one line. */
  readonly lanesOpen: boolean;
  /** Heartbeats and other periodic traffic on the diagram. */
  readonly showPeriodic: boolean;
  readonly showMinimap: boolean;
  /** Whatever is selected shows its details at once. */
  readonly detailsOpen: boolean;
  /** The name and the node port of the reader's own app, for as long as its next command is offered. */
  readonly ownProject: string;
  readonly ownProjectPort: number;
}

const DEFAULTS: Preferences = {
  theme: 'system',
  pace: 'normal',
  telling: 'gist',
  resultsFirst: true,
  leftOpen: true,
  dockOpen: true,
  dockTools: 'terminal',
  dockMaximised: 'none',
  editorOpen: false,
  editorPlace: 'side',
  dockHeight: 0,
  editorWidth: 0,
  paneShares: '',
  inspectorWidth: 360,
  lanesOpen: false,
  showPeriodic: false,
  showMinimap: true,
  detailsOpen: false,
  ownProject: '',
  ownProjectPort: 0,
};

/** Those that are one of a few words. */
const CHOICES: Readonly<Partial<Record<string, readonly unknown[]>>> = {
  theme: THEMES,
  pace: PACES,
  telling: TELLINGS,
  dockMaximised: ['none', 'below', 'side'],
  editorPlace: ['below', 'side'],
};

/** Of what is kept; see `chosen`. */
const VERSION = 3;
const STORAGE_KEY = 'orrery.preferences';

export const preferences = createStore<Preferences>(() => DEFAULTS);

/** Reads what the browser kept and keeps what changes. An embed never calls this: it stores nothing. */
export function keepPreferences(storage: () => Storage): void {
  preferences.setState(readPreferences(storage));
  preferences.subscribe((state, before) => {
    // Another tab may have changed the others since this one read them.
    const changes = Object.entries(state).filter(([name, value]) => value !== before[name as keyof Preferences]);
    const all = { ...state, ...readPreferences(storage), ...Object.fromEntries(changes), version: VERSION };
    try {
      storage().setItem(STORAGE_KEY, JSON.stringify(all));
    } catch {
      // Storage may be forbidden (private mode, a sandboxed frame) or full; preferences then last as long as the page.
    }
  });
}

/** What of the kept preferences has the type that it should have. */
export function readPreferences(storage: () => Storage): Partial<Preferences> {
  try {
    const kept: unknown = JSON.parse(storage().getItem(STORAGE_KEY) ?? '{}');
    if (typeof kept !== 'object' || kept === null) return {};
    const entries = Object.entries(upgradedPreferences({ ...kept })).filter(([name, value]) => {
      if (!Object.hasOwn(DEFAULTS, name)) return false;
      const choices = CHOICES[name];
      if (choices !== undefined) return choices.includes(value);
      return typeof value === typeof DEFAULTS[name as keyof Preferences];
    });
    return Object.fromEntries(entries);
  } catch {
    return {};
  }
}

/** Puts the theme where tokens.css looks for it. */
export function showTheme(root: HTMLElement, theme: Theme): void {
  if (theme === 'system') root.removeAttribute('data-theme');
  else root.setAttribute('data-theme', theme);
}
