import { describe, expect, it } from 'vitest';
import {
  cataloguesOf,
  languageFolders,
  messagesOf,
  problemsOf,
  usesOfCatalogues,
} from '../../scripts/texts/catalogues.ts';
import { catalogue } from '../words/catalogue.ts';
import { LANGUAGES } from '../words/languages.ts';

const english = cataloguesOf('en');

describe('the catalogues', () => {
  it('have a folder for each language', () => {
    expect(languageFolders().toSorted()).toEqual(Object.keys(LANGUAGES).toSorted());
  });

  it.each(languageFolders())('of %s parse, and use only the keys and values that English has', (code) => {
    expect(problemsOf(cataloguesOf(code), english)).toEqual([]);
  });

  it('are each used, under the name of their file', () => {
    const uses = usesOfCatalogues();
    expect(uses.filter(({ name, file }) => name !== file)).toEqual([]);
    expect(Object.keys(english).filter((name) => !uses.some(({ file }) => file === name))).toEqual([]);
  });

  it("of a figure's labels have no values, because the build leaves the formatter out of its scripts", () => {
    expect([...messagesOf(english['figure-player'] ?? {}).keys()].filter((key) => key.includes('('))).toEqual([]);
  });

  it.each([
    [{ 'took(time)': 'took {time' }, /not valid ICU/],
    [{ 'took(time)': 'took {tiem}' }, /tiem/],
    [{ 'took(time)': '{time, plural, other {# {unit}}}' }, /unit/],
    [{ 'took(time)': 'took <time>a while</time>' }, /tag/],
    [{ close: 'Close {what}' }, /what/],
    [{ close: { now: 'Close' } }, /English has no/],
    [{ open: 'Open' }, /English has no/],
  ])('would not pass with %j', (file, problem) => {
    expect(problemsOf({ file }, { file: { close: 'Close', 'took(time)': 'took {time}' } })).toEqual([
      expect.stringMatching(problem),
    ]);
  });

  it('would not pass with two messages of one name', () => {
    const file = { 'in(place)': 'in {place}', 'in(places)': 'only in {places}' };
    expect(problemsOf({ file }, { file })).toEqual([expect.stringMatching(/in\(places\).*same name/)]);
  });
});

describe('a catalogue', () => {
  const source = {
    close: "Close '{it}'",
    open: 'Open',
    pods: {
      'count(n)': '{n, plural, one {# pod} other {# pods}}',
      'left(n)': '{n, plural, one {is} other {are}} left',
    },
    'runs({pod, node?})': '{pod} runs{node, select, undefined {} other { on {node}}}',
  };

  it('gives strings and functions, whose keys and values the compiler checks', () => {
    const text = catalogue('file', source);
    expect([text.close, text.pods.count(1), text.pods.count(2)]).toEqual(['Close {it}', '1 pod', '2 pods']);
    expect([text.runs({ pod: 'web' }), text.runs({ pod: 'web', node: 'a' })]).toEqual(['web runs', 'web runs on a']);
    // @ts-expect-error: there is no such key.
    expect(text.shut).toBeUndefined();
    // @ts-expect-error: a value is missing.
    expect(text.runs({ node: 'a' })).toBe('undefined runs on a');
    // @ts-expect-error: a value is missing.
    expect(() => text.pods.count()).toThrow();
  });

  it('falls back to English, with the plural rules of English', () => {
    const file = { close: 'Fermer', open: '', pods: { 'count(n)': '{n, plural, one {# gousse} other {# gousses}}' } };
    const text = catalogue('file', source, { code: 'fr', catalogues: { file }, phrases: {} });
    expect([text.close, text.open, text.pods.count(0), text.pods.left(0)]).toEqual([
      'Fermer',
      'Open',
      '0 gousse',
      'are left',
    ]);
  });
});
