import type { ClusterOptions } from '../../model/cluster.ts';
import { shownLayers } from '../../model/map-layers.ts';
import type { Speed } from '../../model/protocol/playback.ts';
import {
  MOST_PODS,
  MOST_PODS_PER_NODE,
  MOST_WORKERS,
  MOST_ZONES,
  speedFor,
  zoneNames,
} from '../../model/runs/sizes.ts';
import { CURRENT_VERSION, type KubernetesVersion } from '../../model/versions/releases.ts';
import { FIRST_VIEW } from '../../model/view-addresses.ts';
import type { LanguageCode } from '../../words/languages.ts';
import {
  type Grammar,
  KUBERNETES_VERSION,
  LANGUAGE,
  LAYERS,
  readAddress,
  SEED,
  SPEED,
  VIEW,
  wholeNumber,
  wordFor,
} from './address.ts';
import { TEXT } from './address-text.ts';

/** What the address asks for: `index.html?seed=7&workers=10&profile=ha&etcd=5&paused&speed=1&engine=page`. */
export interface StartOptions {
  readonly options: ClusterOptions;
  readonly pods?: number;
  readonly playing: boolean;
  readonly speed: Speed;
  readonly inPage: boolean;
  readonly view: string;
  readonly layers?: string;
  /** It begins with a shop and its customers, on the map. */
  readonly hasShop: boolean;
  /** What of the address was not understood, in sentences. */
  readonly problems: readonly string[];
}

interface Asked {
  readonly lang?: LanguageCode;
  readonly seed: number;
  readonly version: KubernetesVersion;
  readonly workers: number | undefined;
  readonly zones?: number;
  readonly pods?: number;
  readonly profile: 'kind' | 'ha' | 'cloud';
  readonly proxy: 'iptables' | 'nftables';
  readonly etcd: number | undefined;
  readonly playing: boolean;
  readonly speed: Speed;
  readonly inPage: boolean;
  readonly view: string;
  readonly layers?: string;
  readonly hasShop: boolean;
}

export const DEFAULTS: Asked = {
  seed: 1,
  version: CURRENT_VERSION,
  workers: undefined,
  profile: 'kind',
  proxy: 'iptables',
  etcd: undefined,
  playing: true,
  speed: 'story',
  inPage: false,
  view: FIRST_VIEW,
  hasShop: false,
};

const MOST_ETCD_MEMBERS = 7;
/** As the engine makes them when nobody says otherwise. */
const STANDARD_WORKERS = 3;
const STANDARD_MEMBERS = { kind: 1, ha: 3, cloud: 1 };

export const GRAMMAR: Grammar<Asked> = {
  seed: SEED,
  version: KUBERNETES_VERSION,
  workers: {
    allowed: TEXT.whole(0, MOST_WORKERS),
    read: (text) => given('workers', wholeNumber(text, 0, MOST_WORKERS)),
    inForce: ({ workers }) => `${workers ?? STANDARD_WORKERS}`,
  },
  zones: {
    allowed: TEXT.whole(0, MOST_ZONES),
    read: (text) => given('zones', wholeNumber(text, 0, MOST_ZONES)),
    inForce: ({ zones = 0 }) => `${zones}`,
  },
  pods: podsOption(MOST_PODS),
  profile: {
    allowed: TEXT.or('kind, ha', 'cloud'),
    read: (text) => (text === 'kind' || text === 'ha' || text === 'cloud' ? { profile: text } : undefined),
    inForce: ({ profile }) => profile,
  },
  etcd: {
    allowed: TEXT.whole(1, MOST_ETCD_MEMBERS),
    read: (text) => given('etcd', wholeNumber(text, 1, MOST_ETCD_MEMBERS)),
    inForce: ({ etcd, profile }) => `${etcd ?? STANDARD_MEMBERS[profile]}`,
  },
  proxy: {
    allowed: TEXT.or('iptables', 'nftables'),
    read: (text) => (text === 'iptables' || text === 'nftables' ? { proxy: text } : undefined),
    inForce: ({ proxy }) => proxy,
  },
  paused: {
    allowed: TEXT.or('1', '0'),
    read: (text) => given('playing', wordFor({ '': false, '1': false, true: false, '0': true, false: true }, text)),
    inForce: ({ playing }) => (playing ? '0' : '1'),
  },
  shop: {
    allowed: TEXT.or('1', '0'),
    read: (text) => given('hasShop', wordFor({ '': true, '1': true, '0': false }, text)),
    inForce: ({ hasShop }) => (hasShop ? '1' : '0'),
  },
  speed: SPEED,
  lang: LANGUAGE,
  view: VIEW,
  layers: { ...LAYERS, inForce: (asked) => shownLayers({ view: asked.view, isSteady: true }).join() },
  // Whoever opens the lesson says what is wrong with it.
  lesson: { allowed: '', read: () => ({}), inForce: () => '' },
  engine: {
    allowed: TEXT.or('worker', 'page'),
    read: (text) => given('inPage', wordFor({ worker: false, page: true }, text)),
    inForce: ({ inPage }) => (inPage ? 'page' : 'worker'),
  },
};

function podsOption(most: number): Grammar<Asked>[string] {
  return {
    allowed: TEXT.whole(0, most),
    read: (text) => given('pods', wholeNumber(text, 0, most)),
    inForce: ({ pods = 0 }) => `${pods}`,
  };
}

function given<K extends keyof Asked>(name: K, value: Asked[K] | undefined): Partial<Asked> | undefined {
  return value === undefined ? undefined : ({ [name]: value } as Partial<Asked>);
}

/** Reads the address of the page. */
export function startOptions(search: string): StartOptions {
  // These are read by whoever opens a lesson, a dialog or the operator's template.
  const own = new URLSearchParams(search);
  for (const name of ['lesson', 'teach', 'operator']) own.delete(name);
  const nodes = wholeNumber(own.get('workers') ?? '', 0, MOST_WORKERS) ?? STANDARD_WORKERS;
  const grammar = { ...GRAMMAR, pods: podsOption(Math.min(MOST_PODS, nodes * MOST_PODS_PER_NODE)) };
  const defaults = { ...DEFAULTS, speed: speedFor({ workers: nodes }, DEFAULTS.speed) };
  const { options: asked, problems } = readAddress(own.toString(), grammar, defaults);
  const { seed, version, workers, zones, pods, profile, proxy, etcd, playing, speed, inPage, view, hasShop } = asked;
  return {
    options: {
      seed,
      version,
      workers,
      ...(zones ? { zones: zoneNames(zones) } : {}),
      ...(profile !== 'kind' && { profile }),
      ...(proxy === 'nftables' && { proxyConfig: { mode: proxy } }),
      ...(etcd !== undefined && { etcdMembers: etcd }),
    },
    ...(pods ? { pods } : {}),
    playing,
    speed,
    inPage,
    view: hasShop && !own.has('view') ? 'map' : view,
    layers: asked.layers,
    hasShop,
    problems,
  };
}
