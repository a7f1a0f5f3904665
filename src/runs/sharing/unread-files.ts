/** Leaves out the files that the user has put on the laptop, and that nothing has read. */
import { LAPTOP_HOME } from '../../model/laptop.ts';
import type { Act } from '../../model/protocol/act.ts';
import type { RunInput } from '../../model/runs/run.ts';
import { type Observation, seenAs } from './observe.ts';

/** A directory exists only through a file in it. */
const KEEPS_DIRECTORY = '.keep';

const absolute = (path: string): string =>
  path.startsWith('/') ? path : `${LAPTOP_HOME}/${path.replace(/^[~.]\//, '')}`;

export interface WithoutUnread {
  /** One for each input of the run. A file that a command has only named, as `ls` does, is empty. */
  readonly inputs: readonly RunInput[];
  /** The indexes of those that do nothing any more. */
  readonly idle: ReadonlySet<number>;
}

export function withoutUnreadFiles(observation: Observation): WithoutUnread {
  const { inputs } = observation.run;
  const edited = new Map(seenAs(observation, 'edited').map(({ entered, path }) => [entered, path]));
  const saves = inputs.map(({ input }, i) => pathsSavedBy(input, edited.get(i)));
  const read = new Set<string>();
  const named = new Set<string>();
  const savedBy = new Map<string, number>();
  const written = new Set<string>();
  let next = 0;
  for (const { use, path, entered } of seenAs(observation, 'file')) {
    for (; next < entered; next++) for (const saved of saves[next] ?? []) savedBy.set(saved, next);
    const version = `${savedBy.get(path)} ${path}`;
    if (use === 'named') named.add(path);
    else if (use === 'read') read.add(version);
    // The first write is the editor's own. A later one replaces what the user has saved.
    else if (edited.has(savedBy.get(path) ?? -1) && !written.has(version)) written.add(version);
    else savedBy.delete(path);
  }

  const idle = new Set<number>();
  const without = (act: Act, i: number): Act => {
    const isRead = (path: string): boolean => read.has(`${i} ${path}`);
    const [path = ''] = saves[i] ?? [];
    if (act.act === 'copyFiles') return { ...act, files: neededOf(act.files, isRead, named) };
    if (act.act === 'leaveEditor') return written.has(`${i} ${path}`) && !isRead(path) ? { ...act, text: '' } : act;
    if (act.act !== 'saveFile' || isRead(path)) return act;
    const isNamed = [...named].some(
      (one) => one === path || (one.startsWith(`${LAPTOP_HOME}/`) && path.startsWith(`${one}/`)),
    );
    if (!isNamed && act.from === undefined) idle.add(i);
    return { ...act, text: '' };
  };
  return { inputs: inputs.map((one, i) => ({ ...one, input: without(one.input, i) })), idle };
}

function pathsSavedBy(act: Act, edited: string | undefined): string[] {
  if (act.act === 'copyFiles') return Object.keys(act.files).map(absolute);
  // What `kubectl edit` has opened goes to the cluster without being read again.
  if (act.act === 'leaveEditor')
    return act.text === undefined || edited === undefined || edited.includes('/kubectl-edit-')
      ? []
      : [absolute(edited)];
  return (act.act === 'saveFile' || act.act === 'apply') && act.path !== undefined ? [absolute(act.path)] : [];
}

function neededOf(
  files: Readonly<Record<string, string>>,
  isRead: (path: string) => boolean,
  named: ReadonlySet<string>,
): Record<string, string> {
  const needed = new Map<string, string>();
  for (const [path, text] of Object.entries(files))
    if (isRead(absolute(path))) needed.set(path, text);
    else if (named.has(absolute(path))) needed.set(path, '');
  const has = (paths: Iterable<string>, directory: string): boolean =>
    [...paths].some((path) => path.startsWith(directory));
  for (const path of [...named].sort().reverse()) {
    const directory = `${path.slice(LAPTOP_HOME.length + 1)}/`;
    if (path.startsWith(`${LAPTOP_HOME}/`) && has(Object.keys(files), directory) && !has(needed.keys(), directory))
      needed.set(directory + KEEPS_DIRECTORY, '');
  }
  return Object.fromEntries(needed);
}
