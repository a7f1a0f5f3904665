/** What a report says about the app's data. */
import type { DrillReport } from '../../model/drill.ts';
import type { SharedVolume, Storage, Survey } from '../../model/drill-survey.ts';
import { isFragile } from '../../model/workload-data.ts';
import { groupsOf } from './groups.ts';
import { kindsIn, type Sentences } from './sentences.ts';
import { type Answer, code, keysOf, listOf, TEXT, when } from './words.ts';

const MOST_NAMES = 3;

export const hasLocalVolumes = ({ storage }: Survey): boolean => storage.some(({ place }) => place === 'localVolume');

/** The manifests do not say whether a Redis without a lasting volume holds anything of value. */
export const mayBeCache = ({ standings, storage }: Survey, key: string): boolean =>
  standings[key]?.isInMemory === true &&
  storage.some(({ workload, place }) => workload === key && /emptyDir|container/.test(place));

/** The emptyDirs that are named like data, and the settings for local storage that have no volume. */
export const doubtfulFilesIn = ({ storage, standings }: Survey): Storage[] =>
  storage.filter(
    ({ workload, place, path, setting }) =>
      (setting || (place === 'scratch' && path)) && !standings[workload]?.isSideTool,
  );

/** The parts of the app whose settings suggest that their data is in memory. */
export const memoryStoresIn = ({ storage, standings }: Survey): Storage[] =>
  storage.filter(({ workload, place }) => place === 'memory' && !standings[workload]?.isSideTool);

/** Its emptyDir is not named like users' files, and it calls a database, which probably has what matters. */
export const leansOnDatabase = ({ storage, standings }: Survey, key: string): boolean =>
  storage.some(
    ({ workload, place, path = '' }) =>
      workload === key && place === 'scratch' && !/upload|media|attachment|files|content|storage/i.test(path),
  ) &&
  Object.values(standings).some(
    ({ isDatabase, isInMemory, callers }) => isDatabase && !isInMemory && callers.includes(key),
  );

/** One sentence for each set of workloads, without a full stop. */
export const sharingOf = (shared: readonly SharedVolume[], say: Sentences): string[] =>
  groupsOf(shared, ({ kind, workloads }) => `${kind} ${workloads}`).map((group) =>
    TEXT.verdict.data.shared[group[0].kind]({
      names: say.names(group[0].workloads, MOST_NAMES),
      volumes: listOf(
        group.map(({ name }) => code(name)),
        2,
      ),
      count: group.length,
    }),
  );

/** One sentence for each kind of place that does not outlive a pod, without a full stop. */
export const placesOf = (all: readonly Storage[], say: Sentences): string[] =>
  groupsOf(all, ({ place, memoryFlag }) => `${place} ${memoryFlag}`).map((group) => {
    const [{ place, memoryFlag }, keys] = [group[0], keysOf(group)];
    const paths = listOf([...new Set(group.flatMap(({ path, setting }) => path ?? setting ?? []))].map(code), 1);
    const about = { names: say.names(keys, MOST_NAMES), count: keys.length, paths, place };
    if (memoryFlag)
      return TEXT.verdict.data[place === 'memory' ? 'likelyInMemory' : 'inMemory']({
        ...about,
        flag: code(memoryFlag),
      });
    if (place === 'configured') return TEXT.verdict.data.configured({ ...about, settings: paths });
    return say.assumed(TEXT.verdict.data[place === 'scratch' ? 'files' : 'fragile'](about), keys);
  });

/** Why workloads whose images are not known are taken to keep data. */
export const signsOf = ({ standings }: Survey, keys: readonly string[], say: Sentences): string[] =>
  keys.flatMap((key) => {
    const { dataSigns, isDatabase = false } = standings[key] ?? {};
    return dataSigns
      ? TEXT.findings.dataSigns({ name: say.name(key), signs: listOf(dataSigns.map(code)), isDatabase })
      : [];
  });

export function dataOf({ survey, rows }: DrillReport, say: Sentences): Answer {
  const words = TEXT.verdict.data;
  const about = (all: readonly Storage[]) => ({ names: say.names(keysOf(all), MOST_NAMES), count: all.length });
  // A stand-in lacks a volume only if the values turn persistence off. That it has one is a guess.
  const fragile = survey.storage.filter(isFragile);
  const guessed = survey.storage.filter((one) => survey.standings[one.workload]?.isStandIn && !fragile.includes(one));
  const files = doubtfulFilesIn(survey);
  const volatile = fragile.filter(({ workload }) => mayBeCache(survey, workload));
  const precious = fragile.filter((one) => !volatile.includes(one));
  const risks = [
    ...placesOf([...precious, ...memoryStoresIn(survey), ...files, ...volatile], say),
    ...sharingOf(survey.shared, say),
  ];
  const at = (places: RegExp): Storage[] =>
    survey.storage.filter((one) => places.test(one.place) && !guessed.includes(one) && !files.includes(one));
  const losing = rows.filter(({ dataLost }) => dataLost.length > 0);
  const [kept, local, scratch, caches] = [at(/^volume|localVolume/), at(/localVolume/), at(/scratch/), at(/cache/)];
  const unclear = survey.workloads.filter((key) => {
    const { isOpaque, dataSigns, isSideTool, isStandIn } = survey.standings[key] ?? {};
    return (isOpaque || dataSigns) && !isSideTool && !isStandIn && !keysOf(survey.storage).includes(key);
  });
  const unseen = [
    ...when(unclear.length, () => words.unclear({ names: say.names(unclear, MOST_NAMES), count: unclear.length })),
    ...when(guessed.length > 0 && risks.length + kept.length > 0, () => `${words.guessed(about(guessed))}.`),
    ...say.absent,
    ...when(scratch.length, () => words.scratch(about(scratch))),
  ];
  const [perNode, backed] = [at(/^node$/), kept.filter(({ objectStore }) => objectStore)];
  const isOnlyOnNode = perNode.some(({ workload }) => survey.standings[workload]?.isDatabase);
  const isAllLocal = local.length > 0 && local.length === kept.length;
  const isSure = unseen.length + survey.operated.length === 0 && kept.length > 0;
  const lead = (): string => {
    if (kept.length > 0) return (isAllLocal ? words.keptLocally : words.keptBy)(about(kept));
    if (perNode.length > 0) return words.noClaims;
    return guessed.length > 0 ? words.guessed(about(guessed)) : words.noneFound;
  };
  const isClear = risks.length === 0;
  const limits = [
    ...unseen,
    ...when(survey.operated.length, () => words.operated(listOf(survey.operated, 2))),
    words.unchecked,
  ];
  const ofNodes = [
    ...when(local.length > 0 && !(isClear && isAllLocal), () => words.local(local.length)),
    ...when(backed.length, () =>
      words.backed({
        ...about(backed),
        settings: listOf([...new Set(backed.map((one) => code(`${one.objectStore}`)))], 1),
      }),
    ),
    ...when(perNode.length, () =>
      words.perNode({ ...about(perNode), paths: listOf([...new Set(perNode.map(({ path }) => code(`${path}`)))], 2) }),
    ),
  ];
  return {
    tone:
      precious.length > 0
        ? 'bad'
        : risks.length + local.length > 0 || isOnlyOnNode
          ? 'warn'
          : isSure
            ? 'good'
            : 'unknown',
    gist:
      precious.length > 0
        ? say.assumed(TEXT.gist.fragile, keysOf(precious))
        : isClear
          ? when(local.length > 0 || isOnlyOnNode, () => TEXT.gist.local)[0]
          : TEXT.gist.doubtful,
    lead: risks[0] ?? lead(),
    essential: isClear ? ofNodes.length + limits.length : risks.length - 1,
    rest: [
      ...risks.slice(1).map((risk) => `${risk}.`),
      ...when(volatile.length, () => words.unlessCache(about(volatile).names)),
      ...when(precious.length > 0 && losing.length, () => words.lostIn(kindsIn(losing))),
      ...when(precious.length > 0 && losing.length === 0 && rows.length === survey.failures.length, () => words.notYet),
      ...when(risks.length > 0 && kept.length, () => words.kept(about(kept))),
      ...ofNodes,
      ...limits,
      ...when(caches.length, () => words.caches(about(caches))),
    ],
  };
}
