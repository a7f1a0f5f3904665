/** A drill deploys into an empty cluster, so no run shows that a change leaves the data of a real one behind. */

import type { MountedVolume } from '../../../model/apps/storage.ts';
import { isDurable } from '../../../model/apps/workload-data.ts';
import type { Survey } from '../../../model/drill/survey.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import type { Namer } from '../names.ts';
import { code } from '../words.ts';
import { type SavedReport, without, workloadsOf } from './saved-report.ts';

const isSame = (a: MountedVolume, b: MountedVolume): boolean => a.name === b.name && a.subPath === b.subPath;

export function volumesLeftSince(before: SavedReport, survey: Survey, say: Namer): string[] {
  const { volumes: earlier = [], roles } = before;
  const added = without(survey.workloads, workloadsOf(before));
  const kept = earlier.filter((old) => !roles.some((one) => one.workload === old.workload && one.role === 'stateless'));
  const sentences = kept.flatMap((old) => {
    const remains = survey.workloads.includes(old.workload);
    // A workload that is gone may be any of the new ones, under another name.
    const heirs = remains ? [old.workload] : added;
    const mounted = survey.volumes.filter(({ workload }) => heirs.includes(workload));
    const same = mounted.filter((one) => isSame(one, old));
    if (same.length > 0) return movedDirectoryOf(old, same, say);
    const replacement = mounted.find(({ mountPath }) => mountPath === old.mountPath);
    if (replacement) return replacementOf(old, replacement, say);
    const hasMoved = survey.volumes.some((one) => isSame(one, old));
    // The loss of a workload's last volume has a sentence of its own.
    const hasOthers = isDurable(survey.storage.find(({ workload }) => workload === old.workload));
    return hasOthers && !hasMoved ? `${say.name(old.workload)} no longer mounts ${nameOf(old)}. ${ADVICE}` : [];
  });
  return [...new Set(sentences)];
}

const ADVICE = 'It starts without the data that is there. If you move the data or do not need it, make a new baseline.';

/** A server that is given another directory of the same volume, as by `PGDATA`, begins a new database there. */
function movedDirectoryOf(old: MountedVolume, same: readonly MountedVolume[], say: Namer): string[] {
  const now = same.find(({ directory }) => directory !== undefined);
  if (old.directory === undefined || now?.directory === undefined) return [];
  if (same.some(({ directory }) => directory === old.directory)) return [];
  const place = `${code(now.directory)} of ${nameOf(now)}`;
  return [
    `${say.name(now.workload)} now looks for its data in ${place}, and had it in ${code(old.directory)}. ${ADVICE}`,
  ];
}

function replacementOf(old: MountedVolume, now: MountedVolume, say: Namer): string {
  const hasMoved = splitKey(old.workload).namespace !== splitKey(now.workload).namespace;
  const owner = old.workload === now.workload ? 'it' : say.name(old.workload);
  return `${say.name(now.workload)} now mounts ${nameOf(now, hasMoved)} at ${code(now.mountPath)}, where ${owner} had ${nameOf(old, hasMoved)}. ${ADVICE}`;
}

function nameOf({ kind, name, subPath }: MountedVolume, saysNamespace = false): string {
  const part = subPath ? `the subPath ${code(subPath)} of ` : '';
  if (kind !== 'claim') return `${part}the ${kind} volume ${code(name)}`;
  const claim = splitKey(name);
  return `${part}the claim ${code(saysNamespace ? `${claim.namespace}/${claim.name}` : claim.name)}`;
}
