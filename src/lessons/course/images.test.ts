import { describe, expect, it } from 'vitest';
import { lessonAt, lessonPaths } from '../../../scripts/texts/lesson-files.ts';
import { needsOpenRegistry } from '../../engine/components/runtime/images.ts';
import { createCluster } from '../../engine/index.ts';
import { givenImage } from '../../engine/os/cri/image-description.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import { ingressNginx, metalLb } from '../../model/install-files/add-ons.ts';
import { envoyGateway, envoyQuickstart, gatewayController } from '../../model/install-files/gateway-api.ts';
import { calico, flannel, weaveNet } from '../../model/install-files/pod-networks.ts';
import { filled } from '../../model/steps/steps.ts';
import { variablesOf } from '../format/variation.ts';

/** Readers go on from these into free play, and a lecturer tries whatever the audience suggests. */
const WITH_ANY_IMAGE = /\/(scenarios\/.*|first-visit|lectures\/architecture(-short)?)\.yaml$/;
const IMAGE = /(?:image(?:\\?")?[=:] ?(?:\\?["'])?|set image .*?=|the image `|newName: )([a-z][\w./:-]*\w)/g;
const SEEDS = Array.from({ length: 30 }, (_, i) => i);

const imagesIn = (value: unknown): string[] => [...JSON.stringify(value).matchAll(IMAGE)].map(([, name = '']) => name);

describe('the registry of a lesson', () => {
  const lessons = lessonPaths().map((path) => ({ path, lesson: lessonAt(path) }));

  it('has only known images in every lesson that is not a way into free play', () => {
    const open = lessons.filter(({ lesson }) => lesson.cluster?.knownImagesOnly !== true).map(({ path }) => path);
    expect(open).toEqual(lessonPaths().filter((path) => WITH_ANY_IMAGE.test(path)));
  });

  it('has every image that the lesson names, in every variation', () => {
    const named = lessons.flatMap(({ path, lesson }) => {
      const { cluster = {}, vary, stops, files } = lesson;
      const seeds = vary ? SEEDS : [0];
      const images = seeds.flatMap((seed) => imagesIn(filled({ stops, files }, variablesOf(lesson, seed))));
      return cluster.knownImagesOnly ? [...new Set(images)].map((image) => ({ path, cluster, image })) : [];
    });
    expect(named.length).toBeGreaterThan(150);
    const refused = named.filter(({ cluster, image }) => needsOpenRegistry(image) && !givenImage(cluster, image));
    expect(refused.map(({ path, image }) => `${path.split('/').at(-1)} ${image}`)).toEqual([]);
  });

  it('has the images of the add-ons', () => {
    const addOns = [metalLb, envoyGateway, envoyQuickstart, gatewayController, calico, flannel, weaveNet];
    const images = imagesIn([ingressNginx('kind', {}), addOns.map((objectsOf) => objectsOf())]);
    expect(images.length).toBeGreaterThan(addOns.length);
    expect(images.filter(needsOpenRegistry)).toEqual([]);
  });
});

describe('a cluster with only known images', () => {
  const DENIED = 'pull access denied, repository does not exist or may require authorization';
  const REFUSED = [
    ['orery/shop:1.0', DENIED, 'unlisted'],
    ['ghcr.io/somebody/shop:1.0', 'not found', 'unlisted'],
    ['nginx:1.27-alpin', 'not found', 'missing'],
    ['orrery/shop:1.O', 'not found', 'missing'],
  ] as const;
  const PULLED = ['orrery/shop:1.0', 'nginx:1.27-alpine', 'caddy:2', 'grafana/k6', 'example/listed:1'];
  const images = [...REFUSED.map(([image]) => image), ...PULLED];
  const cluster = createCluster({ workers: 1, knownImagesOnly: true, images: { 'example/listed': { inherit: true } } });
  const nameOf = (image: string): string => `pod-${images.indexOf(image)}`;
  for (const image of images) {
    const spec = { containers: [{ name: 'main', image }] };
    cluster.apply({ apiVersion: 'v1', kind: 'Pod', metadata: { name: nameOf(image) }, spec });
  }
  cluster.advance(40_000);
  const podOf = (image: string): Pod => cluster.get('Pod', 'default', nameOf(image)) as Pod;

  it.each(REFUSED)('refuses %s, and the diagnosis claims no more than it knows', (image, message, why) => {
    expect(podOf(image).status?.containerStatuses?.[0]?.state?.waiting).toEqual({
      reason: expect.stringMatching(/^(ErrImagePull|ImagePullBackOff)$/),
      message: expect.stringContaining(message),
    });
    const facts = cluster.diagnosis().findings.map(({ fact }) => fact);
    expect(facts).toContainEqual(expect.objectContaining({ say: 'image-unavailable', image, why }));
  });

  it.each(PULLED)('pulls %s', (image) => {
    expect(podOf(image).status?.phase).toBe('Running');
  });
});
