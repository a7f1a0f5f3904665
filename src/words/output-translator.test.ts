import { describe, expect, it } from 'vitest';
import { type OutputPhrases, outputTranslator } from './output-translator.ts';

const PHRASES: OutputPhrases = {
  apps: {
    'Ask the `baker`.': 'Frag `baker`.',
    Welcome: 'Willkommen',
    'Welcome to the shop': 'Willkommen im Laden',
    'start $number, saved in $folder': 'in $folder gespeichert: Start $number',
    'for smooth updates': 'für sanfte Updates',
    'Lorem ipsum': 'Lorem ipsum',
    'Opening soon': '',
  },
  notes: {
    '$unknown is not modelled; $outcome': 'Nicht modelliert: $unknown; $outcome',
    'vi web.yaml  opens the editor': 'vi web.yaml  öffnet den Editor',
  },
  subjects: { 'the option $option of $tool': 'die Option $option von $tool', 'it has no effect': 'ohne Wirkung' },
};

// A page gets the function as source text.
const { replaced, subtitled, subtitleOf } = (new Function(`return ${outputTranslator}`)() as typeof outputTranslator)(
  PHRASES,
);

describe('what an app prints', () => {
  it('stays, and gets its translation below it', () => {
    expect(subtitled('Ask the baker.\n')).toBe('Ask the baker.\n# → Frag baker.\n');
    expect(subtitled('  GREETING: Welcome to the shop')).toBe(
      '  GREETING: Welcome to the shop\n  # → Willkommen im Laden',
    );
  });

  it('is found in front of a prompt, in quotes and in a listing', () => {
    expect(subtitleOf('Ask the baker.$ ls')).toBe('Frag baker.');
    expect(subtitleOf('{"GREETING":"Welcome to the shop"}')).toBe('Willkommen im Laden');
    expect(subtitleOf('-rw-r--r-- 1 root root 0 Jan  1 12:00 Welcome')).toBe('Willkommen');
  });

  it('keeps its values, in the order of the translation', () => {
    expect(replaced('start 2, saved in /$&')).toBe('in /$& gespeichert: Start 2');
  });

  it('is translated once for each command, also if the output comes in pieces', () => {
    const page = 'Welcome (version 1.0, pod a)\n';
    expect(subtitled(page + page)).toBe(`${page}# → Willkommen\n${page}`);
    expect(subtitled(page, `$ curl shop\n${page}`)).toBe(page);
    expect(subtitled(page, `${page}$ curl shop\n`)).toBe(`${page}# → Willkommen\n`);
  });
});

it("replaces comments and Orrery's own lines, with the words in their values", () => {
  expect(subtitled('lifecycle: # for smooth updates')).toBe('lifecycle: # für sanfte Updates');
  expect(subtitled('  vi web.yaml  opens the editor')).toBe('  vi web.yaml  öffnet den Editor');
  expect(subtitled('[pod/a] orrery: the option -x of ls is not modelled; it has no effect')).toBe(
    '[pod/a] orrery: Nicht modelliert: die Option -x von ls; ohne Wirkung',
  );
  expect(subtitled('orrery: a: b is not modelled; who knows')).toBe('orrery: Nicht modelliert: a: b; who knows');
});

it.each([
  '$ echo "Welcome to the shop"',
  "root@kind-worker:/# echo 'Welcome to the shop'",
  '<h1>Welcome to nginx!</h1>',
  'Welcome to the shopping centre',
  'error: the option -x of ls',
  'Lorem ipsum',
  'Opening soon',
  `${'a: '.repeat(50_000)} is not modelled; b`,
])('leaves other lines as they are (%#)', (line) => {
  expect(subtitled(line)).toBe(line);
});
