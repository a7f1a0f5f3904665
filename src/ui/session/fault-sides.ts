import { componentOf, hostOf } from '../../model/machines/address.ts';
import { LAPTOP } from '../../model/state/links.ts';
import { componentName } from '../../scene/kit/components.ts';
import { TEXT } from '../kit/active-fault-text.ts';

/** Machines and processes by the names that sentences give them. */
export const spokenSide = (names: readonly string[]): readonly string[] =>
  names.map((name) => {
    if (name === LAPTOP) return TEXT.laptop;
    return name.includes('@') ? TEXT.on(componentName(componentOf(name)), hostOf(name)) : name;
  });
