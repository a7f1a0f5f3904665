/** Which objects a stop uses. Its conditions, commands and files say so, and never its sentences. */
import type { KubernetesObject } from '../../model/api/object.ts';
import { stringsIn } from '../../model/api/unvalidated.ts';
import { isAddOn } from '../../model/apps/add-ons.ts';
import { isSystemKey, keyOf } from '../../model/objects/keys.ts';
import { SHORT_KINDS, WORKLOAD_KINDS } from '../../model/objects/kinds.ts';
import { podTemplateOf, referencesOf } from '../../model/objects/references.ts';
import { selectsLabels } from '../../model/objects/relations.ts';
import { topOwnerOf } from '../../model/objects/top-owner.ts';
import { type ClusterState, objectsOf } from '../../model/state/cluster-state.ts';
import { filled } from '../../model/steps/steps.ts';
import { virtualTime } from '../../scene/kit/api-time.ts';
import type { Entry } from './calls.ts';
import { type Lesson, type Stop, shownAt } from './lesson.ts';
import { translated } from './overlay.ts';
import { refersTo } from './references.ts';

export type Arrival = Pick<Entry, 'at' | 'from' | 'names'>;

/** A command or a condition names these without saying their kind, as in `curl shop` or `app=shop`. */
const APP_KINDS = [...WORKLOAD_KINDS, 'Pod', 'Service'];

/**
 * Returns a function that lists, as `Kind/name`, what a stop names, what has been created since it began, and what its
 * users' requests pass through. An object that has an owner is listed by that owner.
 */
export function usedAt(lesson: Lesson, index: number, arrival: Arrival): (state: ClusterState) => string[] {
  const isNamed = namesIn(codeOf(filled(lesson.stops[index] as Stop, arrival.names), lesson));
  // The first stop prepares the whole lesson. An object's time is rounded down to a second.
  const since = index === 0 ? arrival.at : (arrival.from ?? arrival.at) - 1000;
  const isNew = ({ metadata }: KubernetesObject): boolean => (virtualTime(metadata.creationTimestamp) ?? 0) > since;
  // A node's meters add up all its pods.
  const needsAll = shownAt(lesson, index)?.includes('capacity') === true;
  const isMetered = (object: KubernetesObject): boolean => needsAll && podTemplateOf(object) !== undefined;
  return (state) => {
    const keys = state.kinds().flatMap((kind) => (kind === 'Event' ? [] : state.keysOfKind(kind)));
    const all = objectsOf(
      state,
      keys.filter((key) => !isSystemKey(key)),
    );
    const roots = all.filter((one) => topOwnerOf(state, one) === one);
    const named = roots.filter((one) => isNew(one) || isAddOn(one) || isMetered(one) || isNamed(one, roots));
    const ways = state.users.flatMap(({ service, route, spec }) => [service, route, spec.from, spec.to]);
    const used = new Set([...named, ...objectsOf(state, stringsIn(ways))]);
    // The loop also visits the objects that it adds.
    for (const one of used) for (const next of behind(state, one, all)) used.add(next);
    return [...used].map((one) => topOwnerOf(state, one)).map(({ kind, metadata }) => `${kind}/${metadata.name}`);
  };
}

/** The stop without its sentences and its preparation, and the files that it names. */
function codeOf({ prepare: _, objects: __, ...stop }: Stop, { files = {} }: Lesson): string[] {
  const own = stringsIn(translated(stop, () => ''));
  return [...own, ...Object.entries(files).flatMap(([name, text]) => (refersTo(own, name) ? text : []))];
}

/**
 * An app is named by its name alone. Any other object needs its kind too, because a manifest names all the settings of
 * its pods. A kind without any of its names stands for all its objects.
 */
function namesIn(code: readonly string[]): (object: KubernetesObject, others: readonly KubernetesObject[]) => boolean {
  const words = code.flatMap((text) => text.match(/\bkind: \w+/g) ?? text);
  const known = new Map<string, boolean>();
  const has = (texts: readonly string[], word: string): boolean => {
    const id = `${texts === code} ${word}`;
    if (!known.has(id)) known.set(id, refersTo(texts, word));
    return known.get(id) === true;
  };
  return ({ kind, metadata }, others) => {
    if (APP_KINDS.includes(kind)) return has(code, metadata.name);
    const forms = [kind, `${kind}s`, `${kind}es`, kind.replace(/y$/, 'ies'), SHORT_KINDS[kind] ?? kind];
    if (!forms.some((form) => has(words, form))) return false;
    return has(code, metadata.name) || !others.some((one) => one.kind === kind && has(code, one.metadata.name));
  };
}

/** The Services and the Gateway of a route, and the workloads of a Service. */
function behind(state: ClusterState, object: KubernetesObject, all: readonly KubernetesObject[]): KubernetesObject[] {
  if (object.kind === 'Service')
    return all.filter((one) => {
      const labels = podTemplateOf(one)?.metadata?.labels;
      return labels && one.metadata.namespace === object.metadata.namespace && selectsLabels(object, labels);
    });
  const routed = referencesOf(object).filter(({ type, kind }) => type === 'routes' || kind === 'Gateway');
  return objectsOf(
    state,
    routed.map(({ kind, namespace, name }) => keyOf(kind, namespace, name)),
  );
}
