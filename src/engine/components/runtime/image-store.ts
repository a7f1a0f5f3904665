import { lastResultOf, sharingEqual } from '../../api/share.ts';
import { defineTable, type Table } from '../../kernel/table.ts';
import { givenImage, imagesOnNodes } from '../../os/cri/image-description.ts';
import type { RuntimeImage } from '../../os/cri/messages.ts';
import type { MachineConfig } from '../../os/node/config.ts';
import { coreDNSImage, etcdImage, pauseImage } from '../../os/node/manifests.ts';
import { parseImageReference } from './image-reference.ts';
import { imageDigest, imageFor } from './images.ts';

/** All nodes have much the same images. */
const shared = sharingEqual<RuntimeImage>();

/** Adds an image under its full name; the text must be a valid reference. */
export function storeImage(images: Table<RuntimeImage>, name: string, description?: string): RuntimeImage | undefined {
  const parsed = parseImageReference(name);
  if (!parsed.ok) return undefined;
  const { reference, name: full } = parsed;
  const known = images.get(full);
  if (known && description === undefined) return known;
  const digest = imageDigest(reference);
  const { sizeBytes, user } = imageFor({ image: name, description });
  const image = shared(full, {
    id: idOfDigest(digest),
    repoTags: reference.tag === '' ? [] : [full],
    repoDigests: [`${reference.domain}/${reference.path}@${digest}`],
    sizeBytes,
    ...(user !== undefined && { user }),
  });
  images.set(full, image);
  return image;
}

/** The digests of an image's configuration and of its manifest differ; in the catalogue they are the same, rotated. */
export const idOfDigest = (digest: string): string => `sha256:${digest.slice(8)}${digest[7] ?? '0'}`;

const newImages = defineTable<RuntimeImage>('containerd/images');

/** The images of a new node. */
export function preloadedImages(config: MachineConfig): Table<RuntimeImage> {
  const images = nodeImage(config.kubeletVersion).copy();
  for (const name of imagesOnNodes(config)) {
    const description = givenImage(config, name);
    if (description) storeImage(images, name, description);
  }
  return images;
}

const nodeImage = lastResultOf<string, void, Table<RuntimeImage>>((version) => {
  const images = newImages();
  for (const name of preloadedNames(version)) storeImage(images, name);
  return images;
});

/** What kind puts into its node image, so that a cluster comes up without any registry. */
function preloadedNames(version: string): string[] {
  const parts = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kube-proxy'];
  return [
    ...parts.map((name) => `registry.k8s.io/${name}:${version}`),
    etcdImage(version),
    coreDNSImage(version),
    pauseImage(version),
    'docker.io/kindest/kindnetd:v20250512-df8de77b',
    'docker.io/kindest/local-path-helper:v20241212-8ac705d0',
    'docker.io/kindest/local-path-provisioner:v20250214-acbabc1a',
  ];
}
