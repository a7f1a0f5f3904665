import { componentOf } from '../../model/machines/address.ts';
import { COMPONENTS } from '../../scene/kit/components.ts';

/** Whether `component-crash` can crash the process at an address. */
export const canCrash = (address: string): boolean => COMPONENTS[componentOf(address)]?.canCrash === true;
