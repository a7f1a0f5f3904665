/** The map looks at each pod that it shows. In a fleet, one pod stands for all in its zone that are alike. */

import type { Pod } from '../../../model/api/generated/types.ts';
import { groupBy } from '../../../model/lists.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { podsBy } from '../../../model/pods/pod-groups.ts';
import { type App, byAge } from '../../kit/apps.ts';
import type { Evictions } from '../../kit/evictions.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import type { Contents, ShownRow } from '../contents/index.ts';
import type { Row } from '../contents/rows.ts';
import { type CountedNode, groupsOf, type Zone } from '../tiles/census.ts';

interface StandIn {
  pod: Pod;
  count: number;
  /** When the first of its pods is evicted. That is the one that stands for them. */
  evictedAt: number;
}

const NEVER = Number.MAX_SAFE_INTEGER;

export class StandIns {
  readonly #workers = new Map<string, { readonly zone: string; readonly node: CountedNode }>();
  readonly #sheet: Sheet;
  readonly #evictions: Evictions;
  readonly #open: string | undefined;
  /** By the kind of their place, and then by the id of their group. */
  readonly #all = new Map<string, Map<string, StandIn>>();
  readonly #counts: ReadonlyMap<Pod, number>;
  readonly #byApp: ReadonlyMap<App | undefined, readonly Pod[]>;

  /** The pods of the `open` node are looked at one by one as well. */
  constructor(sheet: Sheet, zones: readonly Zone[], evictions: Evictions, open: string | undefined) {
    this.#sheet = sheet;
    this.#evictions = evictions;
    this.#open = open;
    for (const { name, nodes } of zones) for (const node of nodes) this.#workers.set(node.name, { zone: name, node });
    const byNode = podsBy(sheet.state, 'node');
    for (const [node, pods] of byNode) this.#add(node, pods);
    const all = [...this.#all.values()].flatMap((alike) => [...alike.values()]);
    all.sort((one, other) => one.evictedAt - other.evictedAt);
    this.#counts = new Map(all.map(({ pod, count }) => [pod, count]));
    const opened = open === undefined ? [] : (byNode.get(open) ?? []);
    this.#byApp = groupBy([...new Set([...this.#counts.keys(), ...opened])], (pod) => sheet.apps.ofPod(pod));
  }

  /** The pods of a row that the map has to look at. */
  podsOf(row: Row): Pod[] {
    return (row.folded ?? [row]).flatMap(({ apps }) => apps).flatMap((app) => this.#byApp.get(app) ?? []);
  }

  /** Tells the map which of those stand for how many, and sends each request to the one that stands for its pod. */
  applyTo(contents: Contents): Contents {
    const rows = contents.rows.map((row) => this.#counted(row));
    const requests = contents.requests.map((request) => ({ ...request, pod: this.#keyFor(request.pod) }));
    return { ...contents, rows, requests, system: contents.system && this.#counted(contents.system) };
  }

  #counted(row: ShownRow): ShownRow {
    const opened = row.shown.filter(({ node }) => node !== undefined && node === this.#open);
    const shown = row.shown
      .filter(({ pod }) => this.#counts.has(pod))
      .map((one) => ({ ...one, count: this.#counts.get(one.pod) }));
    return { ...row, shown, opened: opened.sort((one, other) => byAge(one.pod, other.pod)) };
  }

  #keyFor(key: string | undefined): string | undefined {
    const pod = this.#sheet.state.object<Pod>(key ?? '');
    if (pod === undefined) return key;
    const id = groupsOf([pod])[0]?.id ?? '';
    const node = pod.spec.nodeName ?? '';
    const place = this.#placeOf(node, this.#evictionOn(node) !== NEVER);
    return keyIn(this.#all.get(place)?.get(id)?.pod ?? pod);
  }

  #add(node: string, pods: readonly Pod[]): void {
    const evictedAt = this.#evictionOn(node);
    const place = this.#placeOf(node, evictedAt !== NEVER);
    const alike = this.#all.get(place) ?? new Map<string, StandIn>();
    this.#all.set(place, alike);
    for (const { id, pod, count } of groupsOf(pods)) {
      const known = alike.get(id);
      if (known === undefined) {
        alike.set(id, { pod, count, evictedAt });
        continue;
      }
      known.count += count;
      if (evictedAt < known.evictedAt) Object.assign(known, { pod, evictedAt });
    }
  }

  /** All that a pod's look takes from its node. */
  #placeOf(name: string, isEvicting: boolean): string {
    const { zone, node } = this.#workers.get(name) ?? {};
    return node === undefined ? name : `${zone}/${+node.isOn}${+node.isSilent}${+isEvicting}`;
  }

  #evictionOn(name: string): number {
    return this.#evictions.nextAt([{ name }]) ?? NEVER;
  }
}
