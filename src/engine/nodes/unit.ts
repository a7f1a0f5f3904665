/** The kubelet's unit, as systemd reads it. Source: systemd.unit(5), systemd.service(5), systemd.exec(5) */

import type { MachineState } from '../components/machine/state.ts';
import type { MachineConfig } from '../os/node/config.ts';
import { givenText, UNIT_FILE } from '../os/node/given-files.ts';
import type { FileSystem } from '../os/shell/file-system.ts';

/** By path: the unit's own file first, then its drop-ins in the order in which they apply. */
export type UnitFiles = Readonly<Record<string, string>>;

const PACKAGED_UNIT = '/usr/lib/systemd/system/kubelet.service';

export function readUnitFiles(files: FileSystem): UnitFiles {
  const main = [UNIT_FILE, PACKAGED_UNIT].find((path) => files.readFile(path) !== undefined);
  if (main === undefined) return {};
  const dropIns = new Map<string, string>();
  for (const directory of [`${PACKAGED_UNIT}.d`, `${UNIT_FILE}.d`])
    for (const name of files.list(directory) ?? [])
      if (name.endsWith('.conf')) dropIns.set(name, `${directory}/${name}`);
  const paths = [main, ...[...dropIns.keys()].sort().map((name) => dropIns.get(name) as string)];
  return Object.fromEntries(paths.map((path) => [path, files.readFile(path) ?? '']));
}

/** What systemd has read at boot or at the last `daemon-reload`. */
export function loadedUnitFiles(state: MachineState | undefined, config: MachineConfig): UnitFiles {
  const paths = [UNIT_FILE, `${UNIT_FILE}.d/10-kubeadm.conf`];
  return state?.unitFiles ?? Object.fromEntries(paths.map((path) => [path, givenText(config, path) ?? '']));
}

const wordsOf = (text: string): string[] =>
  (text.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? []).map((word) => word.replace(/["']/g, ''));

/** The values of a setting in the section [Service]. An empty value removes those before it. */
function settings(unit: UnitFiles, name: string): string[] {
  let values: string[] = [];
  for (const text of Object.values(unit)) {
    let section = '';
    for (const line of text.replace(/\\\n/g, ' ').split('\n')) {
      section = /^\s*\[(.*)\]/.exec(line)?.[1] ?? section;
      const [key = '', value] = line.split(/=(.*)/).map((part) => part.trim());
      if (section === 'Service' && key === name && value !== undefined) values = value === '' ? [] : [...values, value];
    }
  }
  return values;
}

export const execStartOf = (unit: UnitFiles): string[] => settings(unit, 'ExecStart');

/** Why systemd refuses to start the unit at all. */
export function unitProblem(unit: UnitFiles): string | undefined {
  if (Object.keys(unit).length === 0) return 'Unit kubelet.service not found.';
  return execStartOf(unit).length === 1 ? undefined : 'Unit kubelet.service has a bad unit file setting.';
}

/** The command with its variables filled in; undefined if a file of variables that is not optional is missing. */
export function commandOf(unit: UnitFiles, files: FileSystem): string[] | undefined {
  const assignments = settings(unit, 'Environment').flatMap(wordsOf);
  for (const path of settings(unit, 'EnvironmentFile')) {
    const text = files.readFile(path.replace(/^-/, ''));
    if (text === undefined && !path.startsWith('-')) return undefined;
    assignments.push(...(text ?? '').split('\n').map((line) => line.trim().replace(/=(["'])(.*)\1$/, '=$2')));
  }
  const variables = new Map(assignments.map((one) => one.split(/=(.*)/s, 2) as [string, string]));
  return wordsOf(execStartOf(unit)[0] ?? '').flatMap((word) =>
    /^\$\w+$/.test(word)
      ? wordsOf(variables.get(word.slice(1)) ?? '')
      : word.replace(/\$\{(\w+)\}/g, (_all, name) => variables.get(name) ?? ''),
  );
}
