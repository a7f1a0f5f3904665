/** Chooses what an answer says: a headline, how the users fare, and what is still wrong. */
import type { AnswerFact, AnswerFacts, ClauseWords, Sayable, Weight } from '../../words/facts.ts';
import { wordCount } from '../../words/writing.ts';
import { ROLES, roleOf, type Topic, topicOf } from './traits.ts';

/** Each clause that is said, with the version of it that has room. They are in the order in which they are said. */
export type Chosen<Clause> = ReadonlyMap<Clause, Clause>;

export interface Parts<Clause> {
  readonly headline: Chosen<Clause>;
  readonly users: Chosen<Clause>;
  readonly wrong: Chosen<Clause>;
}

export const MOST_HEADLINE_WORDS = 14;
/** So many fit below the headline on a laptop. What is still wrong has room for one cause in any case. */
const MOST_NOTE_WORDS = 26;
const LEAST_WRONG_WORDS = 14;
const MOST_PARAGRAPH_WORDS = 40;
/** Minor things are said only in a paragraph that stays as short as this. */
const FEW_WORDS = 24;

/** `inEnglish` counts the words, so that every language says the same things. */
export function partsOf<Clause extends Sayable>(clauses: readonly Clause[], inEnglish: ClauseWords): Parts<Clause> {
  const ranked = inOrderOfRank(clauses);
  const headline = headlineOf(ranked, inEnglish);
  const rest = ranked.filter((clause) => !headline.has(clause));
  const users = rest.filter(({ fact }) => roleOf(fact) === 'users' && isNews(fact, clauses));
  // A cause says more than a second symptom, and is said before it.
  const isCause = ({ fact }: Clause): number => Number(fact.say === 'reason' && !fact.isAsBefore);
  const wrong = rest.filter(isStillWrong).sort((a, b) => isCause(b) - isCause(a));
  // That the pods keep running is not what is wrong.
  const outages = wrong.flatMap((one) => ('runsOn' in one.fact ? [[one, without(one, 'runsOn')] as const] : []));
  const felt = fitted(users, MOST_NOTE_WORDS, inEnglish);
  const room = Math.max(LEAST_WRONG_WORDS, MOST_NOTE_WORDS - lengthOf(felt.values(), inEnglish));
  return {
    headline: inOrderOf(
      clauses.toSorted((a, b) => Number(isRepair(b)) - Number(isRepair(a))),
      headline,
    ),
    users: felt,
    wrong: fitted(wrong, room, inEnglish, new Map(outages)),
  };
}

/** The headline's clauses and the weightiest others, in the order of time, for a reader who has only one text. */
export function paragraphFrom<Clause extends Sayable>(
  clauses: readonly Clause[],
  { headline, users }: Parts<Clause>,
  inEnglish: ClauseWords,
): Chosen<Clause> {
  const others = inOrderOfRank(clauses).filter(({ fact }) => roleOf(fact) !== 'users' && !isAsBefore(fact));
  const wanted = new Set([...headline.keys(), ...users.keys(), ...others].filter((one) => clauses.includes(one)));
  const major = [...wanted].filter((clause) => clause.weight !== 'minor' || headline.has(clause));
  const chosen = fitted(major, MOST_PARAGRAPH_WORDS, inEnglish, users);
  const minor = [...wanted].filter((clause) => !major.includes(clause));
  const more = fitted(minor, FEW_WORDS - lengthOf(chosen.values(), inEnglish), inEnglish);
  return inOrderOf(clauses, new Map([...chosen, ...more]));
}

/** The weightiest clause that fits, with a second one if that fits too. A repair is announced before them. */
function headlineOf<Clause extends Sayable>(ranked: readonly Clause[], inEnglish: ClauseWords): Chosen<Clause> {
  const asHeadline = (clauses: readonly Clause[], kept?: Chosen<Clause>): Chosen<Clause> =>
    fitted(clauses, MOST_HEADLINE_WORDS, inEnglish, kept);
  const candidates = ranked.filter((clause) => !isRepair(clause) && !isAsBefore(clause.fact));
  const repair = ranked.find(isRepair);
  const first = candidates.find(
    (clause) => asHeadline([clause]).size > 0 && !(repair && roleOf(clause.fact) === 'users'),
  );
  if (first === undefined) return asHeadline([repair ?? standInFor(candidates)]);
  // A replaced pod sounds like a recovery, which it is not if nobody is served afterwards.
  const outage = first.fact.say === 'pods-replaced' ? candidates.find(failsEverybody) : undefined;
  if (outage) return asHeadline([outage]);
  const alone = asHeadline([first]);
  const seconds = candidates.filter(
    ({ fact, isPassing }) => fact.say !== first.fact.say && !isPassing && roleOf(fact) !== 'users',
  );
  // Only a decisive clause is worth the details of the first.
  const pairs = [
    ...seconds.flatMap((second) => (second.weight === 'decisive' ? [() => asHeadline([first, second])] : [])),
    ...(repair ? [() => asHeadline([first, repair])] : []),
    ...seconds.flatMap((second) => (second.weight === 'reason' ? [() => asHeadline([first, second], alone)] : [])),
  ];
  const pair = pairs.map((make) => make()).find(({ size }) => size === 2) ?? alone;
  return repair ? asHeadline([...new Set([...pair.keys(), repair])]) : pair;
}

/** A finding that is too long for a headline is said as what is still wrong. What is over needs no words. */
function standInFor<Clause extends Sayable>(clauses: readonly Clause[]): Clause {
  const isOver = clauses.every(({ isPassing }) => isPassing);
  const fact: AnswerFact = isOver ? { say: 'repaired', isPartial: false } : { say: 'problem-arises' };
  return { ...(clauses[0] as Clause), fact, isPassing: undefined };
}

/**
 * As many of the clauses as fit in their shortest versions, and then as many of their details as fit. Those that are
 * `kept` are said in the given version.
 */
function fitted<Clause extends Sayable>(
  clauses: readonly Clause[],
  mostWords: number,
  inEnglish: ClauseWords,
  kept: Chosen<Clause> = new Map(),
): Chosen<Clause> {
  const chosen = new Map<Clause, Clause>();
  const offer = (clause: Clause, version: Clause): void => {
    const others = [...chosen].flatMap(([other, said]) => (other === clause ? [] : said));
    const isSaid = others.some((other) => inEnglish(other) === inEnglish(version));
    if (!isSaid && lengthOf([...others, version], inEnglish) <= mostWords) chosen.set(clause, version);
  };
  for (const clause of clauses) offer(clause, kept.get(clause) ?? (versionsOf(clause)[0] as Clause));
  for (const clause of chosen.keys())
    if (!kept.has(clause)) for (const version of versionsOf(clause)) offer(clause, version);
  return chosen;
}

const lengthOf = (clauses: Iterable<Sayable>, inEnglish: ClauseWords): number =>
  wordCount([...clauses].map(inEnglish).join(' '));

const inOrderOf = <Clause>(order: readonly Clause[], chosen: Chosen<Clause>): Chosen<Clause> =>
  new Map([...chosen].sort(([a], [b]) => order.indexOf(a) - order.indexOf(b)));

const WEIGHTS: readonly Weight[] = ['refusal', 'decisive', 'reason', 'notable', 'context', 'minor'];

/** Of two that rank alike, the later one is the outcome. */
const inOrderOfRank = <Clause extends Sayable>(clauses: readonly Clause[]): Clause[] =>
  clauses.toReversed().sort((a, b) => rankOf(a, clauses) - rankOf(b, clauses));

function rankOf({ fact, weight, isPassing }: Sayable, all: readonly Sayable[]): number {
  const role = roleOf(fact);
  // It says why a command has failed, which the command's own error does not.
  if (fact.say === 'api-down' && !isPassing && all.some((one) => one.fact.say === 'step-refused')) return -1;
  // A cause comes after what it has caused, and what is over comes after what has come of it.
  const least = role === 'users' ? 'context' : isPassing ? 'notable' : role === 'reason' ? 'reason' : 'refusal';
  const level = Math.max(WEIGHTS.indexOf(weight), WEIGHTS.indexOf(least));
  const isSideCause = role === 'reason' && weight !== 'decisive';
  return level + ROLES.indexOf(isSideCause ? 'outage' : role) / ROLES.length;
}

const isRepair = ({ fact }: Sayable): boolean => fact.say === 'repaired';

const failsEverybody = ({ fact, isPassing }: Sayable): boolean =>
  fact.say === 'requests-keep-failing' && fact.isAll && !fact.isAsBefore && !isPassing;

const isAsBefore = (fact: AnswerFact): boolean => fact.say === 'reason' && fact.isAsBefore === true;

function isStillWrong({ fact, weight, isPassing }: Sayable): boolean {
  const role = roleOf(fact);
  return !isPassing && weight !== 'context' && (role === 'trouble' || role === 'outage' || role === 'reason');
}

const AT_STAKE: ReadonlySet<Topic> = new Set(['control-plane', 'nodes', 'pods', 'rollouts', 'traffic']);

/** That no request has failed is worth saying only where one might have. */
const isNews = ({ say }: AnswerFact, all: readonly Sayable[]): boolean =>
  say !== 'no-request-fails' ||
  all.some(
    ({ fact, weight }) =>
      AT_STAKE.has(topicOf(fact)) && roleOf(fact) !== 'users' && fact.say !== 'pods-added' && weight !== 'minor',
  );

/** The fields that a clause can do without, the least important first. `brief` stands for its shortest wording. */
const DETAILS: { readonly [Say in keyof AnswerFacts]?: readonly (keyof AnswerFacts[Say] | 'brief')[] } = {
  'step-refused': ['brief'],
  'component-restarted': ['afterMs'],
  'node-ready': ['afterMs'],
  'no-pod-moves': ['brief'],
  'eviction-averted': ['brief'],
  'absence-unnoticed': ['brief'],
  'pods-replaced': ['node', 'readyMs', 'brief'],
  'pods-added': ['node', 'brief', 'keepsClaim'],
  'pods-removed': ['brief'],
  'pods-lost': ['brief'],
  'pods-placed': ['node'],
  'pods-failing': ['brief'],
  'pods-terminating': ['brief'],
  'containers-restarted': ['afterMs'],
  'files-updated': ['afterMs'],
  'containers-run-on': ['leavesService'],
  'containers-down': ['seemsReady'],
  'rollout-done': ['brief'],
  'object-stays-gone': ['runsOn'],
  'dependents-deleted': ['brief'],
  'permission-changed': ['hasMore', 'brief'],
  'requests-failed': ['cause'],
  'requests-keep-failing': ['cause'],
  reason: ['evidence', 'brief'],
};

/** From the shortest to the clause itself. The names of its apps are the last thing to go. */
function versionsOf<Clause extends Sayable>(clause: Clause): Clause[] {
  const details = [...(DETAILS[clause.fact.say] ?? []), ...(clause.isOverdue ? ['overdue'] : []), 'apps'];
  const versions = [clause];
  for (const detail of details) versions.unshift(without(versions[0] as Clause, detail));
  return versions;
}

function without<Clause extends Sayable>(clause: Clause, detail: string): Clause {
  if (detail === 'brief') return { ...clause, isBrief: true };
  if (detail === 'overdue') return { ...clause, isOverdue: undefined };
  return detail in clause.fact
    ? { ...clause, fact: { ...clause.fact, [detail]: detail === 'apps' ? [] : undefined } }
    : clause;
}
