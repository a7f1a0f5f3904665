/** What an image with layers does: the programs of its base, with the files and the configuration that were put on top. */
import { onceForEach } from '../../../../model/once-for-each.ts';
import { type BuiltImage, type ImageContent, type Layer, mayBeBuilt } from '../../../os/cri/built-image.ts';
import { directories, type FileRow, type Tree, treeOf } from '../../../os/shell/disk.ts';
import { above } from '../../../os/shell/file-system.ts';
import { DEFAULT_PATH } from '../../../os/shell/state.ts';
import { type Image, make } from '../image.ts';
import { imageTree } from '../image-content.ts';
import { parseImageReference } from '../image-reference.ts';
import { idOfDigest } from '../image-store.ts';
import { imageDigest, imageNamed } from '../images.ts';

/** It has only what the runtime puts into every container. */
const SCRATCH = make(
  'scratch',
  {
    sizeMB: 0,
    hasShell: false,
    isArtifact: true,
    files: { ...directories('dev/shm proc sys'), '/etc/hostname': '', '/etc/hosts': '', '/etc/resolv.conf': '' },
  },
  true,
);

/** Roughly the compressed MB of the small variants, which people choose for their size. The catalogue has one size. */
const VARIANTS: Readonly<Record<string, { readonly alpine: number; readonly slim?: number }>> = {
  golang: { alpine: 65 },
  httpd: { alpine: 21 },
  nginx: { alpine: 22 },
  node: { alpine: 56, slim: 78 },
  python: { alpine: 18, slim: 44 },
};

export function baseNamed(name: string): Image {
  const image = imageNamed(name);
  const variant = /:.*(alpine|slim)/.exec(name)?.[1] as 'alpine' | 'slim' | undefined;
  const sizeMB = variant && VARIANTS[image.name]?.[variant];
  return sizeMB ? { ...image, sizeBytes: sizeMB * 1e6 } : image;
}

const baseOf = ({ base }: BuiltImage): Image => (base === undefined ? SCRATCH : baseNamed(base));

/** Of a base without a known system the model does not know all accounts, but only root's is 0. */
const ASSUMED_UID = 1000;

export const sizeOfImage = (built: BuiltImage): number =>
  built.layers.reduce((sum, { sizeBytes }) => sum + sizeBytes, baseOf(built).sizeBytes);

export const imageOfBuilt = onceForEach((built: BuiltImage): Image => {
  const base = baseOf(built);
  if (isFromCatalogue(built)) return base;
  const { entrypoint, cmd, env, user = '', volumes } = built.config;
  const rows = mergeLayers(built.layers);
  const tree = withLayers(imageTree(base), built.layers, rows);
  const users = linesOf(tree, '/etc/passwd');
  const groups = linesOf(tree, '/etc/group');
  const [name = '', group = ''] = user.split(':');
  const account = users.find(([login, , uid]) => login === (name || 'root') || uid === name);
  const gid = /^\d+$/.test(group) ? group : group ? groups.find(([one]) => one === group)?.[2] : account?.[3];
  const groupsOf = (login = ''): number[] =>
    groups.flatMap(([, , id, members = '']) => (members.split(',').includes(login) ? Number(id) : []));
  const volume = volumes[0] ?? base.volume;
  return {
    ...base,
    entrypoint,
    cmd,
    env: { ...base.env, ...env },
    user: name || undefined,
    sizeBytes: sizeOfImage(built),
    accounts: {
      ...(/\D/.test(name) && built.base !== undefined && base.system === undefined && { [name]: ASSUMED_UID }),
      ...Object.fromEntries(users.map(([login, , uid]) => [login, Number(uid)])),
    },
    memberships: { ...Object.fromEntries(users.map(([login, , uid]) => [uid, groupsOf(login)])), ...base.memberships },
    ...(volume !== undefined && { volume }),
    base,
    layers: {
      tree,
      rows,
      hasLinks: [...rows.values()].some(({ link }) => link !== undefined),
      mayBeBuilt: (path) => !rows.has(path) && mayBeBuilt(built.layers, path),
      gid: gid === undefined ? undefined : Number(gid),
      home: account?.[5] ?? '/',
    },
  };
});

/** The fields of each line of `/etc/passwd` or `/etc/group`. */
function linesOf(tree: Tree, path: string): string[][] {
  const text = tree.get(path);
  const lines = typeof text === 'string' ? text.split('\n') : [];
  return lines.map((line) => line.split(':')).filter(([, , id = '']) => /^\d+$/.test(id));
}

const isDirectory = ({ text, link, isRemoved }: FileRow): boolean =>
  text === undefined && link === undefined && !isRemoved;

/** Takes away all that lies below a path. */
function removeBelow(entries: Map<string, unknown>, path: string): void {
  for (const key of entries.keys()) if (key.startsWith(`${path}/`)) entries.delete(key);
}

/** The newest row of each path. Whatever takes the place of a directory hides what was in it. */
function mergeLayers(layers: readonly Layer[]): Map<string, FileRow> {
  const rows = new Map<string, FileRow>();
  const parents = new Set<string>();
  for (const { files } of layers)
    for (const path of Object.keys(files).sort()) {
      const row = files[path] as FileRow;
      if (!isDirectory(row) && parents.delete(path)) removeBelow(rows, path);
      rows.set(path, isDirectory(row) && isDirectory(rows.get(path) ?? {}) ? { ...rows.get(path), ...row } : row);
      for (let parent = above(path); parent !== '/'; parent = above(parent)) parents.add(parent);
    }
  return rows;
}

/** A link stands in the tree as an empty file. */
function withLayers(base: Tree, layers: readonly Layer[], rows: ReadonlyMap<string, FileRow>): Tree {
  const kept = new Map(base);
  for (const { files } of layers)
    for (const [path, row] of Object.entries(files)) {
      if (typeof kept.get(path) === 'object' && !isDirectory(row)) removeBelow(kept, path);
      if (typeof kept.get(path) === 'string' || !isDirectory(row)) kept.delete(path);
    }
  const files: Record<string, string> = {};
  const put = (path: string, text: string | undefined): void => {
    if (path !== '/') files[text === undefined ? `${path}/` : path] = text ?? '';
  };
  for (const [path, content] of kept) put(path, typeof content === 'string' ? content : undefined);
  for (const [path, row] of rows) if (!row.isRemoved) put(path, isDirectory(row) ? undefined : (row.text ?? ''));
  return treeOf(files);
}

export const isFromCatalogue = ({ id, base }: BuiltImage): boolean => base !== undefined && id === asBuilt(base).id;

/** An image of the catalogue is one without layers of its own. Its name must be a valid reference. */
export function asBuilt(content: ImageContent): BuiltImage {
  if (typeof content !== 'string') return content;
  const parsed = parseImageReference(content);
  const digest = parsed.ok ? imageDigest(parsed.reference) : '';
  const { entrypoint, cmd, env, user, ports, volume, version = '' } = imageNamed(content);
  const variables = Object.entries(env).map(([name, value]) => [name, value.replace('{version}', version)]);
  return {
    id: idOfDigest(digest),
    digest,
    base: content,
    layers: [],
    config: {
      entrypoint,
      cmd,
      env: { PATH: DEFAULT_PATH, ...Object.fromEntries(variables) },
      workingDir: '',
      ...(user !== undefined && { user }),
      exposedPorts: ports.map((port) => `${port}/tcp`),
      volumes: volume === undefined ? [] : [volume],
      labels: {},
    },
  };
}
