/** The full page begins in the system's fonts, and takes its own when its scripts have arrived: see styles/fonts.css. */

const AWAITS = 'data-awaits-fonts';
/** The parts of the page that have most of its text. */
const PARTS = 'header, aside, [data-stage] p, .react-flow__node';
/** A slow computer lays out so much text in a new font within one frame. */
const CHARACTERS_PER_FRAME = 150;

/** Leaves the connection to scripts until `after` resolves. A font that does not arrive is replaced, as usual. */
export async function takeFontsAfter(after: Promise<unknown>): Promise<void> {
  const { body, fonts } = document;
  body.toggleAttribute(AWAITS, true);
  await after;
  await Promise.allSettled(['Inter', '"JetBrains Mono"'].map((family) => fonts.load(`1em ${family}`)));
  const parts = [...document.querySelectorAll(PARTS)];
  for (const part of parts) part.toggleAttribute(AWAITS, true);
  body.toggleAttribute(AWAITS, false);
  let left = 0;
  for (const part of parts) {
    if (left <= 0) {
      await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
      left = CHARACTERS_PER_FRAME;
    }
    left -= part.textContent.length;
    part.toggleAttribute(AWAITS, false);
  }
  // Canvases are painted again when the root's class changes.
  document.documentElement.classList.add('has-fonts');
}
