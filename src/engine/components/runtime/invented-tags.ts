/**
 * Tags that somebody has plainly made up, as workshops do to show a failed pull. The model does not guess from names
 * otherwise. A tag that may be real, such as `bad-red` or `fix-typo`, has to pass.
 */
import { areOneTypoApart } from '../../../model/text/typos.ts';

/** Nobody publishes a tag with one of these words. */
const DENIAL =
  /(^|[^a-z])(nope|bogus|(wh)?oops(ie)?|nonsense|gibberish|asdf[a-z]*|no-?exists?|made-?up|not-?(a-?)?(real|valid|there|here|tag)|never-?(built|pushed|existed)|(in|un)existent|donot-?exist|do-not-exist)([^a-z]|$)/;
/** Real tags have these words too, but then with others that say what is wrong. */
const FAULT = [
  'bad|broken|wrong|invalid|incorrect|missing|fake|typo|misspel(?:t|led)|unknown|nothing',
  'unavailable|imaginary|fictional|fictitious|garbage|junk|blah|qwerty',
].join('|');
const FILLER = 'tag|version|image|name|release|latest|alpine|this|is|a|very|totally|xyz|v';
const ONLY_A_FAULT = new RegExp(`^(?:${FILLER})*(?:${FAULT})(?:${FAULT}|${FILLER})*$`);
/** Such as `v99`, `99.0.0`, `9.9.9`, `v9.99` and `1.999`. A browser has had a version `99.0`, and a build may be number `99`. */
const ABSURD_VERSION =
  /^(v99(\.\d+)*|v?(99\.0\.0|9\.9\.9|9?9\.99(\.\d+)?|\d+\.99\.99|99\.9(\.9)?|(\d+\.)*9{3,}(\.\d+)*))([-_]|$)/;
/** What follows the version in the tags of official images. */
const VARIANTS = ['alpine', 'bookworm', 'bullseye', 'trixie'];

/** `vlatest` and `latest2` are published on purpose. */
const isMisspeltLatest = (text: string): boolean =>
  /^l[a-z]+$/.test(text) && text !== 'latest' && areOneTypoApart(text, 'latest');

export function isInventedTag(tag: string, isOfficial: boolean): boolean {
  const text = tag.toLowerCase().replaceAll('_', '-');
  const words = text.split(/[^a-z]+/);
  if (DENIAL.test(text) || isMisspeltLatest(text) || ABSURD_VERSION.test(text)) return true;
  if (ONLY_A_FAULT.test(words.join('')) && !/[0-9a-f]{7}/.test(text)) return true;
  const isMisspelt = (word: string): boolean => VARIANTS.some((one) => one !== word && areOneTypoApart(word, one));
  return isOfficial && words.some(isMisspelt);
}
