/** The controls of one figure. They only report what the reader does; the player decides what follows. */
import type { FigureControls } from '../../../model/figures/figure.ts';
import type { FigureCommand } from './api.ts';
import { h, icon, prose } from './dom.ts';
import { TEXT } from './text.ts';

export const ICONS = {
  play: 'M4.5 2.8v10.4L13 8z',
  replay: 'M3 8a5 5 0 1 0 1.6-3.7M3.5 2v3h3',
  next: 'M3.5 3.2v9.6L10.5 8zM13 3v10',
  more: 'M2.5 8h1m4 0h1m4 0h1',
  tick: 'm3 8.5 3.2 3.2L13 4.8',
};

export class Controls {
  readonly play?: HTMLButtonElement;
  readonly next?: HTMLButtonElement;
  readonly track?: HTMLInputElement;
  /** The switch or the slider, with its label. */
  readonly control?: HTMLElement;
  readonly button?: HTMLButtonElement;
  readonly prompt?: HTMLElement;
  readonly task?: HTMLElement;
  readonly again?: HTMLButtonElement;
  readonly more: HTMLButtonElement;
  readonly done = h('b', { role: 'status' });
  #showValue: ((value: number) => void) | undefined;

  constructor(controls: FigureControls, obey: (command: FigureCommand) => void) {
    const { canPlay, button, task } = controls;
    const buttonFor = (
      command: 'toggle' | 'forward' | 'restart' | 'press' | 'menu',
      ...content: (Node | string)[]
    ): HTMLButtonElement => {
      const element: HTMLButtonElement = h(
        'button',
        {
          type: 'button',
          onclick: () => {
            if (element.ariaDisabled !== 'true') obey({ command });
          },
        },
        ...content,
      );
      return element;
    };
    if (canPlay) {
      this.play = Object.assign(named(buttonFor('toggle', icon(ICONS.play)), TEXT.play), { className: 'main' });
      this.next = named(buttonFor('forward', icon(ICONS.next)), TEXT.next);
      const track = h('input', { type: 'range', step: 'any', ariaLabel: TEXT.position });
      track.oninput = () => obey({ command: 'scrub', share: track.valueAsNumber / 100 });
      track.onkeydown = (event) => {
        const command = /Right|Up/.test(event.key) ? 'forward' : 'back';
        if (!event.key.startsWith('Arrow')) return;
        event.preventDefault();
        obey({ command });
      };
      showShare(track, controls.isAtEnd ? 1 : 0);
      this.track = track;
    }
    this.control = this.#controlOf(controls, (value) => obey({ command: 'set', value }));
    if (button)
      this.button = Object.assign(buttonFor('press', h('span', {}, ...prose(button))), {
        className: canPlay ? '' : 'main',
      });
    if (task)
      this.task = h('div', { className: 'task' }, icon(ICONS.tick), h('span', {}, ...prose(task), ' ', this.done));
    if (task && !button) {
      const input = h('input', {
        ariaLabel: TEXT.command,
        placeholder: 'kubectl …',
        spellcheck: false,
        autocapitalize: 'off',
        autocomplete: 'off',
      });
      // Sites take single keys for their search and their pages.
      input.onkeydown = (event) => event.stopPropagation();
      const onsubmit = (event: Event): void => {
        event.preventDefault();
        if (input.value.trim()) obey({ command: 'act', act: input.value });
        input.value = '';
      };
      this.prompt = h('form', { className: 'prompt', onsubmit }, input, h('button', {}, TEXT.run));
    }
    if (button || task) this.again = Object.assign(named(buttonFor('restart'), TEXT.again), { ariaDisabled: 'true' });
    this.more = Object.assign(named(buttonFor('menu', icon(ICONS.more)), TEXT.more), {
      ariaHasPopup: 'menu',
      ariaExpanded: 'false',
    });
  }

  /** Where there is little room, "Start again" is an icon. */
  fit(isShort: boolean): void {
    this.again?.replaceChildren(isShort ? icon(ICONS.replay) : h('span', {}, TEXT.again));
    (this.again ?? this.more).classList.add('end');
  }

  showValue(value: number): void {
    this.#showValue?.(value);
  }

  #controlOf(
    { switch: toggle, slider, value = 0 }: FigureControls,
    set: (value: number) => void,
  ): HTMLElement | undefined {
    const { label } = toggle ?? slider ?? {};
    if (label === undefined) return undefined;
    const said = h('b', { ariaHidden: 'true' });
    const { from = 0, to = 1, step = 1, unit = '' } = slider ?? {};
    const input = toggle
      ? h('input', { type: 'checkbox', role: 'switch' })
      : h('input', { type: 'range', min: `${from}`, max: `${to}`, step: `${step}` });
    const current = (): number => (toggle ? Number(input.checked) : input.valueAsNumber);
    this.#showValue = (shown) => {
      if (toggle) input.checked = shown === 1;
      else input.valueAsNumber = shown;
      const position = shown ? TEXT.on : TEXT.off;
      said.textContent = toggle ? position : withUnit(shown, unit);
      if (slider) input.ariaValueText = said.textContent;
      fill(input, (shown - from) / (to - from));
    };
    input.oninput = () => this.showValue(current());
    input.onchange = () => set(current());
    this.showValue(value);
    return toggle
      ? h('label', {}, input, h('span', {}, ...prose(label), ' ', said))
      : h('label', {}, h('span', {}, ...prose(label)), input, said);
  }
}

export function showShare(track: HTMLInputElement, share: number): void {
  track.valueAsNumber = 100 * share;
  track.ariaValueText = `${Math.round(100 * share)}%`;
  fill(track, share);
}

export const named = (element: HTMLButtonElement, name: string): HTMLButtonElement =>
  Object.assign(element, { ariaLabel: name, title: name });

/** A Kubernetes quantity has no space before its unit. */
const withUnit = (value: number, unit: string): string =>
  /^(m|[KMG]i?|%|)$/.test(unit) ? `${value}${unit}` : `${value} ${unit}`;

const fill = (input: HTMLElement, share: number): void => input.style.setProperty('--filled', `${100 * share}%`);
