import type { FigureControls, ShownSetting } from '../../../model/figures/controls.ts';

/** A page that an earlier release has built has one of these instead of the lists. */
interface BuiltControls extends FigureControls {
  readonly button?: string;
  readonly switch?: ShownSetting;
  readonly slider?: ShownSetting;
}

export function upgradedControls({ button, switch: toggle, slider, ...controls }: BuiltControls): FigureControls {
  return { buttons: button ? [button] : [], settings: [toggle ?? slider ?? []].flat(), ...controls };
}
