import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { englishPhrases, translationOf } from '../../scripts/texts/catalogues.ts';
import { createCluster, Lookahead } from '../engine/cluster.ts';
import { finderFor } from '../ui/kit/terms/find.ts';
import { NO_TRANSLATION } from '../words/catalogue.ts';
import { type Language, languageOf } from '../words/language.ts';
import { LANGUAGES } from '../words/languages.ts';

const ENGLISH = languageOf(NO_TRANSLATION);
const COMPLETE = ['de', 'es', 'zh'];
const sentences = new Set([...englishPhrases().values()].flat());

const cluster = createCluster({ seed: 1 });
cluster.apply(readFileSync('src/examples/nginx-deployment.yaml', 'utf8'));
const look = new Lookahead(cluster, 'parts', cluster.now + 20_000);
while (!look.goOn(() => false));

const told = ({ step }: Language): string[] =>
  look.beats.map(({ fact }) => step(fact)).map(({ lead, rest }) => `${lead} ${rest}`);

/** What the engine fills in, and what people type. */
const literals = (text: string): string[] => (text.match(/\$\w+|`[^`]*`/g) ?? []).toSorted();

for (const code of Object.keys(LANGUAGES).filter((one) => one !== 'en')) {
  const translation = translationOf(code);
  const { phrases } = translation;
  const words = languageOf(translation);

  describe(`language ${code}`, () => {
    it('has nothing that English no longer says', () => {
      expect(Object.keys(phrases).filter((english) => !sentences.has(english))).toEqual([]);
    });

    it('keeps $names and commands', () => {
      for (const [english, own] of Object.entries(phrases)) expect(literals(own), own).toEqual(literals(english));
    });

    // Another language may leave any part to English.
    if (!COMPLETE.includes(code)) return;

    it('tells an apply in its own words, in which its glossary finds terms', async () => {
      const story = told(words).join(' ');
      expect(story).not.toMatch(/undefined|NaN|\[object/);
      for (const english of told(ENGLISH)) expect(story).not.toContain(english);
      const terms = finderFor(await words.glossary())
        .split(story)
        .map(({ term }) => term?.toLowerCase());
      expect(terms).toEqual(expect.arrayContaining(['pod', code === 'zh' ? '调度器' : 'scheduler', 'kubelet']));
    });

    it('explains every term, and knows the parts of the diagram by their English names', async () => {
      const glossary = await words.glossary();
      expect(Object.keys(glossary)).toHaveLength(Object.keys(await ENGLISH.glossary()).length);
      const parts = ['API server', 'controller', 'controller manager', 'cloud controller manager', 'load balancer'];
      expect(parts.filter((part) => finderFor(glossary).named(part) === undefined)).toEqual([]);
    });
  });
}
