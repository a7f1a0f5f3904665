/** The controls of one figure. They only report what the reader does; the player decides what follows. */

import { type FigureControls, listOfValues } from '../../../model/figures/controls.ts';
import type { FigureCommand, FigureWords } from './api.ts';
import { h, icon, prose } from './dom.ts';
import { fill, type SettingControl, settingControl } from './setting.ts';

export const ICONS = {
  play: 'M4.5 2.8v10.4L13 8z',
  replay: 'M3 8a5 5 0 1 0 1.6-3.7M3.5 2v3h3',
  next: 'M3.5 3.2v9.6L10.5 8zM13 3v10',
  back: 'M12.5 3.2v9.6L5.5 8zM3 3v10',
  more: 'M2.5 8h1m4 0h1m4 0h1',
  tick: 'm3 8.5 3.2 3.2L13 4.8',
};

export class Controls {
  readonly words: FigureWords;
  readonly play?: HTMLButtonElement;
  readonly back?: HTMLButtonElement;
  readonly next?: HTMLButtonElement;
  readonly track?: HTMLInputElement;
  readonly settings: readonly SettingControl[];
  readonly buttons: readonly HTMLButtonElement[];
  /** It has the cluster's time while the reader plays. */
  readonly clock = h('span', { className: 'clock' });
  readonly prompt?: HTMLElement;
  readonly task?: HTMLElement;
  readonly again?: HTMLButtonElement;
  readonly more: HTMLButtonElement;
  readonly done = h('b', { role: 'status' });

  constructor(controls: FigureControls, words: FigureWords, obey: (command: FigureCommand) => void) {
    this.words = words;
    const { canPlay, isPlayable, hasUsers, task, buttons: labels = [], settings = [] } = controls;
    const canGoLive = isPlayable || labels.length > 0;
    const buttonFor = (
      command: 'toggle' | 'back' | 'forward' | 'restart' | 'menu',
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
    if (canPlay || canGoLive) {
      this.play = named(buttonFor('toggle', icon(ICONS.play)), words.play);
      this.play.className = canPlay || hasUsers ? 'main' : 'when-live';
    }
    if (controls.parts) this.back = named(buttonFor('back', icon(ICONS.back)), words.back);
    if (canPlay) {
      this.next = named(buttonFor('forward', icon(ICONS.next)), words.next);
      this.next.className = 'of-film';
      const track = h('input', { className: 'of-film', type: 'range', step: 'any', ariaLabel: words.position });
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
    this.settings = settings.map((setting, index) =>
      settingControl(setting, words, (value) => obey({ command: 'set', index, value })),
    );
    this.showValues(listOfValues(controls.value));
    this.buttons = labels.map((label, index) => {
      const onclick = (): void => {
        this.showPressed(index);
        obey({ command: 'press', index });
      };
      const className = canPlay || isPlayable ? '' : 'main';
      return h('button', { type: 'button', className, onclick }, h('span', {}, ...prose(label)));
    });
    if (task)
      this.task = h('div', { className: 'task' }, icon(ICONS.tick), h('span', {}, ...prose(task), ' ', this.done));
    if (task && labels.length === 0) {
      const input = h('input', {
        ariaLabel: words.command,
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
      this.prompt = h('form', { className: 'prompt', onsubmit }, input, h('button', {}, words.run));
    }
    if (canGoLive || task)
      this.again = Object.assign(named(buttonFor('restart'), words.again), { ariaDisabled: 'true' });
    this.more = Object.assign(named(buttonFor('menu', icon(ICONS.more)), words.more), {
      ariaHasPopup: 'menu',
      ariaExpanded: 'false',
    });
  }

  /** Where there is little room, "Start again" is an icon. */
  fit(isShort: boolean): void {
    this.again?.replaceChildren(isShort ? icon(ICONS.replay) : h('span', {}, this.words.again));
    (this.again ?? this.more).classList.add('end');
  }

  showValues(values: readonly number[]): void {
    for (const [i, value] of values.entries()) this.settings[i]?.show(value);
  }

  /** Marks the button of the reader's latest move, if that was a press. */
  showPressed(index?: number): void {
    for (const [i, button] of this.buttons.entries()) button.classList.toggle('pressed', i === index);
  }
}

export function showShare(track: HTMLInputElement, share: number): void {
  track.valueAsNumber = 100 * share;
  track.ariaValueText = `${Math.round(100 * share)}%`;
  fill(track, share);
}

export const named = (element: HTMLButtonElement, name: string): HTMLButtonElement =>
  Object.assign(element, { ariaLabel: name, title: name });
