// `npm run words -- de`: the messages and lesson sentences that a language lacks, and those that English no longer has.
import { cataloguesOf, englishPhrases, languageFolders, messagesOf, translationOf } from './catalogues.ts';

const code = process.argv[2] ?? '';
if (!languageFolders().includes(code)) {
  console.error(
    `usage: npm run words -- CODE, where CODE is a folder in src/languages: ${languageFolders().join(', ')}`,
  );
  process.exit(2);
}
const { catalogues, phrases } = translationOf(code);
const own = messagesOf(catalogues);
const messages = messagesOf(cataloguesOf('en'));
const lessons = englishPhrases();
const sentences = new Set([...lessons.values()].flat());
const lacking = [...lessons].map(([file, all]) => [file, all.filter((one) => !phrases[one])] as const);
const report = {
  keys: [...messages].filter(([key, english]) => english !== '' && !own.get(key)).map(([key]) => key),
  phrases: Object.fromEntries(lacking.filter(([, all]) => all.length > 0)),
  unused: [
    ...[...own.keys()].filter((key) => !messages.has(key)),
    ...Object.keys(phrases).filter((one) => !sentences.has(one)),
  ],
};
console.log(JSON.stringify(report, null, 1));
