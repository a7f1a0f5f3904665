/** A figure's switch or slider, with its label. */
import type { ShownSetting } from '../../../model/figures/controls.ts';
import type { FigureWords } from './api.ts';
import { h, prose } from './dom.ts';

export interface SettingControl {
  readonly element: HTMLElement;
  show(value: number): void;
}

export function settingControl(
  setting: ShownSetting,
  words: FigureWords,
  set: (value: number) => void,
): SettingControl {
  const { label, from = 0, to = 1, step = 1, unit = '' } = setting;
  const isSwitch = setting.to === undefined;
  const said = h('b', { ariaHidden: 'true' });
  const input = isSwitch
    ? h('input', { type: 'checkbox', role: 'switch' })
    : h('input', { type: 'range', min: `${from}`, max: `${to}`, step: `${step}` });
  const current = (): number => (isSwitch ? Number(input.checked) : input.valueAsNumber);
  const show = (value: number): void => {
    if (isSwitch) input.checked = value === 1;
    else input.valueAsNumber = value;
    const position = value ? words.on : words.off;
    said.textContent = isSwitch ? position : withUnit(value, unit);
    if (!isSwitch) input.ariaValueText = said.textContent;
    fill(input, (value - from) / (to - from));
  };
  input.oninput = () => show(current());
  input.onchange = () => set(current());
  const element = isSwitch
    ? h('label', {}, input, h('span', {}, ...prose(label), ' ', said))
    : h('label', {}, h('span', {}, ...prose(label), ' '), input, said);
  return { element, show };
}

/** A Kubernetes quantity has no space before its unit. */
const withUnit = (value: number, unit: string): string =>
  /^(m|[KMG]i?|%|)$/.test(unit) ? `${value}${unit}` : `${value} ${unit}`;

export const fill = (input: HTMLElement, share: number): void => input.style.setProperty('--filled', `${100 * share}%`);
