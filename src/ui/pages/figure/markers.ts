/**
 * On a slide, a figure holds one invisible marker for each of its steps. To reveal.js they are fragments, and to Slidev
 * clicks, so the deck's own keys, addresses and speaker view move through them. player/slide.ts follows.
 */

/** So many stand ready until the film is known, so that neither an address nor a key press passes over the figure. */
const SPARE_MARKERS = 30;

export const REVEAL_SLIDE = '.reveal .slides section';

export const markersOf = (host: Element): Element[] => [...host.querySelectorAll('[data-orrery-step]')];

/** reveal.js finds fragments whenever it moves. In Slidev, the plugin writes the markers. */
export function addFragments(host: Element, steps: number | undefined): void {
  if (markersOf(host).length > 0) return;
  // A printout has a page for each fragment, and does not wait for the film.
  const spare = /print-pdf|view=print/.test(location.search) ? 1 : SPARE_MARKERS;
  for (let i = 0; i < (steps ?? spare); i++) {
    const marker = document.createElement('span');
    marker.className = 'fragment';
    marker.dataset.orreryStep = '';
    host.append(marker);
  }
}

/** Call it when the number of steps is known. A figure that cannot be loaded has none. */
export function dropSpareFragments(host: Element, steps: number): void {
  const spare = [...host.querySelectorAll('.fragment[data-orrery-step]')].slice(steps);
  for (const marker of spare) marker.remove();
  // The scroll view, which reveal.js uses on a phone, counts fragments only when it is laid out.
  if (spare.length > 0) dispatchEvent(new Event('resize'));
}
