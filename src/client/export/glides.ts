/** Moves boxes to their new places in a video, as the page does with CSS. */
import { type Path, pathOf, point, pointAt } from '../../scene/kit/geometry.ts';
import type { Box, Scene } from '../../scene/kit/scene.ts';
import { MOST_TRAVELLERS, travelMs, wayOf } from '../../scene/kit/travel.ts';

const GLIDE_MS = 420;

interface Glide {
  /** Of the box's corner. */
  readonly path: Path;
  readonly ms: number;
  /** A pod that travels along the wires. Only its shape is seen on the way. */
  readonly isTravelling: boolean;
  spentMs: number;
}

export class Glides {
  #scene: Scene = { width: 0, height: 0, boxes: [], wires: [] };
  #view: string | undefined;
  readonly #glides = new Map<string, Glide>();

  get isMoving(): boolean {
    return this.#glides.size > 0;
  }

  /** Another view is shown at once. */
  show(scene: Scene, view: string | undefined): void {
    const isContinuous = view === this.#view && this.#scene.boxes.length > 0;
    const before = new Map(this.#scene.boxes.map((box) => [box.id, box]));
    [this.#scene, this.#view] = [scene, view];
    if (!isContinuous) this.#glides.clear();
    let travellers = 0;
    for (const box of isContinuous ? scene.boxes : []) {
      const old = before.get(box.id);
      const way = wayOf(old, box);
      if (way !== undefined && travellers++ < MOST_TRAVELLERS) {
        const half = box.height / 2;
        const path = pathOf([...way.map(({ x, y }) => point(x - half, y - half)), box]);
        this.#glides.set(box.id, { path, ms: travelMs(path), isTravelling: box.width > box.height, spentMs: 0 });
      } else if (old !== undefined && !box.isFixed && (old.x !== box.x || old.y !== box.y))
        this.#glides.set(box.id, {
          path: pathOf([this.#moved(old), box]),
          ms: GLIDE_MS,
          isTravelling: false,
          spentMs: 0,
        });
    }
  }

  /** The scene after so much more time. */
  after(ms: number): Scene {
    for (const [id, glide] of this.#glides) {
      glide.spentMs += ms;
      if (glide.spentMs >= glide.ms) this.#glides.delete(id);
    }
    return this.isMoving ? { ...this.#scene, boxes: this.#scene.boxes.map((box) => this.#moved(box)) } : this.#scene;
  }

  #moved(box: Box): Box {
    const glide = this.#glides.get(box.id);
    if (glide === undefined) return box;
    const { x, y } = pointAt(glide.path, (1 - Math.cos((Math.PI * glide.spentMs) / glide.ms)) / 2);
    if (!glide.isTravelling) return { ...box, x, y };
    return { ...box, x, y, layer: 'control', marks: box.marks.filter(({ type }) => type === 'pod') };
  }
}
