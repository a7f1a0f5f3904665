/** The sentences of an import, for the dialog and for the commands. */
import english from '../../languages/en/import.json';
import {
  type ImportPlan,
  isOfDump,
  type Need,
  type Omission,
  type Shortage,
  type Trouble,
} from '../../model/import/protocol.ts';
import { splitKey } from '../../model/objects/keys.ts';
import { catalogue } from '../../words/catalogue.ts';
import { allOf } from '../../words/lists.ts';
import { MOST_COPIED } from '../shared/dump-files.ts';

export const TEXT = catalogue('import', english);

/** A sentence names this many things, and counts the rest. */
const MOST_NAMED = 5;

export const someOf = (names: readonly string[]): string =>
  allOf(
    names.length > MOST_NAMED ? [...names.slice(0, MOST_NAMED - 1), TEXT.more(names.length - MOST_NAMED + 1)] : names,
  );

export const assumptionOf = ({ kind, names, creators = [] }: Need): string =>
  [TEXT.assumed[kind](someOf(names)), ...creatorsOf(creators)].join(' ');

/** The resources of one operator share a sentence. */
function creatorsOf(creators: NonNullable<Need['creators']>): string[] {
  const groups = new Map<string, typeof creators>();
  for (const one of creators) {
    const id = /Job$|^chart$/.test(one.kind) ? `${one.kind}/${one.name}` : one.kind;
    groups.set(id, [...(groups.get(id) ?? []), one]);
  }
  return [...groups.values()]
    .slice(0, MOST_NAMED)
    .flatMap((group) =>
      group
        .slice(0, 1)
        .map(({ kind, name }) => TEXT.creator({ kind, name, names: someOf(group.map(({ creates }) => creates)) })),
    );
}

/** For a plan without steps. */
export function whyNothing(plan: ImportPlan): string {
  if (plan.sources.length === 0) return TEXT.nothing;
  if (plan.chosen.sources.length === 0) return TEXT.noneChosen;
  return isOfDump(plan) ? TEXT.noCopy : TEXT.nothingBuilt;
}

export function reasonOf({ why, detail, names = [] }: Omission): string {
  if (why === 'too-many') return TEXT.tooMany({ what: detail ?? '', ...MOST_COPIED });
  if (why === 'too-many-pods') return TEXT.tooManyPods(detail ?? '', MOST_COPIED.pods);
  if (why === 'invalid') return TEXT.omissions.invalid(detail?.replace(/\.?$/, '.'));
  if (why === 'needs-charts') return TEXT.needsCharts({ names: allOf(names), detail: detail ?? '' });
  return why === 'missing' && names[0] ? TEXT.fromExample(detail ?? '', names[0]) : TEXT.omissions[why](detail);
}

/** The files that one kustomization lacks, and that have no example, are named together. */
export function condensed(omissions: readonly Omission[]): Omission[] {
  const empty = omissions.filter(({ why, names }) => why === 'missing' && names === undefined);
  return omissions.flatMap((one) => {
    if (!empty.includes(one)) return one;
    const alike = empty.filter(({ path }) => path === one.path);
    return alike[0] === one ? { ...one, detail: someOf(alike.map(({ detail = '' }) => detail)) } : [];
  });
}

export function restOf(sources: NonNullable<ImportPlan['rest']>): string {
  const named = sources.map(
    ({ path, workloads }) =>
      `${path === '.' ? TEXT.top : path}${workloads.length > 0 ? ` (${someOf(workloads)})` : ''}`,
  );
  return TEXT.rest(someOf(named));
}

export const shortageOf = ({ workers, requested, free, apart }: Shortage): string =>
  apart
    ? TEXT.tooFew({ name: apart.name, needed: apart.workers, workers })
    : TEXT.shortage({ ...requested, workers, freeCpu: free.cpu, freeMemory: free.memory });

export const nameOf = ({ key }: Trouble): string => `${splitKey(key).kind} ${splitKey(key).name}`;

export const assumedOf = ({ why, containers = [] }: Trouble): string =>
  TEXT.assumedHealthy({ count: containers.length, containers: allOf(containers), why });

export const unreadyOf = ({ why, containers }: Trouble): string => (containers ? TEXT.maybeModel(why) : why);

export const expectedOf = (servers: ImportPlan['expected']): string =>
  [
    ...servers
      .slice(0, MOST_NAMED)
      .flatMap(({ name, variable, enabledBy }) => [
        variable ? TEXT.expected.unset(name, variable) : TEXT.expected.missing(name),
        ...(enabledBy ? [TEXT.expected.enable(enabledBy)] : []),
      ]),
    TEXT.expected.caveat,
  ].join(' ');
