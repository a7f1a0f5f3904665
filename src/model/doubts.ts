/** Which of the calls that the settings name may never be made, because many workloads share those settings. */
import type { Container, EnvVar } from './api/generated/types.ts';
import type { KubernetesObject } from './api/object.ts';
import { KEEPS_DATA, PROXY, roleOf } from './app-roles.ts';
import { callId } from './calls.ts';
import { mayServeWeb, ownerOf } from './guessed-calls.ts';
import { keyIn, splitKey } from './keys.ts';
import type { Known } from './known-calls.ts';
import { imageNameOf } from './name-patterns.ts';
import { podTemplateOf } from './references.ts';

export interface Doubts {
  /** Each as its `callId`. */
  readonly doubtful: ReadonlySet<string>;
  /** These are drawn in any case. A front end that gets the addresses of all the other programs need not call each. */
  readonly likely: ReadonlySet<string>;
  /** The names of their ConfigMaps, if the calls are so many that they would bury the others in a picture. */
  readonly lists: readonly string[];
}

/** In a found call, it follows the path of a Compose file that only starts the callee first. */
export const BY_ORDER = '#depends_on';

const MOST_DOUBTFUL = 8;
/** A ConfigMap that names so many of its own readers is a directory of the app, also for those that it does not name. */
const LEAST_IN_DIRECTORY = 2;

/** A ConfigMap that lists the addresses of the very workloads that use it says whom they could call, not whom they do. Nor does the order in which Compose starts them, or a manifest that a script builds. */
export function doubtsOf({ workloads, behind, calls }: Known): Doubts {
  const picked = pickedOneByOne({ workloads, behind, calls });
  const shared = calls.filter((call) => call.source.configMap && !call.isInOwnSection && !picked.has(call));
  const roles = new Map(shared.length > 0 ? workloads.map((one) => [keyIn(one), roleOf(one)]) : []);
  const calleesOf = (service: string): string[] => behind.get(service)?.map(keyIn) ?? [];
  const listed = new Set(
    shared.flatMap(({ service, source }) => calleesOf(service).map((to) => source.configMap + to)),
  );
  const readers = new Set(shared.map(({ from, source }) => source.configMap + from));
  const isAnothers = ({ from, service, source }: Known['calls'][number]): boolean => {
    const [store] = behind.get(service) ?? [];
    const owner = store && roles.get(keyIn(store)) === 'store' && ownerOf(store, workloads);
    return Boolean(owner && keyIn(owner) !== from && readers.has(source.configMap + keyIn(owner)));
  };
  const ofOthers = shared.filter(isAnothers);
  // One store that is named after a workload may well be shared.
  const areOwned = new Set(ofOthers.map(({ service }) => service)).size > 2;
  const isOfApp = (key: string): boolean => (roles.get(key) ?? 'front') === 'front';
  const isDirectory = (name?: string): boolean =>
    [...roles.keys()].filter((key) => isOfApp(key) && listed.has(name + key) && readers.has(name + key)).length >=
    LEAST_IN_DIRECTORY;
  const directories = [...new Set(shared.map(({ source }) => source.configMap))].filter(isDirectory);
  const toApps = shared.filter(
    ({ service }) =>
      calleesOf(service).every(isOfApp) && !(KEEPS_DATA.test(splitKey(service).name) && !behind.has(service)),
  );
  const fronts = workloads.filter((one) => roles.get(keyIn(one)) === 'front' && mayServeWeb(one)).map(keyIn);
  const doubtful = [
    ...(areOwned ? ofOthers : []),
    ...toApps.filter(
      ({ from, source: { configMap } }) =>
        (listed.has(configMap + from) || directories.includes(configMap)) && !fronts.includes(from),
    ),
  ];
  const lists =
    doubtful.length > MOST_DOUBTFUL ? [...new Set(doubtful.flatMap(({ source }) => source.configMap ?? []))] : [];
  // A front end leads to the other readers of a list. What else the list names may be for any of them.
  const isBeyondFront = (call: Known['calls'][number]): boolean => {
    const { from, service, source } = call;
    if (!lists.includes(source.configMap ?? '') || !fronts.includes(from)) return false;
    if (toApps.includes(call)) return !calleesOf(service).some((to) => readers.has(source.configMap + to));
    return workloads.some((one) => keyIn(one) === from && PROXY.test(imageNameOf(containersIn(one)[0]?.image)));
  };
  const idsOf = (some: Known['calls']): Set<string> => new Set(some.map(({ from, service }) => callId(from, service)));
  const hinted = calls.filter(
    ({ source, isPassedOn }) => isPassedOn || (source.in === 'repository' && source.text.includes(BY_ORDER)),
  );
  return {
    doubtful: idsOf([
      ...doubtful,
      ...hinted,
      ...shared.filter(isBeyondFront),
      ...bySharedFiles({ workloads, behind, calls }),
      ...ofAnotherProgram({ workloads, behind, calls }),
    ]),
    likely: idsOf([
      ...toApps.filter(({ source }) => lists.includes(source.configMap ?? '')),
      ...bySharedVariables({ workloads, behind, calls }),
    ]),
    lists,
  };
}

/** Where each workload takes its own selection of a ConfigMap's keys, it takes those that it needs. */
function pickedOneByOne({ workloads, calls }: Known): Set<Known['calls'][number]> {
  const names = new Set(calls.flatMap(({ source }) => source.configMap ?? []));
  const all = [...names].flatMap((name) => {
    const own = calls.filter(({ source }) => source.configMap === name);
    const readers = new Set(own.map(({ from }) => from));
    const picks = new Map(
      workloads.flatMap((one) => (readers.has(keyIn(one)) ? [[keyIn(one), picksOf(one, name)]] : [])),
    );
    if (new Set([...picks.values()].map(String)).size * 2 <= picks.size) return [];
    return own.filter(({ from, source }) => picks.get(from)?.some((one) => source.text.startsWith(`${one}=`)));
  });
  return new Set(all);
}

const containersIn = (one: KubernetesObject): readonly Container[] => podTemplateOf(one)?.spec?.containers ?? [];

const picksOf = (workload: KubernetesObject, configMap: string): string[] =>
  containersIn(workload)
    .flatMap(({ env = [] }) => env)
    .flatMap(({ name, valueFrom }) => (valueFrom?.configMapKeyRef?.name === configMap ? name : []));

const LEAST_SHARING = 3;

/** A file that several programs read has the settings of them all, so it does not say which of them calls another. */
function bySharedFiles({ workloads, behind, calls }: Known): Known['calls'] {
  const inFiles = calls.filter(({ source, isInOwnSection }) => source.in === 'file' && !isInOwnSection);
  const placeOf = ({ service, source }: Known['calls'][number]): string =>
    [source.configMap, source.secret, source.text, service].join();
  const readers = new Map<string, number>();
  for (const call of inFiles) readers.set(placeOf(call), (readers.get(placeOf(call)) ?? 0) + 1);
  return inFiles.filter(
    (call) =>
      (readers.get(placeOf(call)) ?? 0) >= LEAST_SHARING &&
      behind.get(call.service)?.some((one) => (roleOf(one) ?? 'front') === 'front') &&
      !workloads.some((one) => keyIn(one) === call.from && roleOf(one) === 'front'),
  );
}

/** Where most workloads with a block of addresses run one image, the block is that program's, and another image may ignore it. */
function ofAnotherProgram({ workloads, calls }: Known): Known['calls'] {
  const images = new Map(workloads.map((one) => [keyIn(one), imageNameOf(containersIn(one)[0]?.image)]));
  const given = calls.filter(({ source }) => source.in === 'env' || source.in === 'file');
  const readers = new Map<string, (string | undefined)[]>();
  for (const { from, source } of given)
    readers.set(source.text, [...(readers.get(source.text) ?? []), images.get(from)]);
  // What more than half of a sorted list have is in its middle.
  const programs = new Map(
    [...readers].flatMap(([text, all]) => {
      const image = all.sort()[Math.floor(all.length / 2)];
      const count = all.filter((one) => one === image).length;
      return count >= LEAST_SHARING && count > (2 * all.length) / 3 ? [[text, image]] : [];
    }),
  );
  const foreign = given.filter(
    ({ from, source }) => programs.has(source.text) && programs.get(source.text) !== images.get(from),
  );
  return foreign.filter((call) => foreign.some((other) => other !== call && other.from === call.from));
}

/** A variable that even the callee has is one that a chart gives to all. Any other mention of the address confirms the call. */
function bySharedVariables({ workloads, behind, calls }: Known): Known['calls'] {
  const isIn = (workload: KubernetesObject, { name, value }: EnvVar): boolean =>
    containersIn(workload).some(({ env }) => env?.some((one) => one.name === name && one.value === value));
  const byKey = new Map(workloads.map((one) => [keyIn(one), one]));
  return calls.filter(({ from, service, host, source }) => {
    const [caller, [callee] = []] = [byKey.get(from), behind.get(service)];
    if (source.in !== 'env' || !caller || !callee) return false;
    const own = containersIn(caller);
    const naming = own.flatMap(({ env = [] }) => env.filter(({ value }) => value?.includes(host)));
    const hasSecret = (workload: KubernetesObject): boolean =>
      containersIn(workload).some(({ envFrom }) =>
        envFrom?.some(({ secretRef }) => secretRef && secretRef.name === source.secret),
      );
    const isShared = naming.length > 0 ? naming.every((one) => isIn(callee, one)) : [caller, callee].every(hasSecret);
    if (!isShared) return false;
    const lines = own.flatMap(({ command = [], args = [] }) => [...command, ...args]).join(' ');
    return (
      (roleOf(callee) ?? 'front') === 'front' &&
      roleOf(caller) !== 'front' &&
      ![splitKey(service).name, ...naming.map(({ name }) => name)].some((word) => lines.includes(word))
    );
  });
}
