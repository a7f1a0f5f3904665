/** What must hold for the agents of each node, wherever the map is drawn. */
import { BAD } from '../../scene/kit/colours.ts';
import { bottom, right } from '../../scene/kit/geometry.ts';
import type { Box, Scene } from '../../scene/kit/scene.ts';
import { AGENTS } from '../../scene/map/parts.ts';

const isNamed = ({ boxes }: Scene, { id, marks }: Box): boolean =>
  marks.some(({ type }) => type === 'text') || boxes.some((one) => one.id === `name/${id}`);

const matters = ({ isActive, marks }: Box): boolean =>
  isActive === true || marks.some((mark) => 'stroke' in mark && mark.stroke === BAD);

/** They stand in one row above the name plate, in their order, and one that acts or is down has its name. */
export function* strayAgents(scene: Scene): Generator<string> {
  for (const plate of scene.boxes.filter(({ id }) => /^node\/[^/]+$/.test(id))) {
    const node = plate.id.slice('node/'.length);
    const row = AGENTS.flatMap((agent) => scene.boxes.find(({ id }) => id === `${agent}@${node}`) ?? []);
    for (const [i, box] of row.entries()) {
      const before = row[i - 1];
      if (before && (box.y !== before.y || box.x < right(before))) yield `${box.id} is not beside ${before.id}.`;
      if (box.x < plate.x || right(box) > right(plate) || bottom(box) > plate.y)
        yield `${box.id} does not stand above its node's plate.`;
      if (box.marks.some((mark) => mark.type === 'text' && mark.wholeName)) yield `The name of ${box.id} is cut.`;
    }
    // A phone has no room for three names in a node.
    const nameless = row.filter((box) => !isNamed(scene, box));
    if (nameless.some(matters) && row.length - nameless.length < 2)
      yield `An agent that matters on ${node} has no name.`;
  }
}
