/** A finding in the page's language. */
import { splitKey } from '../model/objects/keys.ts';
import { type Finding, isOfUsers, type Outlook, timeOfOutlook } from '../model/protocol/diagnosis.ts';
import { PAGE_TRANSLATION } from '../words/catalogue.ts';
import { findingWordsIn } from '../words/findings.ts';
import { say } from '../words/index.ts';
import { sentence, TEXT } from './text.ts';

const WORDS = findingWordsIn(PAGE_TRANSLATION, say);

/** Its worst symptom in a few words, without a full stop; undefined if no app has noticed. */
export const briefOf = ({ symptoms: [worst] }: Finding): string | undefined => worst && sentence(say(worst.fact));

/** A finding whose cause is a secret has no chain. */
export const causeOf = ({ fact, chain }: Finding): string => (chain.length > 0 ? WORDS.sentence(fact) : '');

export const detailsOf = ({ details }: Finding): string[] => details.map(WORDS.sentence);

/** The cause with all of its evidence. */
export const explanationOf = (finding: Finding): string => [causeOf(finding), ...detailsOf(finding)].join(' ').trim();

/** Empty once its time has passed. */
export function outlookText(outlook: Outlook | undefined, now: number): string {
  const ms = outlook ? timeOfOutlook(outlook) - now : 0;
  return outlook && ms > 0 ? WORDS.outlook(outlook.heals, ms) : '';
}

/** How the app that the users call is connected with the cause; empty if the cause is its own. */
export function linkOf({ chain, symptoms: [worst] }: Finding): string {
  const services = chain.filter((link) => link.startsWith('Service/'));
  const [deepest] = services;
  if (worst === undefined || !isOfUsers(worst) || deepest === undefined || services.length < 2) return '';
  const node = chain.find((link) => link.startsWith('Node/'));
  const hasPodThere = node !== undefined && chain[chain.indexOf(node) + 1]?.startsWith('Pod/');
  const between = services.slice(1, -1).at(-1);
  const through = between && splitKey(between).name;
  return TEXT.dependsOn(splitKey(deepest).name, hasPodThere ? splitKey(node).name : undefined, through);
}
