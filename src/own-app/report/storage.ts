/** What a report says about data. It is read from the mounts, because the model does not run the code that writes. */

import type { Storage } from '../../model/apps/storage.ts';
import { isFragile } from '../../model/apps/workload-data.ts';
import type { SharedVolume, Survey } from '../../model/drill/survey.ts';
import { groupsOf } from './groups.ts';
import type { Namer } from './names.ts';
import { type Answer, answerFrom, code, keysOf, listOf, TEXT, when } from './words.ts';

const WORDS = TEXT.verdict.data;

export const hasLocalVolumes = ({ storage }: Survey): boolean => storage.some(({ place }) => place === 'localVolume');

/** Each without a full stop. */
export const fragileIn = ({ storage }: Survey, say: Namer): string[] =>
  groupsOf(
    storage.filter((one): boolean => isFragile(one)),
    ({ place, path, mountPath }) => `${place} ${path} ${mountPath}`,
  ).map((same) => {
    const [{ place, path, mountPath }] = same;
    const about = { ...say.about(keysOf(same)), paths: code(path ?? '') };
    if (mountPath) return WORDS.misplaced({ ...about, mountPath: code(mountPath) });
    return WORDS.fragile({ ...about, place: path ? place : 'nowhere' });
  });

export const sharingOf = ({ kind, name, workloads }: SharedVolume, say: Namer): string =>
  WORDS.shared[kind]({ names: say.names(workloads), volumes: code(name), count: 1 });

export function dataOf(survey: Survey, say: Namer): Answer {
  const { storage, standings, workloads, absent } = survey;
  const at = (...places: Storage['place'][]): string[] =>
    keysOf(storage.filter(({ place }) => places.includes(place))).filter((key) => !standings[key]?.isStandIn);
  const told = (keys: readonly string[], message: typeof WORDS.keptBy): string[] =>
    when(keys.length, () => message(say.about(keys)));
  const open = [...at('unclear'), ...workloads.filter((key) => !standings[key]?.role || standings[key].isStandIn)];
  const answer = answerFrom(
    {
      bad: fragileIn(survey, say),
      warn: [
        ...survey.shared.map((one) => sharingOf(one, say)),
        ...told(at('localVolume', 'node'), WORDS.keptLocally),
        ...told(at('cache'), WORDS.caches),
      ],
      unknown: told(open, WORDS.unclear),
      good: told(at('volume'), WORDS.keptBy),
    },
    WORDS.noneFound,
  );
  const elsewhere = [...new Set(absent.map(({ name }) => code(name)))];
  return {
    ...answer,
    rest: [...answer.rest, ...when(elsewhere.length, () => WORDS.missing(listOf(elsewhere))), WORDS.unchecked],
  };
}
