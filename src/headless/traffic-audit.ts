/** Follows the requests of a lesson or a figure for `check`: who never existed, what was guessed, and why some were lost. */

import type { SimulatedCluster } from '../engine/cluster.ts';
import { imageNamed } from '../engine/components/runtime/images.ts';
import { isOwnImage } from '../engine/observe/image-places.ts';
import { appNameOf, namesOf, ownObjects } from '../engine/observe/plain-names.ts';
import { descriptionKey } from '../engine/os/cri/image-description.ts';
import steps from '../languages/en/cluster/steps.json' with { type: 'json' };
import english from '../languages/en/traffic-audit.json' with { type: 'json' };
import type { Pod } from '../model/api/generated/types.ts';
import { splitKey } from '../model/objects/keys.ts';
import type { PastRequest } from '../model/pictures/past.ts';
import type { UsersView } from '../model/views/users.ts';
import { catalogue } from '../words/catalogue.ts';
import { listed } from '../words/lists.ts';
import { ALIKE } from '../words/steps.ts';
import { answerOf } from '../worker/answers.ts';

const TEXT = catalogue('traffic-audit', english);
const CAUSES = catalogue('cluster/steps', steps).pastFailures;

export interface TrafficFinding {
  /** Without it, it is a mistake. */
  readonly level?: 'warning' | 'note';
  readonly what: string;
  /** A text that the author has probably written where it is to be changed. */
  readonly mentions: string;
}

interface Flow {
  readonly view: UsersView;
  hasSender: boolean;
  hasTarget: boolean;
  lost: number;
  lastLostId: number;
  readonly losses: { readonly at: number; readonly why: string; readonly count: number }[];
}

const APART_MS = 200;

export class TrafficAudit {
  readonly #flows = new Map<string, Flow>();
  readonly #guessed = new Set<string>();
  readonly #services = new Set<string>();
  readonly #seenPods = new Set<string>();
  #lookedAt = Number.NEGATIVE_INFINITY;
  #revision: number | undefined;

  /** Call it often: only at that time does the cluster show whether the pod that lost a request was stopping. */
  look(cluster: SimulatedCluster): void {
    if (cluster.now < this.#lookedAt + APART_MS) return;
    this.#lookedAt = cluster.now;
    const revision = cluster.store()?.revision;
    if (revision !== this.#revision) {
      for (const pod of ownObjects<Pod>(cluster, 'Pod'))
        if (pod.spec.containers.some(isProbed)) this.#guessAbout(cluster, pod);
      for (const { metadata } of cluster.list('Service')) this.#services.add(metadata.name);
    }
    this.#revision = revision;
    for (const view of cluster.users().filter(({ isScript }) => !isScript)) {
      const key = `${view.name} ${view.since}`;
      const flow = this.#flows.get(key) ?? {
        view,
        hasSender: false,
        hasTarget: false,
        lost: 0,
        lastLostId: -1,
        losses: [],
      };
      this.#flows.set(key, Object.assign(flow, { view }));
      const { from = '', to } = view.spec;
      const target = /^(Service|Gateway)\/[^/]+\/[^/:]+/.exec(to)?.[0];
      flow.hasSender ||= !from.startsWith('Pod/') || objectAt(cluster, from) !== undefined;
      flow.hasTarget ||= target === undefined || objectAt(cluster, target) !== undefined;
      for (const { pod } of view.endpoints)
        if (pod && !this.#seenPods.has(pod)) this.#guessAbout(cluster, objectAt(cluster, pod), pod);
      if (view.total.lost + view.total.refused + view.total.failed > flow.lost) countLosses(cluster, flow);
    }
  }

  /** Requests that were lost after `until` are not counted. */
  findings(cluster: SimulatedCluster, until = cluster.now): TrafficFinding[] {
    const ofFlows = [...this.#flows.values()].flatMap(({ view, hasSender, hasTarget, losses }): TrafficFinding[] => {
      const { from = '', to, via, host } = view.spec;
      const about = { mentions: to };
      const pods = ownObjects<Pod>(cluster, 'Pod');
      if (!hasSender) return [{ mentions: from, what: TEXT.noSender(from, namesOf(pods.map(appNameOf))) }];
      if (!hasTarget) {
        const known = ownObjects(cluster, splitKey(to).kind).map(
          ({ metadata }) => `${metadata.namespace}/${metadata.name}`,
        );
        return [{ ...about, what: TEXT.noTarget(to, namesOf(known)) }];
      }
      const sender = objectAt(cluster, from);
      const who = sender ? appNameOf(sender) : from.startsWith('Pod/') ? splitKey(from).name : TEXT.users(via);
      const way = `${who} → ${host ?? to.replace(/^Service\/default\/|^\w+:\/\//, '')}`;
      const causes = new Map<string, number>();
      for (const { at, why, count } of losses) if (at <= until) causes.set(why, (causes.get(why) ?? 0) + count);
      const isKnown = this.#services.has(/\/\/([^.:/]+)/.exec(to)?.[1] ?? '');
      if (!isKnown && view.total.answered === 0 && causes.size === 1 && causes.has(CAUSES['no-name']()))
        return [{ ...about, level: 'warning', what: TEXT.noName(way) }];
      return [...causes].map(([why, count]) => ({ ...about, level: 'note', what: TEXT.lost(count, way, why) }));
    });
    const guesses = [...this.#guessed].map(
      (image): TrafficFinding => ({ level: 'warning', what: TEXT.guess(image), mentions: image }),
    );
    return [...ofFlows, ...guesses];
  }

  #guessAbout({ kernel }: SimulatedCluster, pod: Pod | undefined, key = ''): void {
    this.#seenPods.add(key);
    for (const { name, image = '', command } of pod?.spec.containers ?? []) {
      const isDescribed = pod?.metadata.annotations?.[descriptionKey(name)] !== undefined;
      if (imageNamed(image).known || command || isDescribed || isOwnImage(kernel, image)) continue;
      this.#guessed.add(image.replace(/[:@][^/]*$/, ''));
    }
  }
}

const isProbed = ({ readinessProbe, livenessProbe, startupProbe }: Pod['spec']['containers'][number]): boolean =>
  Boolean(readinessProbe ?? livenessProbe ?? startupProbe);

function objectAt(cluster: SimulatedCluster, key: string): Pod | undefined {
  const { kind, namespace, name } = splitKey(key);
  return key.includes('/') ? (cluster.get(kind, namespace, name) as Pod | undefined) : undefined;
}

/** The log has only the newest requests, so any others are put down to the cause of the last one. */
function countLosses(cluster: SimulatedCluster, flow: Flow): void {
  const { name, total } = flow.view;
  const query = { ask: 'picture', name: 'requests', about: { users: name, most: 300 } } as const;
  const all = answerOf(query, cluster, undefined as never) as readonly PastRequest[];
  const lost = total.lost + total.refused + total.failed;
  const bad = all.filter(({ end, status = 0 }) => end !== 'answered' || status >= 400);
  const fresh = bad.filter(({ id }) => id > flow.lastLostId).slice(flow.lost - lost);
  const last = bad.at(-1);
  if (last === undefined) return;
  const count = (request: PastRequest, more: number): void => {
    if (more > 0) flow.losses.push({ at: cluster.now, why: causeOf(cluster, request), count: more });
  };
  for (const request of fresh) count(request, 1);
  count(last, lost - flow.lost - fresh.length);
  Object.assign(flow, { lost, lastLostId: last.id });
}

function causeOf(cluster: SimulatedCluster, { failure, status, pod }: PastRequest): string {
  if (failure?.because === 'policy') return TEXT.policy(failure.direction, listed(failure.policies));
  if (failure?.because === 'too-late') return TEXT.tooLate(failure.patienceMs / 1000);
  const because = ALIKE[failure?.because ?? ''] ?? failure?.because ?? 'other';
  const own = pod ? objectAt(cluster, pod) : undefined;
  const isLeaving = own === undefined || own.metadata.deletionTimestamp !== undefined;
  // While a fault lasts, the rules may lead to a pod that is long gone.
  const isStale = own === undefined && cluster.faults.length > 0;
  if (
    isLeaving &&
    !isStale &&
    /^(nobody-listens|nobody-there|reset)$/.test(because) &&
    (pod || because === 'nobody-there')
  )
    return CAUSES['pod-stopping']();
  if (failure?.because === 'nobody-listens') return (own ? TEXT.notListening : TEXT.closedPort)(String(failure.port));
  const sentence = CAUSES[because as 'other'] ?? CAUSES.other;
  return sentence({ status });
}
