/** How the versions of a workload are told apart: by a tag, and by a hue or a paler shade. */

import type { ControllerRevision, Pod } from '../../../model/api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../../../model/api/object.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { objectsOf } from '../../../model/state/cluster-state.ts';
import { type App, byAge, revisionNumberOf, templateOf } from '../../kit/apps.ts';
import { APP_COLOURS, mix, SYSTEM_COLOUR } from '../../kit/colours.ts';
import type { Colour } from '../../kit/scene.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { isUncomposed } from '../parts.ts';

export interface Version {
  /** Absent for a workload that has only ever run one set of images, unless it is in the middle of a rollout. */
  readonly tag?: string;
  readonly colour: Colour;
}

const OLD_SHADE = '#ffffff';

/** Made once for many pods. */
export class AppVersions {
  readonly #sheet: Sheet;
  readonly #releases = new Map<App, ReadonlyMap<string, Version>>();

  constructor(sheet: Sheet) {
    this.#sheet = sheet;
  }

  ofPod(pod: Pod): Version {
    const app = this.#sheet.apps.ofPod(pod);
    if (app === undefined) return { colour: SYSTEM_COLOUR };
    const own = this.#releaseOf(app, pod);
    const age = app.revisions.findIndex(({ has }) => has(pod));
    if (age < 0) return own;
    // An older revision that has the hue of a newer one, as after a restart, is paler.
    const hasTwin = app.revisions
      .slice(0, age)
      .some(({ pods: [newer] }) => (newer ? this.#releaseOf(app, newer).colour : app.colour) === own.colour);
    const colour = hasTwin ? mix(own.colour, Math.max(20, 60 - 20 * age), OLD_SHADE) : own.colour;
    return { tag: app.revisions[age]?.tag, colour };
  }

  /** Also of one that has no pods. */
  ofReplicaSet(set: KubernetesObject): Version {
    const app = this.#sheet.apps.of(keyIn(set));
    const pod = app?.sample.find((one) => controllerOf(one)?.uid === set.metadata.uid);
    if (pod) return this.ofPod(pod);
    return (app && this.#releasesOf(app).get(set.metadata.name)) ?? { colour: app?.colour ?? SYSTEM_COLOUR };
  }

  #releaseOf(app: App, pod: Pod): Version {
    const hash = pod.metadata.labels?.['controller-revision-hash'] ?? '';
    const releases = this.#releasesOf(app);
    const names = [controllerOf(pod)?.name ?? '', hash, `${app.object.metadata.name}-${hash}`];
    return names.map((name) => releases.get(name)).find(Boolean) ?? { colour: app.colour };
  }

  #releasesOf(app: App): ReadonlyMap<string, Version> {
    const known = this.#releases.get(app) ?? releasesOf(this.#sheet, app);
    this.#releases.set(app, known);
    return known;
  }
}

/**
 * By the names of a workload's ReplicaSets or ControllerRevisions. In free play, also when that is presented, each new set of images takes the next
 * hue that no app has, and keeps it. A lesson's apps keep the colours that its other pictures give them.
 */
function releasesOf({ state, apps, focus }: Sheet, app: App): Map<string, Version> {
  if (app.isSystem || !isUncomposed(focus)) return new Map();
  const keys = state
    .ownedBy(app.object.metadata.uid ?? '')
    .filter((key) => /^(ReplicaSet|ControllerRevision)\//.test(key));
  const owned = objectsOf(state, keys).sort(oldestFirst);
  const images = owned.map(imagesOf);
  const distinct = [...new Set(images.map(String))];
  if (distinct.length < 2) return new Map();
  const hues = [app.colour, ...APP_COLOURS.filter((hue) => !apps.all.some(({ colour }) => colour === hue))];
  const changed = images[0]?.findIndex((image, i) => images.some((other) => other[i] !== image)) ?? 0;
  return new Map(
    owned.map(({ metadata }, i) => {
      const tag = /:([\w.-]{1,12})$/.exec(images[i]?.[changed] ?? '')?.[1];
      return [metadata.name, { tag, colour: hues[distinct.indexOf(String(images[i])) % hues.length] as Colour }];
    }),
  );
}

/** The API's times are whole seconds. */
const oldestFirst = (one: KubernetesObject, other: KubernetesObject): number =>
  one.metadata.creationTimestamp === other.metadata.creationTimestamp
    ? numberOf(one) - numberOf(other)
    : byAge(one, other);

const numberOf = (one: KubernetesObject): number => (one as ControllerRevision).revision ?? revisionNumberOf(one);

function imagesOf(revision: KubernetesObject): (string | undefined)[] {
  const { data } = revision as ControllerRevision;
  return (
    templateOf((data as KubernetesObject | undefined) ?? revision)?.spec.containers.map(({ image }) => image) ?? []
  );
}
