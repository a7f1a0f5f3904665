/**
 * Finds what the generated names in a run without `choices` meant. Such a name is a piece of the API server's random
 * stream, so its place in that stream tells how much had been drawn when its object was created. Of today's objects with
 * the same prefix, the one that was created after about as many draws is its counterpart. UIDs, cluster IPs and node
 * ports are found in the same way.
 */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import { mapTexts } from '../../model/api/unvalidated.ts';
import { objectOfChoice } from '../../model/runs/run.ts';
import { type Estimate, OldServer } from './old-estimates.ts';

const NAME = /(?<![\w.-])[a-z0-9][a-z0-9.-]{0,57}[bcdfghjklmnpqrstvwxz2456789]{5}(?![\w-])/;
const UID = /[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}/;
const ADDRESS = /(?<![\w.])\d{1,3}(?:\.\d{1,3}){3}(?!\w)/;
/** Only behind a host: elsewhere such a number is more likely a port that the user chose, or no port at all. */
const NODE_PORT = /(?<=[\w})]:)3[0-2]\d{3}(?!\w)/;
const GENERATED = new RegExp([UID, ADDRESS, NODE_PORT, NAME].map(({ source }) => source).join('|'), 'g');

// All of these are measured in draws. Creating a pod took 14, and recording an Event 4.
/** How far an estimate may be off. The fewer values there are of a kind, the sooner one turns up by chance. */
const REACH: Readonly<Record<string, number>> = {
  name: 5_000,
  uid: 5_000,
  clusterIP: 400,
  blindClusterIP: 1_500,
  nodePort: 40,
};
/** An object that still has the old name is probably the same one, unless a sibling fits much better. */
const SAME_VALUE_BONUS = 11;
/** Users mostly name objects that exist. */
const GONE_PENALTY = 20;
/** A name that fits no object counts at most this much against an alignment. */
const MISFIT_LIMIT = 6;
const MISFIT_WEIGHT = 3;
/** Without any known shift, the distance from an estimate says little. */
const BLIND_WEIGHT = 0.1;
const OTHER_SERVER_PENALTY = 100;
/** So many other names of the run, the nearest ones, help to align a name. */
const NEIGHBOURS = 6;

/** Everything in the texts of a value that may have been generated. */
export function wordsIn(value: unknown): string[] {
  const words = new Set<string>();
  mapTexts(value, (text) => {
    for (const [word] of text.matchAll(GENERATED)) words.add(word);
    return text;
  });
  return [...words];
}

function kindOf(word: string): string {
  if (UID.test(word)) return 'uid';
  if (/^\d+$/.test(word)) return 'nodePort';
  return /^[\d.]+$/.test(word) ? 'clusterIP' : 'name';
}

/** The text that a user sees of a choice. */
const wordOf = ({ choice: { key, value } }: Estimate): string =>
  key.startsWith('name ') ? objectOfChoice(key).name + value : value;

/** The old stream of one API server, and today's choices of the same or another one. */
interface Pairing {
  readonly old: OldServer;
  readonly today: OldServer;
  /** How far the last old place was from its estimate. Estimates go wrong gradually, so it is the best guess for the next. */
  shift: number | undefined;
}

interface Fit {
  readonly word: string;
  readonly pairing: Pairing;
  readonly shift: number;
  readonly cost: number;
}

/** Translates the generated names of one run, each at the time when the run first uses it. */
export class OldNames {
  /** What each old name is called now. */
  readonly found = new Map<string, string>();
  private readonly servers: readonly OldServer[];
  private readonly pairings: readonly Pairing[];
  private readonly names: readonly string[];

  /** `fresh` is the run's cluster at time 0, and `whole` is everything that may be translated later. */
  constructor(fresh: SimulatedCluster, whole: unknown) {
    this.servers = OldServer.allOf(fresh);
    // Behind a load balancer, a client may reach another server today than it did then.
    this.pairings = this.servers.flatMap((old) =>
      this.servers.map((today) => ({ old, today, shift: old === today && old.isCalibrated ? 0 : undefined })),
    );
    this.names = wordsIn(whole).filter((word) => kindOf(word) === 'name');
  }

  /** The same value with today's names in all its texts. */
  translate<T>(cluster: SimulatedCluster, value: T): T {
    const unknown = wordsIn(value).filter((word) => !this.found.has(word));
    const estimates = new Map(unknown.length === 0 ? [] : this.servers.map((one) => [one, one.estimates(cluster)]));
    // A node port says the least about its place, so it comes last.
    for (const word of unknown.sort((a, b) => b.length - a.length)) {
      const fits = this.pairings.flatMap((one) => this.fits(cluster, word, one, estimates.get(one.today) ?? []));
      const [best] = fits.sort((a, b) => a.cost - b.cost);
      if (best === undefined) continue;
      this.found.set(word, best.word);
      if (kindOf(word) !== 'nodePort') best.pairing.shift = best.shift;
    }
    return mapTexts(value, (text) => text.replace(GENERATED, (word) => this.found.get(word) ?? word));
  }

  private fits(cluster: SimulatedCluster, word: string, pairing: Pairing, all: readonly Estimate[]): Fit[] {
    const taken = new Set(this.found.values());
    const free = candidatesFor(word, all).filter((candidate) => !taken.has(wordOf(candidate)));
    const places = placesOf(cluster, word, pairing, free);
    const neighbours = kindOf(word) === 'name' && places.length > 0 ? this.neighbours(cluster, word, pairing, all) : [];
    const expected = pairing.shift ?? 0;
    return places.flatMap((place) => {
      const nearest = neighbours.toSorted((a, b) => Math.abs(a.place - place) - Math.abs(b.place - place));
      return free.flatMap((candidate): Fit[] => {
        const shift = place - candidate.place;
        if (Math.abs(shift - expected) > reachOf(word, pairing)) return [];
        const misfit = nearest.slice(0, NEIGHBOURS).reduce((sum, other) => sum + misfitOf(other, shift), 0);
        const cost =
          Math.abs(shift - expected) * (pairing.shift === undefined ? BLIND_WEIGHT : 1) +
          MISFIT_WEIGHT * misfit +
          (pairing.old !== pairing.today && pairing.shift === undefined ? OTHER_SERVER_PENALTY : 0) +
          (wordOf(candidate) === word ? -SAME_VALUE_BONUS : 0) +
          (shift !== expected && isGone(cluster, candidate) ? GONE_PENALTY : 0);
        return [{ word: wordOf(candidate), pairing, shift, cost }];
      });
    });
  }

  /** The run's other names that have been drawn by now. The right shift makes these fit objects too. */
  private neighbours(cluster: SimulatedCluster, word: string, pairing: Pairing, all: readonly Estimate[]): Neighbour[] {
    const newest = (all.at(-1)?.place ?? 0) + (pairing.shift ?? 0);
    return this.names
      .filter((name) => name !== word && !this.found.has(name))
      .flatMap((name) => {
        const candidates = candidatesFor(name, all);
        const places = placesOf(cluster, name, pairing, candidates).filter((place) => place <= newest + MISFIT_LIMIT);
        return places.map((place) => ({ place, candidates }));
      });
  }
}

interface Neighbour {
  readonly place: number;
  readonly candidates: readonly Estimate[];
}

const misfitOf = ({ place, candidates }: Neighbour, shift: number): number =>
  candidates.reduce((least, one) => Math.min(least, Math.abs(place - one.place - shift)), MISFIT_LIMIT);

function reachOf(word: string, { shift }: Pairing): number {
  const kind = kindOf(word);
  return REACH[kind === 'clusterIP' && shift === undefined ? 'blindClusterIP' : kind] ?? 0;
}

/** Today's choices of the same kind; for a name, those with the same prefix. */
function candidatesFor(word: string, all: readonly Estimate[]): Estimate[] {
  const kind = kindOf(word);
  return all.filter(
    ({ choice: { key } }) =>
      key.startsWith(`${kind} `) && (kind !== 'name' || objectOfChoice(key).name === word.slice(0, -5)),
  );
}

/** The places near the candidates at which the old stream has this value. A mistyped name has none. */
function placesOf(cluster: SimulatedCluster, word: string, pairing: Pairing, near: readonly Estimate[]): number[] {
  const kind = kindOf(word);
  const { stream } = pairing.old;
  const suffix = word.slice(-5);
  const firstWord = Number.parseInt(word, 16);
  const isAt = (place: number): boolean => {
    if (kind === 'name') return stream.hasSuffixAt(place, suffix);
    if (kind === 'uid') return stream.wordAt(place) === firstWord;
    return (
      word ===
      (kind === 'nodePort' ? stream.nodePortAt(place) : stream.clusterIPAt(place, cluster.options.serviceSubnet))
    );
  };
  const first = near[0];
  const last = near.at(-1);
  if (first === undefined || last === undefined || (kind !== 'name' && isInUse(cluster, word))) return [];
  const reach = reachOf(word, pairing);
  const shift = pairing.shift ?? 0;
  const places: number[] = [];
  for (let place = Math.max(0, first.place + shift - reach); place <= last.place + shift + reach; place++)
    if (isAt(place)) places.push(place);
  return places;
}

/** A Service that has this address or port today is what the text means, whether it was drawn or asked for. */
const isInUse = (cluster: SimulatedCluster, word: string): boolean =>
  cluster.list('Service').some((service) => wordsOfService(service).includes(word));

function wordsOfService(service: object): string[] {
  const { spec } = service as { spec?: { clusterIP?: string; ports?: readonly { nodePort?: number }[] } };
  return [spec?.clusterIP, ...(spec?.ports ?? []).map(({ nodePort }) => nodePort)].map(String);
}

function isGone(cluster: SimulatedCluster, candidate: Estimate): boolean {
  const { key } = candidate.choice;
  const { kind, namespace } = objectOfChoice(key);
  return key.startsWith('name ') && cluster.get(kind, namespace || null, wordOf(candidate)) === undefined;
}
