/** The colours that only pictures use. Each has one meaning: see "Pictures" in ARCHITECTURE.md. */
import { mix } from '../colours.ts';
import type { Colour } from '../scene.ts';

export const NODE_BAR = 'var(--node-bar)';
export const FOLDED_BAR = '#5b6573';
export const DEAD_BAR = '#b8382a';
export const ON_NODE_BAR = '#ffffff';
export const TRAY = 'var(--tray)';
export const NOTE = 'var(--note)';
export const GOOD_SURFACE = 'var(--good-surface)';
export const WARN_SURFACE = 'var(--warn-surface)';
/** Of folders and disks. */
export const MANILA = '#f2b84b';
export const SHADOW = mix('#0b1626', 15, 'transparent');

/** An app's colour, thinned with white. Dark ink can be read on it in every theme. */
export const washed = (colour: Colour): Colour => mix(colour, 20, '#ffffff');

/** The same for a large area, which would glare on a dark page. */
export const faded = (colour: Colour, percent = 20): Colour => mix(colour, percent, 'light-dark(#ffffff, #8793a2)');
