/** The colours of scenes, as names of the tokens in src/scene/kit/tokens.css. */
import type { Colour } from './scene.ts';

export const INK = 'var(--ink)';
export const SOFT = 'var(--ink-soft)';
export const FAINT = 'var(--ink-faint)';
export const INVERSE = 'var(--ink-inverse)';
export const CANVAS = 'var(--canvas)';
export const SURFACE = 'var(--surface)';
export const SUNKEN = 'var(--surface-sunken)';
export const TRACK = 'var(--meter-track)';
export const LINE = 'var(--line)';
export const OUTLINE = 'var(--line-strong)';
export const WIRE = 'var(--line-control)';
export const BRAND = 'var(--brand)';
export const ON_BRAND = 'var(--on-brand)';
export const ON_APP = 'var(--on-app)';

/** Red and amber say that something is wrong, and nothing else. They always come with a sign or a word. */
export const GOOD = 'var(--good)';
export const WARN = 'var(--warn)';
export const BAD = 'var(--bad)';
export const BAD_SURFACE = 'var(--bad-surface)';
export const BAD_LINE = 'var(--bad-line)';

/** Only apps have hues, as light fills. None is pink, amber or red like a fault. */
export const APP_COLOURS: readonly Colour[] = ['aqua', 'lilac', 'lime', 'sky', 'iris', 'mint'].map(
  (name) => `var(--app-${name})`,
);
/** For each place in `APP_COLOURS`, that of the colour which is most easily taken for it. */
export const LOOK_ALIKES = [5, 4, 2, 3, 1, 0];
export const SYSTEM_COLOUR = 'var(--app-system)';

/** `percent` of a colour, and the rest of another. */
export const mix = (colour: Colour, percent: number, rest: Colour = SURFACE): Colour =>
  `color-mix(in srgb, ${colour} ${percent}%, ${rest})`;

/** The darker shade of an app's colour, for outlines and beads. An author's own colour has no token for it. */
export const inkOf = (colour: Colour): Colour =>
  colour.includes('var(--app-') ? colour.replaceAll(/var\(--app-\w+(?=\))/g, '$&-ink') : mix(colour, 60, ON_APP);

/** A glyph on a tile of an app's colour. */
export const deepOf = (colour: Colour): Colour => mix(inkOf(colour), 36, ON_APP);

/** A bead or a pipe may also be red or blue, which are dark enough. */
export const strongOf = (colour: Colour): Colour => (colour === BAD || colour === BRAND ? colour : inkOf(colour));

/** A pipe to an app, or one that carries failing requests if the colour is red. */
export function pipeOf(colour: Colour): Colour {
  const thinned = mix(strongOf(colour), 38, CANVAS);
  return strongOf(colour) === colour
    ? thinned
    : `light-dark(${mix(mix(colour, 84, inkOf(colour)), 72, CANVAS)}, ${thinned})`;
}

/** An app's colour for what belongs to an older revision. */
export const pale = (colour: Colour): Colour => mix(colour, 22);

/** A line to the API server on which nothing happens. */
export const IDLE_WIRE = mix(BRAND, 50, CANVAS);
/** The ground of what Kubernetes is working on. */
export const ACTING_SURFACE = mix(BRAND, 11);
