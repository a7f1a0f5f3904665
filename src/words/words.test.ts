import { describe, expect, it } from 'vitest';
import { cataloguesOf, messagesOf } from '../../scripts/texts/catalogues.ts';
import { NO_TRANSLATION } from './catalogue.ts';
import type { Fact } from './facts.ts';
import { beatText } from './index.ts';
import { languageOf } from './language.ts';

const languageNamed = (code: string) => languageOf({ code, catalogues: cataloguesOf(code), phrases: {} });

it('tells a step with a title, its first sentence and the rest', () => {
  expect(beatText({ say: 'copies-wanted', app: 'web', copies: 3 })).toEqual({
    title: 'Desired state is stored',
    lead: 'You create web with 3 replicas.',
    rest: 'The API server validates this desired state and stores it in etcd.',
  });
});

it.each([
  ['en', 'The kubelet on one cannot reach the API server on two.'],
  ['de', 'Das Kubelet auf one erreicht den API-Server auf two nicht.'],
  ['es', 'El kubelet en one no llega al API server en two.'],
])('declines the names of components in %s', (code, sentence) => {
  const fact: Fact = { say: 'reach-failed', who: 'kubelet@one', whom: 'apiserver@two' };
  expect(languageNamed(code).sentence(fact)).toBe(sentence);
});

it('says in English what a language lacks', () => {
  const catalogues = { 'cluster/facts': { 'stored()': 'Gespeichert.' } };
  const { sentence } = languageOf({ ...NO_TRANSLATION, code: 'de', catalogues });
  expect(sentence({ say: 'stored' })).toBe('Gespeichert.');
  expect(sentence({ say: 'job-lost', job: 'backup' })).toBe('Job backup has failed');
});

describe.each([
  ['en', /\b(wish|wishes|copies|on paper|house rules|mend)\b/i],
  ['de', /Wunsch|Kopien|Papier/],
  ['es', /\b(deseos?|copias|en papel)\b/],
])('the sentences about the cluster in %s', (code, privateWords) => {
  it('use no private words', () => {
    const messages = [...messagesOf(cataloguesOf(code))].filter(([path]) => path.startsWith('cluster/'));
    const texts = messages.map(([, message]) => message.replaceAll(/\{\w+[,}]/g, ''));
    expect(texts.filter((text) => privateWords.test(text))).toEqual([]);
  });
});

it('does not call a Service unreachable when only one of its pods refuses', () => {
  const fact = { say: 'calls-broken', service: 'web', others: 0, because: 'closed' } as const;
  expect(beatText(fact).lead).toBe('Service web cannot be reached.');
  expect(beatText({ ...fact, pod: 'web-1' }).lead).toBe('Service web refuses some connections.');
});
