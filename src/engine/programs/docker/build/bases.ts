/** The images that a build begins with. */
import { asBuilt } from '../../../components/runtime/built/image.ts';
import { type ImageReference, parseImageReference } from '../../../components/runtime/image-reference.ts';
import { imageOf, pullError } from '../../../components/runtime/images.ts';
import type { BuiltImage, ImageConfig } from '../../../os/cri/built-image.ts';
import { DEFAULT_PATH } from '../../../os/shell/state.ts';
import { BuildError, inQuotes } from './build-error.ts';
import type { Draft } from './container.ts';

export interface Base {
  /** Such as `docker.io/library/node:22`. */
  readonly name: string;
  readonly digest: string;
  readonly image: Draft;
  /** It comes from a registry. */
  readonly isRemote: boolean;
}

/** Where a build finds images by their full names: what was built, or the full name of one of the catalogue. */
export type FindImage = (
  name: string,
) => { readonly content: BuiltImage | string; readonly isRemote: boolean } | undefined;

export const SCRATCH: Draft = {
  config: {
    entrypoint: [],
    cmd: [],
    env: { PATH: DEFAULT_PATH },
    workingDir: '',
    exposedPorts: [],
    volumes: [],
    labels: {},
  },
  layers: [],
};

/** What the catalogue does not say. Source: the Dockerfiles of docker-library/golang, httpd, redis and nginx/docker-nginx; GoogleContainerTools/distroless */
const MORE_CONFIG: Readonly<Record<string, Partial<ImageConfig>>> = {
  // The real entrypoint names the minor version too.
  'distroless/python': { entrypoint: ['/usr/bin/python3'] },
  'distroless/java': { entrypoint: ['/usr/bin/java', '-jar'] },
  golang: { workingDir: '/go', env: { GOPATH: '/go', PATH: `/go/bin:/usr/local/go/bin:${DEFAULT_PATH}` } },
  httpd: { workingDir: '/usr/local/apache2', stopSignal: 'SIGWINCH' },
  nginx: { stopSignal: 'SIGQUIT' },
  redis: { workingDir: '/data' },
};

export function fullNameOf(text: string): string {
  const parsed = parseImageReference(text);
  if (!parsed.ok) throw new BuildError(`failed to parse stage name ${inQuotes(text)}: ${parsed.error}`);
  return parsed.name;
}

/** The image of this full name, or why its registry does not have it. */
export function findBase(name: string, find: FindImage): Base | string {
  const found = find(name);
  const { content = name, isRemote = true } = found ?? {};
  if (typeof content !== 'string') return { name, digest: content.digest, image: content, isRemote };
  const { reference } = parseImageReference(content) as { reference: ImageReference };
  const refusal = found ? undefined : pullError(reference);
  if (refusal) return refusal.message.replace(/^.*?failed to resolve image: /, '');
  const { digest, config } = asBuilt(content);
  const { known, name: short } = imageOf(reference);
  const more = MORE_CONFIG[short.replace(/^gcr\.io\/(distroless\/[a-z]+).*/, '$1')];
  // The catalogue only assumes the user of an image that it does not know.
  const { user, ...rest } = config;
  const hasUser = user !== undefined && (known || reference.tag.includes('nonroot'));
  const inherited = { ...rest, ...(hasUser && { user }), ...more, env: { ...config.env, ...more?.env } };
  return { name, digest, image: { base: content, config: inherited, layers: [] }, isRemote };
}
