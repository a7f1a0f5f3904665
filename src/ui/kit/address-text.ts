import { spoken } from '../../words/spoken.ts';

/** What is said of an address with a mistake. */
export const TEXT = spoken('address', {
  unknown: (given: string, options: string) => `“${given}” means nothing here: the options are ${options}.`,
  notUsed: (given: string, name: string, allowed: string, inForce: string) =>
    `“${given}” is not used: ${name} has to be ${allowed}. Instead it is ${inForce}.`,
  speed: (least: number, most: number) => `story, or a number from ${least} to ${most}`,
  whole: (least: number, most: number) => `a whole number from ${least} to ${most}`,
  oneOf: (values: string) => `one of ${values}`,
  or: (first: string, last: string) => `${first} or ${last}`,
} as const);
