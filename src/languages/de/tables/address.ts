import type { Tables } from '../../tables.ts';

export const TABLES: Tables = {
  address: {
    unknown: (given, options) => `„${given}“ bedeutet hier nichts. Die Optionen sind ${options}.`,
    notUsed: (given, name, allowed, inForce) =>
      `„${given}“ wird nicht verwendet: ${name} muss ${allowed} sein. Stattdessen gilt ${inForce}.`,
    speed: (least, most) => `story oder eine Zahl von ${least} bis ${most}`,
    whole: (least, most) => `eine ganze Zahl von ${least} bis ${most}`,
    oneOf: (values) => `einer der Werte ${values}`,
    or: (first, last) => `${first} oder ${last}`,
  },
};
