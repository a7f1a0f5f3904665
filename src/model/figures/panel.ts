/** The rows that a figure's controls take when they do not fit into its bar. Like its size, they follow from its text. */

/** The lines that belong to a key of the figure. */
type Section = (key: string) => string | undefined;

const ROOM = { wide: 600, narrow: 310 };
const LETTER_WIDTH = 7.6;
/** What a control and the gap after it take beside its label. */
const EXTRA_WIDTH = { switch: 90, slider: 190, button: 32 };
/** A switch without a label is named after its fields. */
const USUAL_LETTERS = 16;
const LABEL = /\blabel *: *("[^"]*"|'[^']*'|.*?(?=, *\w+ *:| *}|$))/gm;

function lettersIn(controls: string): number[] {
  const labels = [...controls.matchAll(LABEL)].map(([, label = '']) => label.length);
  const count = Math.max(1, labels.length, controls.match(/\b(field|manifest) *:/g)?.length ?? 0);
  return Array.from({ length: count }, (_, i) => labels[i] ?? USUAL_LETTERS);
}

/** It is 0 for a single control that stands in the bar. */
export function panelRowsOf(section: Section, layout: keyof typeof ROOM): number {
  const widths = Object.entries(EXTRA_WIDTH).flatMap(([key, extra]) => {
    const controls = section(key);
    return controls === undefined ? [] : lettersIn(controls).map((letters) => letters * LETTER_WIDTH + extra);
  });
  if (widths.length < 2 && section('interactive') === undefined) return 0;
  let rows = 0;
  let left = 0;
  for (const width of widths) {
    if (width > left) {
      rows++;
      left = ROOM[layout];
    }
    left -= width;
  }
  return rows;
}
