/** A finding in the page's language. */
import { splitKey } from '../../model/objects/keys.ts';
import {
  type Finding,
  isOfUsers,
  type Outlook,
  timeOfOutlook,
  verdictOfOutlook,
} from '../../model/protocol/diagnosis.ts';
import { PAGE_TRANSLATION } from '../../words/catalogue.ts';
import { findingWordsIn } from '../../words/findings.ts';
import { say } from '../../words/index.ts';
import { allOf } from '../../words/lists.ts';
import { sentence, TEXT } from './text.ts';

const WORDS = findingWordsIn(PAGE_TRANSLATION, say);

/** Its worst symptom in a few words, without a full stop; undefined if no app has noticed. */
export const briefOf = ({ symptoms: [worst] }: Finding): string | undefined => worst && sentence(say(worst.fact));

/** A finding whose cause is a secret has no chain. */
export function causeOf(finding: Finding): string {
  const { fact, chain, changes = [] } = finding;
  const facts = isToldByChanges(finding) ? changes.map((change) => change.fact) : [fact];
  return chain.length > 0 ? facts.map(WORDS.sentence).join(' ') : '';
}

/** A change of an object says what is different now. A command line does not, so what the rules have found leads. */
const isToldByChanges = ({ changes = [] }: Finding): boolean => changes.some(({ how }) => how !== 'ran');

/** The commands that are to blame, unless the cause names them. */
export const commandsOf = (finding: Finding): string[] =>
  isToldByChanges(finding) ? [] : (finding.changes ?? []).map(({ fact }) => WORDS.sentence(fact));

/** What is to be said of a cause from which no app suffers. */
export const aftermathOf = ({ details: [first] }: Finding): string | undefined => first && WORDS.sentence(first);

/** If a change is to blame, what the rules have found says why that does harm. */
export const detailsOf = (finding: Finding): string[] => [
  ...(isToldByChanges(finding) ? [WORDS.sentence(finding.fact)] : commandsOf(finding)),
  ...finding.details.map(WORDS.sentence),
];

/** The cause with all of its evidence. */
export const explanationOf = (finding: Finding): string => [causeOf(finding), ...detailsOf(finding)].join(' ').trim();

/** Empty once its time has passed. */
export function outlookText(outlook: Outlook | undefined, now: number): string {
  const ms = outlook ? timeOfOutlook(outlook) - now : 0;
  return outlook && (ms > 0 || 'isFinal' in outlook) ? WORDS.outlook(verdictOfOutlook(outlook), ms) : '';
}

const isService = (link: string | undefined): boolean => link?.startsWith('Service/') === true;

/**
 * How the app that the users call is connected with the cause, or else how the link `from` is. It is empty if the cause is
 * that app's own.
 */
export function linkOf({ chain, symptoms: [worst] }: Finding, from?: string): string {
  if (worst === undefined || !isOfUsers(worst)) return '';
  const start = from === undefined ? chain.findLastIndex(isService) : chain.indexOf(from);
  const [deepest, ...above] = chain.slice(0, Math.max(start, 0)).filter(isService);
  if (deepest === undefined) return '';
  // A Service whose name could not even be looked up passes nothing on.
  const between = above.filter((link) => !isService(chain[chain.indexOf(link) - 1]));
  const via = between.map((link) => splitKey(link).name).reverse();
  const node = chain.find((link) => link.startsWith('Node/'));
  const hasPodThere = node !== undefined && chain[chain.indexOf(node) + 1]?.startsWith('Pod/');
  const place = hasPodThere ? splitKey(node).name : undefined;
  return TEXT.dependsOn(splitKey(deepest).name, place, allOf(via) || undefined);
}
