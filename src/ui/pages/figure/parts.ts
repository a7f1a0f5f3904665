/** The controls of the architecture. Choosing a part needs neither the player nor the engine. */

import { type FigureControls, isSafeLink, type PartLabels, type ShownPart } from '../../../model/figures/controls.ts';
import { servesPages } from '../../kit/host-pages.ts';
import { type FigureCommand, type FigureWords, pageAt } from './api.ts';
import { h } from './dom.ts';

export class PartControls {
  readonly row: HTMLElement;
  chosen: ShownPart | undefined;
  /** The demo that Play shows. */
  value: number | undefined;
  readonly #parts: readonly ShownPart[];
  readonly #labels: PartLabels;
  readonly #words: FigureWords;
  readonly #home: URL;
  readonly #buttons: readonly HTMLButtonElement[];
  readonly #link = h('a', { hidden: true });
  readonly #transport = h('span', { className: 'transport' });

  constructor(
    { parts = [], partLabels }: FigureControls,
    words: FigureWords,
    home: URL,
    obey: (command: FigureCommand) => void,
  ) {
    this.#parts = parts;
    this.#labels = { ...words.parts, ...partLabels };
    this.#words = words;
    this.#home = home;
    this.#buttons = (['work', 'stop'] as const).map((demo) => {
      const onclick = (): void => {
        if (this.chosen === undefined) return;
        this.value = this.chosen[demo];
        obey({ command: 'demo' });
      };
      return h('button', { type: 'button', ariaDisabled: 'true', onclick }, this.#labels[demo]);
    });
    this.row = h('div', { className: 'parts' }, ...this.#buttons, this.#link);
  }

  /** A slide has no bar, so the buttons that pause and step a demo stand in this row. */
  showTransport(buttons: readonly (Node | string)[]): void {
    this.#transport.replaceChildren(...buttons);
    this.#link.before(this.#transport);
  }

  choose(id: string | undefined): void {
    const part = this.#parts.find((one) => one.id === id);
    this.chosen = part;
    this.value = part?.work;
    for (const button of this.#buttons) button.ariaDisabled = `${part === undefined}`;
    this.#link.hidden = true;
    if (part !== undefined) void this.#showLink(part);
  }

  async #showLink(part: ShownPart): Promise<void> {
    // The data comes from an attribute of the page.
    const own = isSafeLink(part.link) ? part.link : undefined;
    const leadsSomewhere = own !== undefined || (await servesPages(this.#home));
    if (!leadsSomewhere || part !== this.chosen) return;
    Object.assign(this.#link, {
      hidden: false,
      href: own ?? pageAt(`learn/${part.chapter}.html`, this.#home, this.#words),
      target: own === undefined ? '_blank' : '',
      textContent: own === undefined ? this.#labels.chapter : this.#labels.readOn,
    });
  }
}
