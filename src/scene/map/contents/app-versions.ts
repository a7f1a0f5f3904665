/** How the versions of a workload are told apart: by a tag, and by a hue or a paler shade. */

import type { Pod } from '../../../model/api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../../../model/api/object.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import type { App } from '../../kit/apps.ts';
import { mix, SYSTEM_COLOUR } from '../../kit/colours.ts';
import { revisionNamesOf, type Version } from '../../kit/hues.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { isUncomposed } from '../parts.ts';

const OLD_SHADE = '#ffffff';

/** Made once for many pods. */
export class AppVersions {
  readonly #sheet: Sheet;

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
    return (app && this.#releasesOf(app)?.get(set.metadata.name)) ?? { colour: app?.colour ?? SYSTEM_COLOUR };
  }

  #releaseOf(app: App, pod: Pod): Version {
    const releases = this.#releasesOf(app);
    const known = revisionNamesOf(pod, app.object).map((name) => releases?.get(name));
    return known.find(Boolean) ?? { colour: app.colour };
  }

  /** In free play, also when that is presented, each set of images has a hue. A lesson's apps keep the colours that its other pictures give them. */
  #releasesOf(app: App): ReadonlyMap<string, Version> | undefined {
    const { apps, focus } = this.#sheet;
    return isUncomposed(focus) ? apps.hues.of.get(app.object)?.versions : undefined;
  }
}
