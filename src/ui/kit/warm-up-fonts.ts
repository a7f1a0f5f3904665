/** The weights and sizes of most text on the first screen, in groups that are each quick enough for one task. */
const USUAL_FONTS = [
  ['13px system-ui', '550 13px system-ui', '600 15px system-ui'],
  ['12px system-ui', '600 12px system-ui', '14px system-ui', '600 14px system-ui'],
  ['12px ui-monospace, monospace', '13px ui-monospace, monospace'],
];

/**
 * The first text in each font, weight and size makes a browser open files and build tables, which takes longer than the
 * rest of a layout. This does that while the page waits for its scripts, with text that is never painted.
 */
export async function warmUpFonts(): Promise<void> {
  for (const fonts of USUAL_FONTS) {
    await new Promise((resolve) => setTimeout(resolve));
    const samples = fonts.map((font) => {
      const sample = Object.assign(document.createElement('p'), { textContent: 'The node’s pods are ready, 3 of 10…' });
      Object.assign(sample.style, { font, fontFeatureSettings: 'inherit', position: 'fixed' });
      return sample;
    });
    document.body.append(...samples);
    document.body.getBoundingClientRect();
    for (const sample of samples) sample.remove();
  }
}
