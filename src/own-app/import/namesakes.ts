/** Which workloads are meant by the name of a folder or of a service in a Compose file. */

import type { KubernetesObject } from '../../model/api/object.ts';
import { imageNameOf } from '../../model/apps/known-images.ts';
import { podTemplateOf } from '../../model/objects/references.ts';

const FILLER = /^(deploy(ment)?|svc|srv|service|v\d+)$/;

const wordsOf = (name: string): string[] =>
  name
    .toLowerCase()
    .split(/[^a-z0-9]+/)
    .filter((word) => word !== '' && !FILLER.test(word));

/** The same for `cart-service`, `Cart.Service` and `cart-v2`. */
export const stemOf = (name: string): string =>
  wordsOf(name)
    .join('')
    .replace(/(?<=.)service$/, '');

const dashed = (name: string): string => `-${wordsOf(name).join('-')}-`;

/** A name or an image that fits several different workloads means none of them. */
export function namesakesOf(workloads: readonly KubernetesObject[], name: string, image = ''): KubernetesObject[] {
  const imageOf = (one: KubernetesObject): string =>
    stemOf(imageNameOf(podTemplateOf(one)?.spec?.containers[0]?.image));
  const [stem, wanted] = [stemOf(name), stemOf(imageNameOf(image))];
  const tests: readonly ((one: KubernetesObject, own: string) => boolean)[] = [
    (_, own) => stemOf(own) === stem,
    (one) => imageOf(one) === stem,
    // A release or a project puts its name in front.
    (_, own) => dashed(own).endsWith(dashed(name)) || dashed(name).endsWith(dashed(own)),
    (one) => dashed(imageNameOf(podTemplateOf(one)?.spec?.containers[0]?.image)).endsWith(dashed(name)),
    (one) => wanted !== '' && imageOf(one).replace(/ql$/, '') === wanted.replace(/ql$/, ''),
  ];
  for (const test of stem === '' ? [] : tests) {
    const found = workloads.filter((one) => test(one, one.metadata.name));
    if (new Set(found.map(({ metadata }) => stemOf(metadata.name))).size === 1) return found;
  }
  return [];
}
