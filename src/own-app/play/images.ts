/** The images of which the model knows nothing, and what a drill assumes about them. */
import { imageNamed, parseYaml, type SimulatedCluster } from '../../engine/cluster.ts';
import type { ConfigMap } from '../../model/api/generated/types.ts';
import { fieldsAt } from '../../model/api/unvalidated.ts';
import type { Survey } from '../../model/drill/survey.ts';
import { splitKey } from '../../model/objects/keys.ts';
import { descriptionOf, IMAGES, keyOfImage } from '../shared/image-descriptions.ts';
import type { Actor } from './copy.ts';
import { podsByWorkload } from './workloads.ts';

/** With these fields, an import or a copy says only that an image exists and works. */
const ASSUMED_FIELDS = ['image', 'inherit', 'ports', 'assumeHealthy'];

function isDescribed(description?: string): boolean {
  if (description === undefined) return false;
  const fields = fieldsAt(parseYaml(description).documents[0]?.value);
  return fields.inherit !== true || Object.keys(fields).some((name) => !ASSUMED_FIELDS.includes(name));
}

export function unknownImages(
  cluster: SimulatedCluster,
  workloads: readonly string[],
): Pick<Survey, 'images' | 'startMs'> {
  const groups = podsByWorkload(cluster);
  const images = workloads
    .flatMap((key) => groups.get(key)?.[0] ?? [])
    .flatMap(({ metadata, spec }) =>
      spec.containers.filter(({ name }) => !isDescribed(metadata.annotations?.[`image.orrery/${name}`])),
    )
    .flatMap(({ image = '' }) => (imageNamed(image).known ? [] : image));
  return { images: [...new Set(images)], startMs: imageNamed('').startMs };
}

/** Describes them with another start-up time, which every pod has that is created from now on. */
export function assumeStart(actor: Actor, workloads: readonly string[], startMs: number): void {
  for (const namespace of new Set(workloads.map((key) => splitKey(key).namespace))) {
    const own = workloads.filter((key) => splitKey(key).namespace === namespace);
    const { data } = (actor.cluster.get('ConfigMap', namespace, IMAGES) ?? {}) as ConfigMap;
    const described = unknownImages(actor.cluster, own).images.map((image) => {
      const key = keyOfImage(image);
      return [key, descriptionOf(image, fieldsAt(parseYaml(data?.[key] ?? '').documents[0]?.value), { startMs })];
    });
    if (described.length === 0) continue;
    const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: IMAGES, namespace } };
    actor.act({
      act: 'apply',
      text: JSON.stringify({ ...object, data: { ...data, ...Object.fromEntries(described) } }),
    });
  }
  actor.advance(2000);
}
