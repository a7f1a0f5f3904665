import type { ProcessTag } from './asks.ts';
import { ALLOWANCE, type Desk, type Installed } from './desk.ts';
import type { LaptopPart, Place } from './part.ts';
import { bring, hear, takeAnswer, type } from './work.ts';

/** The laptop with these programs. */
export function laptopWith(programs: Installed): Pick<LaptopPart, 'type' | 'bring' | 'take' | 'hear'> {
  const deskOf = (place: Place): Desk => ({ ...place, programs, tasks: [], effects: [], allowance: ALLOWANCE });
  const work = (place: Place, does: (desk: Desk) => void): Desk['effects'] => {
    const desk = deskOf(place);
    does(desk);
    return desk.effects;
  };
  return {
    type: (place, terminal, text, size) => work(place, (desk) => type(desk, terminal, text, size)),
    bring: (place, terminal, what, reply) => work(place, (desk) => bring(desk, terminal, what, reply)),
    take: (place, tag, answer) => work(place, (desk) => takeAnswer(desk, tag as ProcessTag, answer)),
    hear: (place, message) => {
      const desk = deskOf(place);
      return hear(desk, message) ? desk.effects : undefined;
    },
  };
}
