import { BUILTINS, refuse } from '../../go-template/builtins.ts';
import type { GoFunction, GoFunctions } from '../../go-template/values.ts';
import { type Chance, dateFunctions, randomFunctions } from './changing.ts';
import { COLLECTIONS } from './collections.ts';
import { FORMATS } from './formats.ts';
import { NUMBERS } from './numbers.ts';
import { STRINGS } from './strings.ts';

const ALIASES: Readonly<Record<string, string>> = {
  tuple: 'list',
  push: 'append',
  mustPush: 'append',
  biggest: 'max',
  date_in_zone: 'dateInZone',
  date_modify: 'dateModify',
  must_date_modify: 'dateModify',
  osBase: 'base',
  osDir: 'dir',
  osClean: 'clean',
  osExt: 'ext',
  osIsAbs: 'isAbs',
};

/** Each has a twin such as `mustMerge`, which does the same here. */
const WITH_MUST =
  'append chunk compact dateModify deepCopy first has initial last merge mergeOverwrite prepend regexFind regexFindAll regexReplaceAll regexReplaceAllLiteral regexSplit rest reverse slice toJson toPrettyJson toRawJson toToml toYaml uniq without';

/** A chart may name them. Only a call is an error. */
const NOT_MODELLED = ['abbrevboth', 'decryptAES', 'derivePassword', 'encryptAES', 'fromToml'];

/** Go's functions, Sprig's and those of Helm's own that need no chart. */
export function generalFunctions(chance: Chance): GoFunctions {
  const all: Record<string, GoFunction> = {
    ...BUILTINS,
    ...STRINGS,
    ...COLLECTIONS,
    ...NUMBERS,
    ...FORMATS,
    ...randomFunctions(chance),
    ...dateFunctions(chance),
    hello: ['', () => 'Hello!'],
    getHostByName: ['s', () => ''],
  };
  for (const [alias, name] of Object.entries(ALIASES)) all[alias] = all[name] as GoFunction;
  for (const name of WITH_MUST.split(' '))
    all[`must${name.charAt(0).toUpperCase()}${name.slice(1)}`] = all[name] as GoFunction;
  for (const name of NOT_MODELLED) all[name] = ['a*', () => refuse(`the function ${name} is not part of this model`)];
  return all;
}
