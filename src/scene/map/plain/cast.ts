/** Which parts a lesson, a figure or the reader wants on the plain map. */

import type { Pod } from '../../../model/api/generated/types.ts';
import { componentOf } from '../../../model/machines/address.ts';
import { isSystemKey } from '../../../model/objects/keys.ts';
import { objectsOf } from '../../../model/protocol/cluster-state.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { COMPONENTS } from '../contents/components.ts';
import { type Shown, shownMessage } from './message.ts';

const TALK_TO_API = [...COMPONENTS, 'kubelet', 'containerd', 'kube-proxy', 'kubectl'];

const fullName = (name: string): string => (name === 'cloud' ? 'cloud-controller-manager' : name);

export class Cast {
  readonly message: Shown | undefined;
  /** The map begins nearly empty, and each part appears when it first has work. */
  readonly isGrowing: boolean;
  readonly #only: readonly string[] | undefined;
  readonly #acting: readonly string[];

  constructor(sheet: Sheet) {
    const { only = sheet.choice('parts')?.split(' '), points = [], step } = sheet.focus;
    this.message = shownMessage(sheet);
    this.isGrowing = only?.includes('growing') === true;
    const actors = step?.actors ?? (this.message ? [this.message.message.from] : []);
    this.#acting = (points.length > 0 ? points : actors).map(fullName).map(componentOf);
    this.#only = this.isGrowing ? grown(sheet, this.#acting) : only?.map(fullName).map(componentOf);
  }

  /** The API server is drawn with any part that talks to it. */
  has(name: string): boolean {
    if (this.#only === undefined || this.#only.includes(name)) return true;
    return name === 'apiserver' && TALK_TO_API.some((one) => this.#only?.includes(one));
  }

  /** Whether this very part was named. */
  isAskedFor(name: string): boolean {
    return this.#only?.includes(name) === true || this.acts(name);
  }

  acts(component: string): boolean {
    return this.#acting.includes(component);
  }
}

function grown({ state }: Sheet, acting: readonly string[]): string[] {
  const pods = objectsOf<Pod>(
    state,
    state.keysOfKind('Pod').filter((key) => !isSystemKey(key)),
  );
  const hasWorked = {
    'controller-manager': pods.length > 0,
    scheduler: pods.some(({ spec }) => spec.nodeName !== undefined),
    kubelet: pods.some(({ status }) => status?.startTime !== undefined),
  };
  return ['kubectl', ...Object.entries(hasWorked).flatMap(([name, has]) => (has || acting.includes(name) ? name : []))];
}
