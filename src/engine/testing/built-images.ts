import { asBuilt } from '../components/runtime/built/image.ts';
import type { SimulatedCluster } from '../index.ts';
import { sha256Hex } from '../kernel/sha256.ts';
import type { BuiltImage, ImageConfig, Layer } from '../os/cri/built-image.ts';
import type { KubectlState } from '../programs/api-client/state.ts';
import { fullName, keepImage } from '../programs/docker/local-images.ts';

const hashOf = (value: unknown): string => `sha256:${sha256Hex(JSON.stringify(value))}`;

/** An image with exactly these layers, which no Dockerfile has to produce. */
export function imageFrom(from: string, config: Partial<ImageConfig>, ...files: Layer['files'][]): BuiltImage {
  const base = asBuilt(fullName(from) as string);
  const layers = files.map((rows) => ({
    digest: hashOf(rows),
    createdBy: 'COPY . . # buildkit',
    createdAt: 0,
    files: rows,
    sizeBytes: Object.values(rows).reduce((sum, { bytes, text = '' }) => sum + (bytes ?? text.length), 0),
  }));
  const content = { ...base, config: { ...base.config, ...config }, layers };
  return { ...content, id: hashOf(content), digest: hashOf([content]) };
}

/** Gives the laptop's Docker an image, as `docker build -t NAME` would. */
export function giveImage(cluster: SimulatedCluster, name: string, content: BuiltImage): void {
  cluster.run('true');
  const notes = cluster.kernel.state<KubectlState>('kubectl@laptop')?.laptop?.notes;
  const keeping = keepImage({ id: content.id, names: [fullName(name) as string], content });
  for (let call = keeping.next(); !call.done; ) {
    const asked = call.value;
    if (asked.ask === 'remember') notes?.set(asked.name, { value: asked.value });
    call = keeping.next(asked.ask === 'recall' ? notes?.get(asked.name)?.value : undefined);
  }
}
