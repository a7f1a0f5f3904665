/** What an author can add to a lab, in the file that the script's option `settings` names. */

import type { ClusterOptions } from '../model/state/options.ts';
import type { Conditions } from '../model/steps/conditions.ts';
import { CURRENT_VERSION } from '../model/versions/releases.ts';
import { type Command, commandsIn } from './commands.ts';
import { pathWord } from './offers.ts';
import { pageName } from './page-name.ts';

export interface LabTask {
  readonly text: string;
  readonly until: Conditions;
  /** Only `kube-orrery check --labs` plays it. */
  readonly solution?: readonly string[];
}

export interface LabPage {
  readonly directory?: string;
  readonly catchUp?: readonly string[];
  readonly tasks?: readonly LabTask[];
}

export interface LabSettings {
  readonly lab: 1;
  readonly cluster?: ClusterOptions;
  /** A path, or a folder with the paths of its files. */
  readonly files?: readonly (string | Readonly<Record<string, readonly string[]>>)[];
  readonly besidePages?: boolean;
  readonly setup?: readonly string[];
  /** By their paths, in the order of the workshop. */
  readonly pages?: Readonly<Record<string, LabPage>>;
}

export const NO_SETTINGS: LabSettings = { lab: 1 };
export const MAX_SETTINGS_BYTES = 1_000_000;
export const MAX_LAB_FILE_BYTES = 4_000_000;

export const optionsOf = ({ cluster }: LabSettings): ClusterOptions => ({
  seed: 1,
  version: CURRENT_VERSION,
  ...cluster,
});

/** Each is a path from the settings' folder on the site, and from the home directory on the laptop. */
export const filesOf = ({ files = [] }: LabSettings): string[] =>
  files.flatMap((entry) =>
    typeof entry === 'string'
      ? entry
      : Object.entries(entry).flatMap(([folder, names]) => names.map((name) => `${folder.replace(/\/$/, '')}/${name}`)),
  );

/** The key in `pages` for a page. A key may leave out folders at the beginning, and the longest that fits counts. */
export function keyOfPage({ pages = {} }: LabSettings, page: string): string | undefined {
  const fits = (key: string): boolean => pageName(key) === page || page.endsWith(`/${pageName(key)}`);
  return Object.keys(pages)
    .filter(fits)
    .sort((one, other) => other.length - one.length)[0];
}

export const tasksOf = (settings: LabSettings, page: string): readonly LabTask[] =>
  settings.pages?.[keyOfPage(settings, page) ?? '']?.tasks ?? [];

/** Entries of the settings are commands even if they do not look like any. */
export const commandsOf = (entries: readonly string[]): Command[] =>
  entries.flatMap((entry) => {
    const commands = entry.trim().includes('\n') ? commandsIn(entry, true) : [];
    return commands.length > 0 ? commands : { text: entry.trim(), line: 0 };
  });

/** What is typed for a reader who begins at a page: the set-up, and the `catchUp` of each page up to this one. */
export function setUpFor(settings: LabSettings, page: string): Command[] {
  const pages = Object.entries(settings.pages ?? {});
  const key = keyOfPage(settings, page);
  const earlier = pages.slice(0, pages.findIndex(([one]) => one === key) + 1);
  return commandsOf([...(settings.setup ?? []), ...earlier.flatMap(([, { catchUp = [] }]) => catchUp)]);
}

/** The `cd` with which a page begins, if the settings give it a directory. */
export function arrivalAt(settings: LabSettings, page: string): Command[] {
  const own = settings.pages?.[keyOfPage(settings, page) ?? '']?.directory;
  const directory = own ?? (settings.besidePages ? folderOfPage(settings, page) : undefined);
  return directory === undefined ? [] : [{ text: `cd ${pathWord(`~/${directory}`)}`, line: 0 }];
}

/** The longest beginning of the page's path that is a folder among the lab's files. */
function folderOfPage(settings: LabSettings, page: string): string | undefined {
  const names = page.split('/');
  const folders = names.map((_, i) => names.slice(0, i + 1).join('/'));
  return folders.findLast((folder) => filesOf(settings).some((file) => file.startsWith(`${folder}/`)));
}
