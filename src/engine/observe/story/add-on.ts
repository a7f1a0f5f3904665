import type { Deployment } from '../../../model/api/generated/types.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import type { Happening, What } from '../happenings/happening.ts';
import { areReady } from './apps.ts';
import { appsOf } from './lists.ts';
import { type App, isSystem, isWorkload, type StoryContext } from './scene.ts';

const START: ReadonlySet<What> = new Set([
  'set-made',
  'pod-made',
  'pod-placed',
  'address-given',
  'container-started',
  'pod-ready',
  'endpoints-listed',
  'rules-written',
]);

/**
 * What is installed in the cluster's own namespaces together with objects that need it, such as an autoscaler's
 * source of metrics. The story is about those objects, so the main steps leave out how the add-on's pods start,
 * unless something goes wrong.
 */
export class AddOn {
  readonly writes: readonly Happening[];
  private readonly apps: readonly App[];
  private readonly scene: StoryContext;

  /** Undefined also when the writes create an app, because the add-on then shares that app's steps. */
  static among(writes: readonly Happening[], scene: StoryContext): AddOn | undefined {
    const own = writes.filter(({ object }) => object?.metadata.namespace && !isSystem(object.metadata.namespace));
    const others = writes.filter((write) => !own.includes(write));
    const isInstalled = others.length > 1 && others.some(createsWorkload);
    return own.length > 0 && isInstalled && !own.some(createsWorkload) ? new AddOn(others, scene) : undefined;
  }

  private constructor(writes: readonly Happening[], scene: StoryContext) {
    this.writes = writes;
    this.apps = appsOf(writes.filter(createsWorkload), scene);
    this.scene = scene;
  }

  get isStarting(): boolean {
    return !areReady(this.apps, this.scene);
  }

  /** Whether it is part of an installation that goes well. */
  isRoutine(happening: Happening): boolean {
    const { what, key = '', detail = '' } = happening;
    if (what === 'image-asked') {
      const containers = this.writes.flatMap(
        ({ object }) => (object as Deployment).spec?.template?.spec?.containers ?? [],
      );
      return containers.some(({ image }) => image !== undefined && detail.includes(image));
    }
    return this.writes.includes(happening) || (START.has(what) && isSystem(splitKey(key).namespace));
  }
}

const createsWorkload = ({ key = '', before }: Happening): boolean => before === undefined && isWorkload(key);
