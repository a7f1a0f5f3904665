/** What an author can add to a lab, in the file that the script's option `settings` names. */

import { todaysOptions } from '../model/released/removed-options.ts';
import type { ClusterOptions } from '../model/state/options.ts';
import type { Conditions } from '../model/steps/conditions.ts';
import { CURRENT_VERSION } from '../model/versions/releases.ts';
import { type Command, commandsIn } from './commands.ts';
import { type Arrival, type BlockKind, pathWord } from './offers.ts';
import { pageName } from './page-name.ts';
import type { PlaceholderValues } from './placeholder-values.ts';

export interface LabTask {
  readonly text: string;
  readonly until: Conditions;
  /** Only `kube-orrery check --labs` plays it. */
  readonly solution?: readonly string[];
}

/** Overrules what the lab makes of the blocks that it selects. A later rule goes before an earlier one. */
export interface BlockRule {
  /** Selects the blocks below a heading that has this text. */
  readonly section?: string;
  /** Selects the blocks that have this text. */
  readonly with?: string;
  /** Selects the commands that have this text, and leaves the other commands of their blocks alone. */
  readonly command?: string;
  /** Selects only one of those blocks in each page, from 1. */
  readonly nth?: number;
  readonly skip?: boolean;
  readonly as?: BlockKind;
  readonly file?: string;
  readonly overwrite?: boolean;
  readonly terminal?: 'laptop' | 'new' | 'nested';
  readonly fails?: boolean;
  readonly ends?: boolean;
  readonly ctrlC?: boolean;
  readonly compare?: boolean;
  readonly replace?: Readonly<Record<string, string | number>>;
  /** Commands that are typed instead. */
  readonly run?: readonly string[];
  readonly placeholders?: PlaceholderValues;
}

export interface LabPage {
  readonly skip?: boolean;
  readonly placeholders?: PlaceholderValues;
  readonly blocks?: readonly BlockRule[];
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
  /** Where each page begins that has no directory of its own. */
  readonly directory?: string;
  readonly setup?: readonly string[];
  readonly install?: readonly AddOn[];
  /** By their names, with or without a tag. An object describes what the image does. */
  readonly images?: Readonly<Record<string, 'missing' | 'exists' | object>>;
  readonly placeholders?: PlaceholderValues;
  readonly blocks?: readonly BlockRule[];
  /** By their paths, in the order of the workshop. */
  readonly pages?: Readonly<Record<string, LabPage>>;
}

const METRICS_SERVER = 'https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml';

/** The commands that install each add-on. The laptop has its own versions of these files, so nothing is downloaded. */
export const ADD_ONS = {
  'metrics-server': [
    `kubectl apply -f ${METRICS_SERVER}`,
    `kubectl -n kube-system patch deployment metrics-server --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]'`,
  ],
  'ingress-nginx': ['kubectl apply -f https://k8s.io/examples/install/ingress-nginx.yaml'],
  'gateway-api': ['kubectl apply -f https://k8s.io/examples/install/gateway-api.yaml'],
} as const;

export type AddOn = keyof typeof ADD_ONS;

export const NO_SETTINGS: LabSettings = { lab: 1 };
export const MAX_SETTINGS_BYTES = 1_000_000;
export const MAX_LAB_FILE_BYTES = 4_000_000;

export const optionsOf = ({ cluster, images }: LabSettings): ClusterOptions => ({
  seed: 1,
  version: CURRENT_VERSION,
  ...todaysOptions(cluster ?? {}),
  ...(images && {
    images: Object.fromEntries(
      Object.entries(images).map(([name, said]) => [
        name,
        typeof said === 'object' ? said : said === 'exists' && AS_ASSUMED,
      ]),
    ),
  }),
});

const AS_ASSUMED = { inherit: true, onNodes: true };

/** Each is a path from the settings' folder on the site, and from the home directory on the laptop. */
export const filesOf = ({ files = [] }: LabSettings): string[] =>
  files.flatMap((entry) =>
    typeof entry === 'string'
      ? plainPath(entry)
      : Object.entries(entry).flatMap(([folder, names]) => names.map((name) => plainPath(`${folder}/${name}`))),
  );

const plainPath = (path: string): string =>
  path
    .split('/')
    .filter((name) => name !== '.' && name !== '')
    .join('/');

/** The key in `pages` for a page. A key may leave out folders at the beginning, and the longest that fits counts. */
export function keyOfPage({ pages = {} }: LabSettings, page: string): string | undefined {
  const fits = (key: string): boolean => pageName(key) === page || page.endsWith(`/${pageName(key)}`);
  return Object.keys(pages)
    .filter(fits)
    .sort((one, other) => other.length - one.length)[0];
}

export const settingsOfPage = (settings: LabSettings, page: string): LabPage =>
  settings.pages?.[keyOfPage(settings, page) ?? ''] ?? {};

export const tasksOf = (settings: LabSettings, page: string): readonly LabTask[] =>
  settingsOfPage(settings, page).tasks ?? [];

/** A key in `pages` that names a folder skips all pages in it. */
export const isPageSkipped = (settings: LabSettings, page: string): boolean =>
  settingsOfPage(settings, page).skip ??
  Object.entries(settings.pages ?? {}).some(([key, { skip }]) => skip && `/${page}`.includes(`/${pageName(key)}/`));

/** The author's values for the placeholders of a page. */
export const placeholdersFor = (settings: LabSettings, page: string): PlaceholderValues => ({
  ...settings.placeholders,
  ...settingsOfPage(settings, page).placeholders,
});

export const installationOf = ({ install = [] }: LabSettings): string[] => install.flatMap((name) => ADD_ONS[name]);

/** Entries of the settings are commands even if they do not look like any. */
export const commandsOf = (entries: readonly string[]): Command[] =>
  entries.flatMap((entry) => {
    const commands = entry.trim().includes('\n') ? commandsIn(entry, true).filter((one) => !one.isAlternative) : [];
    return commands.length > 0 ? commands : { text: entry.trim(), line: 0 };
  });

/** What is typed for a reader who begins at a page: the set-up, and the `catchUp` of each page up to this one. */
export function setUpFor(settings: LabSettings, page: string): Command[] {
  const pages = Object.entries(settings.pages ?? {});
  const key = keyOfPage(settings, page);
  const earlier = pages.slice(0, pages.findIndex(([one]) => one === key) + 1);
  // A web server does not say which files are executable.
  const scripts = filesOf(settings).filter((path) => path.endsWith('.sh'));
  return commandsOf([
    ...(scripts.length > 0 ? [`chmod +x ${scripts.map(pathWord).join(' ')}`] : []),
    ...installationOf(settings),
    ...(settings.setup ?? []),
    ...earlier.flatMap(([, { catchUp = [] }]) => catchUp),
  ]);
}

/** The change of directory with which a page begins, if the settings give it one. */
export function arrivalAt(settings: LabSettings, page: string): (Command | Arrival)[] {
  const { directory = settings.directory } = settingsOfPage(settings, page);
  if (directory !== undefined) return [changeTo(plainPath(directory.replace(/^~(\/|$)/, '')))];
  return settings.besidePages ? [{ text: 'cd', line: 0, beside: page }] : [];
}

export const changeTo = (folder: string): Command => ({
  text: `cd ${pathWord(`~/${folder}`)}`,
  line: 0,
  terminal: 'laptop',
});

/**
 * The folder among the laptop's files that has the longest beginning of the page's path. An archive or a clone may
 * have put further folders in front of it.
 */
export function folderBeside(page: string, files: readonly string[]): string | undefined {
  const names = page.split('/');
  for (let count = names.length; count > 0; count--) {
    const folder = `/${names.slice(0, count).join('/')}/`;
    const [nearest] = files
      .filter((file) => `/${file}`.includes(folder))
      .map((file) => file.slice(0, `/${file}`.indexOf(folder) + folder.length - 2))
      .sort((one, other) => one.length - other.length);
    if (nearest !== undefined) return nearest;
  }
  return undefined;
}
