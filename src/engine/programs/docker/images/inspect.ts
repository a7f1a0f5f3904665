/** `docker image inspect` and `history`. Source: moby api/types/image/image_inspect.go, docker/cli formatter_history.go */
import { shortName } from '../../../../model/apps/named-images.ts';
import { toRFC3339 } from '../../../api/time.ts';
import { asBuilt, sizeOfImage } from '../../../components/runtime/built/image.ts';
import { blobsOf } from '../../../components/runtime/built/pulls.ts';
import { print } from '../../../os/shell/tools/io.ts';
import type { Options } from '../../../os/shell/tools/options.ts';
import type { Io } from '../../../os/shell/world.ts';
import { type Dict, Struct } from '../../go-template/values.ts';
import type { Run } from '../../laptop/program.ts';
import { fail } from '../../node-tools/tool.ts';
import { filled, listed } from '../format.ts';
import { findImage, type LocalImage, localImages } from '../local-images.ts';
import { ageOf, createdAtOf, digestsOf, humanSize, noSuchImage, shortId, tagsOf, unpackedBaseBytes } from './names.ts';

export function* inspectImages(io: Io, { operands, value }: Options): Run {
  const images = yield* localImages();
  const found = operands.flatMap((wanted) => findImage(images, wanted) ?? []).map(describeImage);
  const format = value('format');
  if (format && format !== 'json') for (const one of found) print(io, [filled(format, one)]);
  else print(io, [JSON.stringify(found, null, format ? undefined : 4)]);
  for (const wanted of operands) if (!findImage(images, wanted)) io.err(noSuchImage(wanted));
  return Number(found.length < operands.length);
}

const asSet = (names: readonly string[]): Dict | null =>
  names.length === 0 ? null : Object.fromEntries(names.map((name) => [name, {}]));
const asList = (words: readonly string[]): string[] | null => (words.length === 0 ? null : [...words]);

export function describeImage(image: LocalImage): Dict {
  const built = asBuilt(image.content);
  const { user = '', exposedPorts, env, entrypoint, cmd, volumes, workingDir, labels, stopSignal } = built.config;
  const at = createdAtOf(built);
  return {
    Id: image.id,
    RepoTags: tagsOf(image),
    RepoDigests: digestsOf(image),
    ...(at !== undefined && { Comment: COMMENT, Created: toRFC3339(at) }),
    Config: {
      User: user,
      ExposedPorts: asSet(exposedPorts),
      Env: Object.entries(env).map(([name, text]) => `${name}=${text}`),
      Entrypoint: asList(entrypoint),
      Cmd: asList(cmd),
      Volumes: asSet(volumes),
      WorkingDir: workingDir,
      Labels: Object.keys(labels).length === 0 ? null : { ...labels },
      ...(stopSignal && { StopSignal: stopSignal }),
    },
    Architecture: 'amd64',
    Os: 'linux',
    Size: sizeOfImage(built),
    RootFS: { Type: 'layers', Layers: blobsOf(built).map(({ digest }) => digest) },
  };
}

const COMMENT = 'buildkit.dockerfile.v0';
const CREATED_BY_MAX = 45;

const rowOf = (fields: Record<string, string>): Struct => new Struct('*image.historyContext', { fields });
const TITLES = rowOf({
  Comment: 'COMMENT',
  CreatedAt: 'CREATED AT',
  CreatedBy: 'CREATED BY',
  CreatedSince: 'CREATED',
  ID: 'IMAGE',
  Size: 'SIZE',
});

/** The catalogue does not know how its images were made, so one line stands for all the layers of a base. */
export function* history(io: Io, { operands: [wanted = ''], has, value }: Options): Run {
  const image = findImage(yield* localImages(), wanted);
  if (image === undefined) return fail(io, noSuchImage(wanted));
  const built = asBuilt(image.content);
  const base = built.base && { createdBy: `FROM ${shortName(built.base)}`, sizeBytes: unpackedBaseBytes(built) };
  const steps: { createdBy: string; sizeBytes: number; createdAt?: number }[] = [
    ...(base ? [base] : []),
    ...built.layers,
  ];
  const rows = steps.reverse().map(({ createdBy, createdAt, sizeBytes }, at) => {
    const text = createdBy.replace(/[\t\n]/g, ' ');
    return rowOf({
      Comment: createdAt === undefined ? '' : COMMENT,
      CreatedAt: createdAt === undefined ? 'N/A' : toRFC3339(createdAt),
      CreatedBy: has('no-trunc') || text.length <= CREATED_BY_MAX ? text : `${text.slice(0, CREATED_BY_MAX - 1)}…`,
      CreatedSince: ageOf(createdAt, io.world.wallNow),
      ID: at > 0 ? '<missing>' : has('no-trunc') ? image.id : shortId(image.id),
      Size: humanSize(sizeBytes),
    });
  });
  const table = 'table {{.ID}}\t{{.CreatedSince}}\t{{.CreatedBy}}\t{{.Size}}\t{{.Comment}}';
  const format = value('format') ?? 'table';
  io.out(listed(format !== 'table' ? format : has('quiet') ? '{{.ID}}' : table, TITLES, rows));
  return 0;
}
