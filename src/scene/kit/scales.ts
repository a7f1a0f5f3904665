/** The scales of the design system, in pixels and milliseconds. tokens.css has the same values, as a test checks. */

/** What one must read to follow a story has at least `s`. */
export const TYPE = { xs: 13, s: 14, m: 15, l: 17, xl: 19, title: 24, display: 28 } as const;

export const WEIGHT = { normal: 450, medium: 550, strong: 620 } as const;

/** The keys count steps of 4 px. */
export const SPACE = { 1: 4, 2: 8, 3: 12, 4: 16, 6: 24, 8: 32 } as const;

/** A chip, a button, a card, and a machine or a dialog. */
export const RADIUS = { s: 6, m: 8, l: 12, xl: 16 } as const;

/** A control's response, a change in place, and a change of layout. */
export const DURATION_MS = { quick: 150, smooth: 250, slow: 450 } as const;
