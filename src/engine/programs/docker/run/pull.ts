import { asBuilt } from '../../../components/runtime/built/image.ts';
import { parseImageReference } from '../../../components/runtime/image-reference.ts';
import { pullError } from '../../../components/runtime/images.ts';
import { Failure } from '../../../os/shell/failure.ts';
import type { Io } from '../../../os/shell/world.ts';
import type { Run } from '../../laptop/program.ts';
import { DaemonError } from '../containers.ts';
import { keepImage, type LocalImage } from '../local-images.ts';

/** Brings an image of the catalogue to the laptop. */
export function* pullForRun(io: Io, wanted: string, isQuiet: boolean): Run<LocalImage> {
  const parsed = parseImageReference(wanted);
  if (!parsed.ok) throw new Failure(parsed.error);
  const refused = pullError(parsed.reference);
  if (refused) throw new DaemonError(refused.message);
  const image = { id: asBuilt(parsed.name).id, names: [parsed.name], content: parsed.name };
  yield* keepImage(image);
  if (!isQuiet) io.err(`Status: Downloaded newer image for ${parsed.name.replace(/^docker\.io\/(library\/)?/, '')}`);
  return image;
}
