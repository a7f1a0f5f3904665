/** Makes layers, or takes them from the cache, and gives an image its digests. */
import { sha256Hex } from '../../../kernel/sha256.ts';
import type { BuiltImage, Layer } from '../../../os/cri/built-image.ts';
import type { Draft } from './container.ts';

/** A step that need not run again. */
export interface Cached {
  /** Stands for the step, its inputs, and all steps before it. */
  readonly key: string;
  readonly layer: Layer;
  /** A program that the model does not know has run in it. */
  readonly mayLackFiles?: true;
}

export const digestOf = (...values: readonly unknown[]): string => `sha256:${sha256Hex(JSON.stringify(values))}`;

export function newLayer(createdBy: string, createdAt: number, files: Layer['files'] = {}): Layer {
  const sizeBytes = Object.values(files).reduce((sum, { bytes = 0 }) => sum + bytes, 0);
  return { digest: digestOf(files), createdBy, createdAt, files, sizeBytes };
}

export function finished({ base, config, layers }: Draft): BuiltImage {
  const history = layers.map(({ digest, createdBy, createdAt }) => [digest, createdBy, createdAt]);
  const id = digestOf(base, config, history);
  return { id, digest: digestOf('manifest', id), ...(base !== undefined && { base }), config, layers };
}
