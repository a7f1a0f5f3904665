/** What must hold for the map in free play: hues keep their owners, broken calls are red, and a row keeps its name. */
import type { Pod } from '../../model/api/generated/types.ts';
import { isSystemKey, keyIn, splitKey } from '../../model/objects/keys.ts';
import { topOwnerOf } from '../../model/objects/top-owner.ts';
import { APP_COLOURS, BAD } from '../../scene/kit/colours.ts';
import type { Box, Scene } from '../../scene/kit/scene.ts';
import type { Watched } from '../scenes/clusters.ts';
import { textOf } from '../scenes/flaws.ts';

export const hueOf = (box: Box | undefined): string | undefined =>
  /--app-(?!system)([a-z]+)/.exec(JSON.stringify(box?.marks ?? []))?.[1];

/** Follows one reader's scenes. */
export class HueWatch {
  /** By the UID of a workload and the images of its version. */
  readonly #seen = new Map<string, string>();
  #most = 0;

  flawsOf({ boxes }: Scene, { state }: Watched): string[] {
    const flaws: string[] = [];
    const tiles = boxes.flatMap((box) => {
      const pod = box.id.startsWith('Pod/') && !isSystemKey(box.id) ? state.object<Pod>(box.id) : undefined;
      const [hue, owner] = [hueOf(box), pod && topOwnerOf(state, pod)];
      if (!pod || !hue || !owner || !/^(Deployment|StatefulSet|DaemonSet)$/.test(owner.kind)) return [];
      const version = `${keyIn(owner)} ${owner.metadata.uid} ${pod.spec.containers.map(({ image }) => image)}`;
      return { id: box.id, hue, app: `${owner.metadata.namespace}/${owner.metadata.name}`, version };
    });
    for (const { id, hue, version } of tiles) {
      const before = this.#seen.get(version) ?? hue;
      if (before !== hue) flaws.push(`${id} was ${before} and is ${hue}.`);
      this.#seen.set(version, hue);
      const ofDrop = hueOf(boxes.find((box) => box.id === `drop/${id}`)) ?? hue;
      if (ofDrop !== hue) flaws.push(`${id} is ${hue}, and its drop is ${ofDrop}.`);
    }
    const others = ['Job', 'CronJob', 'Pod']
      .flatMap((kind) => state.keysOfKind(kind))
      .filter((key) => !isSystemKey(key));
    const owners = new Set(others.flatMap((key) => keyIn(topOwnerOf(state, state.object(key)!))));
    for (const kind of ['Deployment', 'StatefulSet', 'DaemonSet'])
      for (const key of state.keysOfKind(kind)) if (!isSystemKey(key)) owners.add(key);
    // No fewer than the hues that have been given out.
    this.#most = Math.max(this.#most, owners.size + this.#seen.size - new Set(tiles.map(({ app }) => app)).size);
    const twin = tiles.find((one) => tiles.some(({ app, hue }) => app !== one.app && hue === one.hue));
    if (twin && this.#most <= APP_COLOURS.length) flaws.push(`${twin.app} shares its hue while another is free.`);
    return flaws;
  }
}

/** Of the calls that cannot succeed, each given as `CALLER>SERVICE`. */
export const callsThatLookHealthy = ({ boxes }: Scene, cutOff: readonly string[]): string[] =>
  cutOff.flatMap((call) => {
    const [from, to] = call.split('>');
    const lines = boxes.filter(({ id }) => id.startsWith(`call/${from} `) && id.endsWith(` ${to}`));
    return lines.filter(({ marks }) => !JSON.stringify(marks).includes(BAD)).map(({ id }) => `${id} looks healthy.`);
  });

/** A row whose pods have words says more than their version or their labels: its own name, or that of a Service in it. */
export function namelessRows({ boxes }: Scene, { state }: Watched): string[] {
  return boxes.flatMap((ground) => {
    if (!/^ground\/(Deployment|StatefulSet|DaemonSet)\//.test(ground.id)) return [];
    const inRow = boxes.filter(
      ({ y, height }) => y + height / 2 >= ground.y && y + height / 2 <= ground.y + ground.height,
    );
    const captions = inRow.filter(({ id }) => id.startsWith('word/Pod/') && state.object(id.slice('word/'.length)));
    const words = captions.map((one) => textOf([one])).filter(Boolean);
    const saysOnlyDetails =
      words.length > 0 && words.every((one) => /^(\d+\.\d+|old|new|revision \d+|.*\w=\S+)$/.test(one));
    const { name } = splitKey(ground.id.slice('ground/'.length));
    const isNamed = inRow.some((one) => !captions.includes(one) && textOf([one]).includes(name.slice(0, 4)));
    return saysOnlyDetails && !isNamed ? `${ground.id} says only "${words[0]}".` : [];
  });
}
