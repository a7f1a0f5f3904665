import { install } from '../../os/shell/file-system.ts';
import { quoted } from '../../os/shell/state.ts';
import { yamlOf } from './examples/index.ts';
import { HOME, laptopFiles } from './files.ts';
import { promptOf } from './logins.ts';
import type { LaptopContext } from './part.ts';
import { show } from './screen.ts';
import type { LaptopStep } from './step.ts';
import { type } from './work.ts';

/** Puts dropped files into the home directory, in place of what had their names, and says so in every terminal. It opens
 * the one that is named. */
export function copyFiles(step: LaptopStep, terminal: string, given: Readonly<Record<string, string>>): void {
  const { laptop, env } = step;
  type(step, terminal, '');
  const disk = laptopFiles(laptop, env.wallNow);
  const files = Object.entries(given).filter(([path]) =>
    path.split('/').every((name) => !/^\.{0,2}$|\p{Cc}/u.test(name)),
  );
  const lines = [...new Set(files.map(([path]) => path.split('/')[0] as string))].map((name) => {
    const isReplaced = disk.remove(`${HOME}/${name}`);
    const isChart = /\.(tgz|tar\.gz)$/i.test(name) || Object.hasOwn(given, `${name}/Chart.yaml`);
    const path = `~/${/^[\w.-]+$/.test(name) ? name : quoted([name])}`;
    /** @translate notes */
    const done = isReplaced ? `${path} was replaced.` : `${path} was copied from your computer.`;
    /** @translate notes */
    return isChart ? `${done} Try: helm install demo ${path}\n` : `${done}\n`;
  });
  const refused = Object.keys(given).length - files.length;
  /** @translate notes */
  if (refused > 0) lines.push(`Files that were left out because their names are not valid here: ${refused}.\n`);
  install(disk, Object.fromEntries(files.map(([path, text]) => [`${HOME}/${path}`, text])));
  // A page cannot read a file's permissions, and a script is meant to be run.
  for (const [path, text] of files) if (text.startsWith('#!')) disk.change(`${HOME}/${path}`, { mode: 0o755 });
  for (const [id, { waitsFor }] of [...laptop.terminals.entries()]) {
    const shell = waitsFor === 'command' ? laptop.shells.get(id) : undefined;
    show(laptop, id, shell ? `\r\x1b[K${lines.join('')}${promptOf(shell)}` : lines.join(''));
  }
}

/** A file that somebody has written or changed in the terminal stays as it is. */
export function keepApplied({ laptop, env }: LaptopContext, files: Readonly<Record<string, readonly object[]>>): void {
  const disk = laptopFiles(laptop, env.wallNow);
  for (const [name, objects] of Object.entries(files)) {
    const path = `${HOME}/${name}`;
    const note = `applied ${name}`;
    const text = yamlOf(objects);
    const present = disk.readFile(path);
    if (present !== undefined && present !== laptop.notes.get(note)?.value) continue;
    disk.writeFile(path, text, false);
    laptop.notes.set(note, { value: text });
  }
}
