import { programAt } from '../../../../model/machines/address.ts';
import { REFUSALS } from '../../happenings/happening.ts';
import { kept } from '../desired-state.ts';
import type { Thread } from './thread.ts';

/** What a real program on the user's computer writes, such as a controller. Its Events are only remarks. */
export const PROGRAMS: Thread = {
  takes: ({ by, key, what }) =>
    programAt(by) !== undefined && key !== undefined && !/^(Event|Lease)\//.test(key) && !REFUSALS.has(what),
  fact(list) {
    const own = list.filter(({ by }) => by === list[0].by);
    const once = own.filter(({ key }, i) => own.findIndex((one) => one.key === key) === i);
    return { ...kept(once), say: 'program-writes', program: programAt(list[0].by) ?? '' };
  },
};
