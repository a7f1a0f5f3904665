import type { Speed } from '../../../model/protocol/playback.ts';
import type { Telling } from '../../../model/protocol/story.ts';
import type { KubernetesVersion } from '../../../model/versions/releases.ts';
import type { LanguageCode } from '../../../words/languages.ts';
import {
  type AddressOption,
  type Grammar,
  KUBERNETES_VERSION,
  LANGUAGE,
  LAYERS,
  readAddress,
  SEED,
  SPEED,
  VIEW,
  wordFor,
} from '../../kit/address.ts';
import { SCENARIO_NAMES, type ScenarioName } from './scenario-names.ts';

/** What the address of an embed may say: `embed.html?scenario=node-death&seed=7&theme=auto&autoplay=1`. */
export interface EmbedOptions {
  readonly scenario: ScenarioName;
  /** The author's own story, in the place of the scenario: a lesson's name, address or payload, or a run's payload. */
  readonly lesson?: string;
  readonly run?: string;
  /** The text of a lesson, from inside `<kube-orrery>` or from a file that only its page may read. */
  readonly yaml?: string;
  /** The part of it that is shown: stops of a lesson, seconds of a run. */
  readonly from?: string;
  readonly to?: string;
  /** What stands there before Play, as a payload. */
  readonly picture?: string;
  /** In the place of a lesson's own. */
  readonly seed?: number;
  readonly version?: KubernetesVersion;
  /** The view that the story begins in. */
  readonly view: string;
  readonly layers?: string;
  readonly level: Telling;
  readonly lang: LanguageCode;
  /** Colours of the page around, as six hex digits. */
  readonly accent?: string;
  readonly background?: string;
  /** The one origin whose messages may change the cluster. */
  readonly allow?: string;
  readonly theme: 'light' | 'dark' | 'system';
  readonly autoplay: boolean;
  readonly speed: Speed;
  readonly caption: boolean;
  /** Only the lesson's own sentences are shown, and none of the automatic ones. */
  readonly isOwnCaption?: boolean;
  /** What of the address was not understood, in sentences. */
  readonly problems: readonly string[];
}

export const DEFAULTS: Omit<EmbedOptions, 'problems'> = {
  scenario: 'deploy',
  view: 'map',
  level: 'gist',
  lang: 'en',
  theme: 'system',
  autoplay: false,
  speed: 'story',
  caption: true,
};

type Asked = Omit<EmbedOptions, 'problems'>;

const flag = (name: 'autoplay' | 'caption'): AddressOption<Asked> => ({
  allowed: '1 or 0',
  read: (text) => {
    const value = wordFor({ '1': true, true: true, on: true, '0': false, false: false, off: false }, text);
    return value === undefined ? undefined : { [name]: value };
  },
  inForce: (options) => (options[name] ? '1' : '0'),
});

type TextOption = 'lesson' | 'yaml' | 'run' | 'from' | 'to' | 'picture' | 'accent' | 'background' | 'allow';

const matching = (name: TextOption, allowed: string, form = /./): AddressOption<Asked> => ({
  allowed,
  read: (text) => (form.test(text) ? { [name]: text } : undefined),
  inForce: () => 'left out',
});

export const COLOUR = /^[\da-f]{6}$/i;
const LEVELS: readonly Telling[] = ['gist', 'parts', 'messages'];

const THEMES: Readonly<Record<string, EmbedOptions['theme']>> = { light: 'light', dark: 'dark', auto: 'system' };

/** The grammar; an option stays as it is for ever, as pages that nobody maintains use it. */
export const GRAMMAR: Grammar<Asked> = {
  v: { allowed: '1', read: (text) => (text === '1' ? {} : undefined), inForce: () => '1' },
  scenario: {
    allowed: `one of ${SCENARIO_NAMES.join(', ')}`,
    read: (text) => (isScenario(text) ? { scenario: text } : undefined),
    inForce: ({ scenario }) => scenario,
  },
  lesson: matching('lesson', 'the name, the address or the link of a lesson'),
  yaml: matching('yaml', 'the text of a lesson'),
  run: matching('run', 'the link of a run'),
  from: matching('from', 'a stop of the lesson or a second of the run'),
  to: matching('to', 'a stop of the lesson or a second of the run'),
  picture: matching('picture', 'as “Copy embed” wrote it'),
  seed: { ...SEED, inForce: ({ seed = 1 }) => `${seed}` },
  version: { ...KUBERNETES_VERSION, inForce: ({ version }) => version ?? 'left out' },
  view: VIEW,
  layers: LAYERS,
  level: {
    allowed: 'gist, parts or messages',
    read: (text) => LEVELS.filter((level) => level === text).map((level) => ({ level }))[0],
    inForce: ({ level }) => level,
  },
  lang: LANGUAGE,
  theme: {
    allowed: 'light, dark or auto',
    read: (text) => {
      const theme = wordFor(THEMES, text);
      return theme && { theme };
    },
    inForce: ({ theme }) => (theme === 'system' ? 'auto' : theme),
  },
  autoplay: flag('autoplay'),
  speed: SPEED,
  caption: {
    ...flag('caption'),
    allowed: '1, 0 or own',
    read: (text) => (text === 'own' ? { caption: true, isOwnCaption: true } : flag('caption').read(text)),
  },
  accent: matching('accent', 'six hex digits', COLOUR),
  background: matching('background', 'six hex digits', COLOUR),
  allow: matching('allow', 'an origin such as https://example.org', /^https?:\/\/[^/\s]+$/),
};

/** Reads the address; what it does not say is as by default, what it says wrongly is told. */
export function embedOptions(search: string, hash = ''): EmbedOptions {
  // A fragment without a value is an anchor, and no option.
  const all = hash.includes('=') ? `${search}&${hash.slice(1)}` : search;
  const { options, problems } = readAddress(all, GRAMMAR, DEFAULTS);
  return { ...options, problems };
}

const isScenario = (text: string): text is ScenarioName => (SCENARIO_NAMES as readonly string[]).includes(text);

/** The address of the whole page with the same story, from its beginning. */
export function linkOf({ run, scenario, lesson = scenario, seed, version, view, layers, lang }: EmbedOptions): string {
  // A payload has capitals, and neither dots nor slashes.
  const isNamed = run === undefined && /^[a-z\d-]+$|[./]/.test(lesson);
  const search = {
    ...(isNamed && { lesson }),
    ...(seed !== undefined && { seed: `${seed}` }),
    ...(version && { version }),
    ...(view !== DEFAULTS.view && { view }),
    ...(layers !== undefined && { layers }),
    ...(lang !== 'en' && { lang }),
  };
  const fragment = isNamed ? '' : `#${new URLSearchParams(run === undefined ? { lesson } : { run })}`;
  return `./index.html?${new URLSearchParams(search)}${fragment}`;
}
