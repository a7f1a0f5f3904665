import { shortName } from '../../../model/apps/named-images.ts';
import { isVersion, RELEASES } from '../../../model/versions/releases.ts';
import { part } from '../../kernel/parts.ts';
import { sha256Hex } from '../../kernel/sha256.ts';
import type { BuiltImage } from '../../os/cri/built-image.ts';
import { admitsUnknown, type GivenImages, givenImage, readDescription } from '../../os/cri/image-description.ts';
import { NODE_NAME_SERVER } from '../../os/network/outside-names.ts';
import { OWN_PREFIX } from '../../os/shell/assumptions.ts';
import { catalogueImage } from './catalogue.ts';
import { clusterImage } from './cluster-images.ts';
import { SHOP_VERSIONS } from './course-images.ts';
import { type Image, make, type Row, UNKNOWN_IMAGE } from './image.ts';
import { canonicalName, type ImageReference, parseImageReference } from './image-reference.ts';
import { nodeOf, postgresOf } from './official-images.ts';
import { canBeRepository, canBeTag, isKnownRepository, seemsInvented } from './registry.ts';
import { OLD_ECHO } from './routes.ts';

export type { HttpKind, Image } from './image.ts';

const found = new Map<string, Image>();
const FOUND_MAX = 1000;
/** Repositories and tags outside the catalogue that are known to have no shell. */
const DISTROLESS =
  /distroless(?!.*debug)|^(grafana\/mimir|otel\/opentelemetry-collector|quay\.io\/jetstack\/|kubernetesui\/|registry\.k8s\.io\/(kube-state-metrics|autoscaling|external-dns|ingress-nginx\/kube-webhook))/;

/** The catalogue's entry for a reference; a plain long-running default (`known: false`) for any other image. */
export function imageOf(reference: ImageReference): Image {
  const name = familiarName(reference);
  const { tag } = reference;
  return remembered(`${name} ${tag}`, () => {
    const image = clusterImage(name) ?? catalogueImage(name);
    const tools = name.includes('kubectl') ? ['kubectl'] : UNKNOWN_IMAGE.tools;
    if (!image) return { ...UNKNOWN_IMAGE, name, tools, hasShell: !DISTROLESS.test(`${name}:${tag}`) };
    if (/^(alpine|debian|ubuntu)$/.test(name) && (/^\d/.test(tag) || (tag === 'latest' && name !== 'ubuntu')))
      return { ...image, release: versionOf(image, tag).replace(name === 'debian' ? /\..*/ : '', '') };
    if (name.startsWith('gcr.io/distroless/'))
      return { ...image, hasShell: tag.includes('debug'), user: tag.includes('nonroot') ? '65532' : undefined };
    if (name === 'orrery/shop') return { ...image, ...SHOP_VERSIONS.get(tag) };
    if (name.endsWith('/echoserver') && /^1\.[0-4]$/.test(tag)) return { ...image, routes: OLD_ECHO, logs: [] };
    const system = image.system && tag.includes('alpine') ? 'alpine' : image.system;
    const tagged = { ...image, system, version: versionOf(image, tag) } as const;
    if (name === 'node') return nodeOf({ ...tagged, version: versionOf(image, tag.replace(/^lts/, '24')) }, tag);
    return name === 'postgres' ? postgresOf(tagged) : tagged;
  });
}

/** The version in the tag of an image of kubectl, such as `bitnami/kubectl:1.36`; undefined for other images. */
export function kubectlVersionOf(image: string): string | undefined {
  const [, minor, patch] = /(?:kubectl|alpine\/k8s):v?(1\.\d+)(\.\d+)?/.exec(image) ?? [];
  if (patch === undefined && isVersion(minor)) return RELEASES[minor].kubernetes;
  return minor && `v${minor}${patch ?? '.0'}`;
}

function remembered(key: string, find: () => Image): Image {
  const known = found.get(key);
  if (known) return known;
  const image = find();
  if (found.size >= FOUND_MAX) found.clear();
  found.set(key, image);
  return image;
}

/** Names that are set aside for examples, and that no name server knows; example.com itself exists. Source: RFC 2606 */
const RESERVED_HOST = /\.(example\.(com|net|org)|example|invalid|test)$/i;

/** Why a registry does not have an image, as containerd words it; undefined if it has. */
export function pullError(reference: ImageReference, machine: GivenImages = {}): PullError | undefined {
  const { domain, tag, digest } = reference;
  if (!canBeRepository(familiarName(reference))) return noRepository(reference);
  const host = domain.replace(/:\d+$/, '');
  if (RESERVED_HOST.test(host))
    return unreachable(reference, 'Unknown', `lookup ${host} on ${NODE_NAME_SERVER}:53: no such host`);
  const image = imageOf(reference);
  if (!isKnownRepository(image) && !admitsUnknown(machine, canonicalName(reference))) return noRepository(reference);
  if (digest !== '' || (canBeTag(image, tag) && !seemsInvented(image, tag))) return undefined;
  return notFound(reference);
}

/** As `pullError`, for an image that the cluster's options or a pod may speak of. A description brings it into being. */
export function refusalOf(
  reference: ImageReference,
  machine: GivenImages,
  isDescribed: boolean,
): PullError | undefined {
  const name = canonicalName(reference);
  const given = givenImage(machine, name);
  // What the options say of a whole repository does not hold for a tag that is plainly made up.
  const isMadeUp =
    given &&
    (!canBeTag(UNKNOWN_IMAGE, reference.tag) || seemsInvented(UNKNOWN_IMAGE, reference.tag)) &&
    !Object.keys(machine.images ?? {}).some((key) => shortName(key) === shortName(name));
  if (given === false || isMadeUp) return notFound(reference);
  return isDescribed ? undefined : pullError(reference, machine);
}

/** Docker Hub does not say whether a repository is missing or private. */
export function noRepository(reference: ImageReference): PullError {
  if (reference.domain !== 'docker.io') return notFound(reference);
  return unresolved(
    'Unknown',
    canonicalName(reference),
    'pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed',
  );
}

/** Whether only `knownImagesOnly` or `namedImages` keeps an image from being pulled. It may well exist in a real registry. */
export function needsOpenRegistry(text: string): boolean {
  const parsed = parseImageReference(text);
  return parsed.ok && !isKnownRepository(imageNamed(text)) && pullError(parsed.reference) === undefined;
}

export function notFound(reference: ImageReference): PullError {
  const full = canonicalName(reference);
  return unresolved('NotFound', full, `${full}: not found`);
}

/** The tag of an image that the model knows too little about, and refuses only for the tag's wording. */
export function inventedTagOf(text: string): string | undefined {
  const parsed = parseImageReference(text);
  if (!parsed.ok) return undefined;
  const image = imageOf(parsed.reference);
  const { tag } = parsed.reference;
  return image.versions === '' && seemsInvented(image, tag) ? tag : undefined;
}

/** The error of a registry that cannot be reached. */
export const registryDown = (reference: ImageReference): PullError =>
  unreachable(reference, 'Unavailable', `lookup ${hostOf(reference)}: i/o timeout`);

const hostOf = ({ domain }: ImageReference): string => (domain === 'docker.io' ? 'registry-1.docker.io' : domain);

function unreachable(reference: ImageReference, code: string, why: string): PullError {
  const url = `https://${hostOf(reference)}/v2/${reference.path}/manifests/${reference.digest || reference.tag}`;
  return unresolved(code, canonicalName(reference), `failed to do request: Head "${url}": dial tcp: ${why}`);
}

/** A failed call: the status code of gRPC and the text behind it. */
export interface PullError {
  readonly code: string;
  readonly message: string;
}

function unresolved(code: string, full: string, why: string): PullError {
  return {
    code,
    message: `failed to pull and unpack image "${full}": failed to resolve image: ${why}`,
  };
}

/** The digest under which a registry serves an image: made from its name, as there is no content to hash. */
export function imageDigest(reference: ImageReference): string {
  if (reference.digest !== '') return reference.digest;
  const full = canonicalName(reference);
  let digest = digests.get(full);
  if (!digest) {
    digest = `sha256:${sha256Hex(full)}`;
    digests.set(full, digest);
  }
  return digest;
}

/** `nginx` for docker.io/library/nginx; old and mirrored registries count as the one that they copy. */
function familiarName({ domain, path }: ImageReference): string {
  if (domain === 'docker.io') return path.startsWith('library/') ? path.slice(8) : path;
  if (domain === 'mirror.gcr.io') return path.replace(/^library\//, '');
  if (domain === 'gcr.io' && path === 'k8s-staging-metrics-server/metrics-server')
    return 'registry.k8s.io/metrics-server/metrics-server';
  if (domain === 'k8s.gcr.io') return `registry.k8s.io/${path}`;
  if (domain === 'gcr.io' && /^google[-_]containers\//.test(path)) return `registry.k8s.io/${path.slice(18)}`;
  if (domain === 'public.ecr.aws' && path.startsWith('docker/library/')) return path.slice(15);
  return `${domain}/${path}`;
}

/** Shorthand for callers that hold the text of a valid reference. */
export function imageNamed(text: string): Image {
  return remembered(text, () => {
    const parsed = parseImageReference(text);
    return parsed.ok ? imageOf(parsed.reference) : UNKNOWN_IMAGE;
  });
}

/** The image of a container: as its user has described or built it, or as the catalogue has it. */
export function imageFor({
  image,
  description,
  built,
}: {
  readonly image: string;
  readonly description?: string | undefined;
  readonly built?: BuiltImage | undefined;
}): Image {
  const own = built && part('built-images').imageOfBuilt(built);
  if (description === undefined) return own ?? imageNamed(image);
  return remembered(built ? built.id + description : description, () => {
    const read = readDescription(description);
    if (typeof read === 'string')
      return make(
        image,
        {
          ...USERS_IMAGE,
          logs: [`${OWN_PREFIX}the description of this image is wrong: ${read}`],
          exitAfterMs: 0,
          exitCode: 1,
        },
        true,
      );
    const { image: name, inherit, assumeHealthy, onNodes: _, ...row } = read;
    const described = inherit ? inherited(own ?? imageNamed(name), row) : make(name, { ...USERS_IMAGE, ...row }, true);
    return assumeHealthy ? { ...described, isAssumedHealthy: true } : described;
  });
}

/** The name that tells which software a container has: that of its image, or of the base of a built one. */
export const softwareName = ({ image, built }: { readonly image: string; readonly built?: BuiltImage }): string =>
  built ? (built.base ?? '') : image;

const inherited = (image: Image, row: Partial<Row>): Image => ({
  ...image,
  startMs: row.startMs ?? image.startMs,
  cpuMillis: row.cpuMillis ?? image.cpuMillis,
  answerCpuMs: row.answerCpuMs ?? image.answerCpuMs,
  assumedPorts: row.ports,
});

/** What a user's image is like where its description says nothing. */
const USERS_IMAGE: Row = {
  sizeMB: 20,
  startCpuMs: 0,
  system: 'alpine',
  tools: ['curl'],
  cmd: ['app'],
  routes: [{ body: 'Hello from {hostname}\n' }],
};

/** `1.27` of a tag `v1.27-alpine`, the newest known version for `latest`. */
export function versionOf(image: Image, tag: string): string {
  const version = /^v?(\d[\d.]*)/.exec(tag);
  const known = image.versions.split(' ');
  if (version) return known.find((one) => one.startsWith(`${version[1]}.`)) ?? (version[1] as string);
  return known.reduce((a, b) => (Number.parseInt(b, 10) > Number.parseInt(a, 10) ? b : a));
}

const digests = new Map<string, string>();
