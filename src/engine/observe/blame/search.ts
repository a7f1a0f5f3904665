/** Finds the few edits without which a finding would not be there. */
import { groupBy } from '../../../model/lists.ts';
import { type FieldChange, leavesOf } from '../../../model/objects/differing-fields.ts';
import type { Finding } from '../../../model/protocol/diagnosis.ts';
import type { Edit, Step } from './actions.ts';
import { isOfTemplate } from './fields.ts';
import { type Replays, type Result, startsPods } from './replay.ts';
import { isCured, isVague, shows } from './results.ts';

export interface Guilt {
  /** Leaving out all of them removes the finding, and leaving out fewer does not. */
  readonly edits: readonly Edit[];
  /** False: they have done harm only by replacing pods. */
  readonly keepsRollouts: boolean;
}

export interface Inquiry {
  /** All findings of the cluster. */
  readonly known: readonly Finding[];
  readonly steps: readonly Step[];
  readonly replays: Replays;
  /** The keys of the Services and routes that users call. */
  readonly entrances: readonly string[];
  /** These are left out of every experiment. */
  readonly given?: readonly Edit[];
}

type Test<T> = (items: readonly T[]) => Generator<void, boolean>;

const MOST_LEAVES = 6;

/** Undefined if no recent action is to blame. */
export function* guiltFor(finding: Finding, inquiry: Inquiry): Generator<void, Guilt | undefined> {
  const { known, replays, given = [] } = inquiry;
  const suspects = suspectsOf(finding, inquiry);
  if (yield* isOlderThan(suspects, finding, replays)) return undefined;
  const of = (...kinds: readonly Edit['is'][]): Edit[] => suspects.filter(({ is }) => kinds.includes(is));
  const changes = of('field', 'deletion', 'command');
  const rounds = [
    { edits: changes, keepsRollouts: true },
    { edits: of('creation').length > 0 ? of('field', 'deletion', 'command', 'creation') : [], keepsRollouts: true },
    { edits: given.length > 0 ? [] : [...changes.filter(startsPods), ...of('trigger')], keepsRollouts: false },
  ];
  for (const { edits, keepsRollouts } of rounds) {
    const run = (without: readonly Edit[], from?: number): Generator<void, Result> =>
      replays.run({ without: [...given, ...without], keepsRollouts, from });
    const cures: Test<Edit> = function* (without) {
      const edited = without.map(({ of }) => of);
      const result = yield* run(without);
      if (!isCured(finding, result, known, edited)) return false;
      // The cure may be due to a command that has failed this time, and not to what was left out on purpose.
      const lost = replays.lostIn(result);
      return lost.length === 0 || shows(yield* run(lost), finding);
    };
    const actions = yield* fewest([...groupBy(edits, ({ step }) => step.act).values()], (some) => cures(some.flat()));
    if (actions === undefined) continue;
    // Only a finding that comes back when nothing is left out has been cured by leaving something out.
    const control = yield* run([], Math.min(...actions.flat().map(({ step }) => step.act)));
    const mayBeChance = isVague(finding) && finding.failure?.because !== 'dropped';
    if (!(mayBeChance ? control?.every((look) => shows([look], finding)) : shows(control, finding))) return undefined;
    if (!keepsRollouts) return { edits: actions.flat(), keepsRollouts };
    const all = (yield* fewest(actions.flat(), cures)) ?? actions.flat();
    const own = yield* ownAmong(all, function* (without) {
      const result = yield* run(without);
      return result !== undefined && !shows(result, finding);
    });
    const guilty = own.length === all.length ? yield* narrowed(own, cures) : own;
    return { edits: [...guilty, ...(yield* partnerOf(guilty, changes, cures))], keepsRollouts };
  }
  return undefined;
}

/** Whether the finding was there before each of the edits. */
function* isOlderThan(edits: readonly Edit[], finding: Finding, replays: Replays): Generator<void, boolean> {
  for (const act of new Set(edits.map(({ step }) => step.act)))
    if (!shows([yield* replays.before(act)], finding)) return false;
  return true;
}

/** Of two mistakes in one workload, both have to go before it is well, but only one has caused this finding. */
function* ownAmong(edits: readonly Edit[], removes: Test<Edit>): Generator<void, readonly Edit[]> {
  const enough: Edit[] = [];
  for (const edit of edits.length > 1 && edits.length <= MOST_LEAVES ? edits : [])
    if (yield* removes([edit])) enough.push(edit);
  // Each half of a change that is only right as a whole, such as a key and the reference to it, changes the finding.
  return enough.length === 1 ? enough : edits;
}

/** More replicas may do harm only together with another change, such as a smaller quota. Then both are named. */
function* partnerOf(
  guilty: readonly Edit[],
  changes: readonly Edit[],
  cures: Test<Edit>,
): Generator<void, readonly Edit[]> {
  const isScaling = (edit: Edit): boolean => startsPods(edit) && !isOfTemplate(edit.field as FieldChange);
  const partners = changes.filter((edit) => isScaling(edit) !== guilty.some(isScaling));
  return (yield* fewest(partners, cures)) ?? [];
}

/** The edits that may be to blame, the most likely first. The order saves experiments, and decides nothing by itself. */
function suspectsOf(finding: Finding, { steps, entrances }: Inquiry): Edit[] {
  const { subject, chain, symptoms, fact, details } = finding;
  const sufferers = new Set([...symptoms.map(({ of }) => of), ...chain.slice(1)]);
  if (/^(Service|Ingress|Pod|Deployment|StatefulSet|DaemonSet|Job|CronJob)\//.test(subject)) sufferers.add(subject);
  const edits = steps.flatMap((step) => step.edits);
  // Nothing would suffer if the app had never been created, which explains nothing.
  const setUp = new Set(
    edits
      .filter((one) => one.is === 'creation' && (sufferers.has(one.of) || entrances.includes(one.of)))
      .map(({ step }) => step.act),
  );
  const evidence = [fact, ...details].flatMap((one) => Object.values(one).map(String));
  // A finding may quote only a part of a value, such as the host of an address.
  const isQuoted = (value: unknown): boolean =>
    typeof value !== 'object' &&
    evidence.some((text) => text.includes(String(value)) || `${value}`.split(/[^\w-]+/).includes(text));
  // A command may have only restarted a container, and so brought the harm of a change to light.
  const suspicionOf = ({ is, of, field }: Edit): number =>
    is === 'command'
      ? -1
      : Number(of === subject) * 2 + Number(sufferers.has(of)) + Number(isQuoted(field?.to ?? field?.from ?? null)) * 2;
  return edits
    .filter(({ is, step }) => is !== 'creation' || !setUp.has(step.act))
    .toReversed()
    .sort((a, b) => suspicionOf(b) - suspicionOf(a));
}

/**
 * A smallest set of the items that passes the test, preferring the first ones. Undefined if not even all of them do.
 * It halves the items, as QuickXplain does (Junker, 2004), so it needs few tests where few items matter.
 */
function* fewest<T>(items: readonly T[], passes: Test<T>): Generator<void, readonly T[] | undefined> {
  if (items.length === 0) return undefined;
  if (yield* passes(items.slice(0, 1))) return items.slice(0, 1);
  if (!(yield* passes(items))) return undefined;
  function* within(given: readonly T[], isNew: boolean, rest: readonly T[]): Generator<void, readonly T[]> {
    if (isNew && (yield* passes(given))) return [];
    if (rest.length === 1) return rest;
    const half = Math.ceil(rest.length / 2);
    const late = yield* within([...given, ...rest.slice(0, half)], true, rest.slice(half));
    const early = yield* within([...given, ...late], late.length > 0, rest.slice(0, half));
    return [...early, ...late];
  }
  const found = yield* within([], false, items);
  // Fields that are only valid together can mislead the halving.
  return (yield* passes(found)) ? found : items;
}

/** Of an object that was added as a whole, such as a securityContext, one value may be enough. */
function* narrowed(edits: readonly Edit[], cures: Test<Edit>): Generator<void, readonly Edit[]> {
  const [edit] = edits;
  const leaves = edits.length === 1 && edit?.field?.from === undefined && edit?.field ? leavesOf(edit.field) : [];
  if (leaves.length < 2 || leaves.length > MOST_LEAVES) return edits;
  for (const field of leaves) {
    const part = [{ ...(edit as Edit), field }];
    if (yield* cures(part)) return part;
  }
  return edits;
}
