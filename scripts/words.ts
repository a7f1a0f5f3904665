// `npm run words -- de`: what a language lacks, and what it has of sentences that English no longer says.
import { cataloguesOf, messagesOf } from './catalogues.ts';
import { englishPhrases, translationOf } from './translations.ts';

const { catalogues, phrases } = await translationOf(process.argv[2] ?? '');
const english = englishPhrases();
const said = new Set([...english.values()].flat());
const has = messagesOf(catalogues);
const lacking = [...english].map(([file, all]) => [file, all.filter((one) => !Object.hasOwn(phrases, one))] as const);
const report = {
  keys: [...messagesOf(cataloguesOf('en')).keys()].filter((key) => !has.has(key)),
  phrases: Object.fromEntries(lacking.filter(([, all]) => all.length > 0)),
  unused: Object.keys(phrases).filter((one) => !said.has(one)),
};
console.log(JSON.stringify(report, null, 1));
