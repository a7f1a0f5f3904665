import { hasFeature } from '../../../model/versions/features.ts';
import { MAX_NODE_SCORE, type Plugin } from '../framework.ts';

const MIB = 1024 * 1024;
const MIN_BYTES = 23 * MIB;
const MAX_BYTES_PER_IMAGE = 1000 * MIB;

/**
 * Prefers nodes that already have the pod's images; an image that is spread widely counts more.
 * Source: pkg/scheduler/framework/plugins/imagelocality/image_locality.go
 */
export const imageLocality = (_args: object, version?: string): Plugin => ({
  name: 'ImageLocality',
  isLocal: true,
  score({ shape, cache }, { slots, count }, out) {
    out.fill(0, 0, count);
    const hasVolumes = shape.volumeImages.length > 0 && hasFeature(version, 'ImageVolumeLocality');
    const images = hasVolumes ? [...shape.images, ...shape.volumeImages] : shape.images;
    const weighed = hasVolumes && hasFeature(version, 'ImageVolumeLocalityWeight') ? images : shape.images;
    const maxBytes = MAX_BYTES_PER_IMAGE * weighed.length;
    for (const name of images) {
      const image = cache.images.get(name);
      if (image === undefined) continue;
      const { sizes } = image;
      const spread = image.nodes / cache.nodeCount;
      for (let i = 0; i < count; i++) out[i]! += Math.trunc((sizes[slots[i]!] ?? 0) * spread);
    }
    for (let i = 0; i < count; i++) {
      const bytes = Math.min(Math.max(out[i]!, MIN_BYTES), maxBytes);
      out[i] = Math.trunc((MAX_NODE_SCORE * (bytes - MIN_BYTES)) / (maxBytes - MIN_BYTES));
    }
  },
});
