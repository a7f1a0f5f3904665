/** Starts a page's own script once the reader's language is there: modules take their words when they load. */
import { loadLanguage, wantedLanguage } from './ui/kit/language.ts';

const { src, dataset } = document.currentScript as HTMLScriptElement;

void loadLanguage(wantedLanguage(), new URL('.', src).href).then(() => {
  for (const main of dataset.main?.split(' ') ?? [])
    document.head.append(Object.assign(document.createElement('script'), { type: 'module', src: main }));
});
