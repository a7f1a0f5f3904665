import { itemName, keyedMark } from './expand.ts';
import type { Machine, Special } from './machine.ts';
import { SET_ARRAY, SET_ITEM, SET_KEYED } from './simple-command.ts';
import { readLines } from './tools/io.ts';

const mapfile: Special = (m, args, _cleanup, io) => {
  const lines = readLines(io, []).map((line) => (args.includes('-t') ? line : `${line}\n`));
  return setArray(m, [`${args.findLast((word) => !word.startsWith('-')) ?? 'MAPFILE'}=`, ...lines]);
};

/** The commands that fill bash's arrays. */
export const arrayCommands: Readonly<Record<string, Special>> = {
  [SET_ARRAY]: setArray,
  [SET_KEYED]: (m, args) => {
    m.set(keyedMark(nameIn(args[0])), '');
    return setArray(m, args);
  },
  [SET_ITEM]: (m, [assignment = '']) => setItem(m, assignment),
  mapfile,
  readarray: mapfile,
};

const nameIn = (assignment = ''): string => assignment.replace(/\+?=$/, '');

function setArray(m: Machine, [assignment = '', ...items]: readonly string[]): number {
  const name = nameIn(assignment);
  if (!assignment.endsWith('+=')) unset(m, [name]);
  const { length } = m.list(name);
  const isKeyed = m.get(keyedMark(name)) !== undefined;
  for (const [n, item] of items.entries()) setItem(m, isKeyed ? name + item : `${name}[${length + n}]=${item}`);
  return 0;
}

function setItem(m: Machine, assignment: string): number {
  const [, name, index = '', value = ''] = /^(\w+)\[(.*?)\]=(.*)/s.exec(assignment) ?? [];
  if (name) m.set(itemName(name, index, m), value);
  return name ? 0 : 1;
}

/** Forgets variables, arrays or single items; with `-f`, functions. */
export function unset(m: Machine, words: readonly string[]): number {
  const { s } = m;
  const names = words.map((word) => word.replace(/^(\w+)\[(.*)\]$/, (_all, array, index) => itemName(array, index, m)));
  if (names[0] === '-f')
    s.functions = Object.fromEntries(Object.entries(s.functions).filter(([name]) => !names.includes(name)));
  else
    for (const key of m.names)
      if (names.includes(key) || names.includes(key.replace(/\[.*/, ''))) delete m.ownVars[key];
  return 0;
}
