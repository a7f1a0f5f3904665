import { describe, expect, test } from 'vitest';
import { lineOfField, parseYaml, YAML_LIMITS } from './yaml.ts';

const valuesOf = (text: string) => parseYaml(text).documents.map((document) => document.value);

describe('documents', () => {
  test('are parted by lines of dashes; empty ones are left out', () => {
    const { documents, error } = parseYaml(
      '# first\na: 1\n---\n---\n# nothing\n---\nb: |\n  x\n--- # third\nc: [1, 2]\n',
    );
    expect(error).toBeUndefined();
    expect(documents.map(({ value, line }) => ({ value, line }))).toEqual([
      { value: { a: 1 }, line: 1 },
      { value: { b: 'x\n' }, line: 6 },
      { value: { c: [1, 2] }, line: 9 },
    ]);
  });

  test('an indented separator is named as the mistake', () => {
    expect(parseYaml('spec:\n  containers:\n    - name: a\n  ---\n  apiVersion: v1\n').error).toMatchObject({
      line: 4,
      message: expect.stringContaining('start of a line'),
    });
  });

  test('JSON is YAML', () => {
    expect(valuesOf('{"kind": "Pod", "list": [true, null, 1.5]}')).toEqual([{ kind: 'Pod', list: [true, null, 1.5] }]);
  });

  test('scalars as kubectl reads them', () => {
    expect(
      valuesOf('{a: 0644, b: yes, c: 10:20, d: 2026-01-01, e: 1e3, f: 0x10, g: "0644", h: 8080, i: -5, j: 089}'),
    ).toEqual([{ a: 420, b: true, c: '10:20', d: '2026-01-01', e: 1000, f: 16, g: '0644', h: 8080, i: -5, j: 89 }]);
  });

  test('merge keys and anchors', () => {
    expect(valuesOf('a: &a {x: 1}\nb: {<<: *a, z: 2}')).toEqual([{ a: { x: 1 }, b: { x: 1, z: 2 } }]);
  });
});

describe('what only kubectl reads', () => {
  test('a key that occurs twice: the last value counts, and a remark says so', () => {
    const { documents } = parseYaml('a: 1\nb: 2\na: 3\n');
    const remark = 'line 3, column 1: duplicated mapping key: the last value counts';
    expect(documents).toMatchObject([{ value: { a: 3, b: 2 }, remark }]);
  });

  test('over a thousand descriptions may be indented too little', () => {
    const text = "- description: x\n  of:\n    description: 'It''s one\n    line.'\n".repeat(1100);
    expect(valuesOf(text)).toEqual([Array(1100).fill({ description: 'x', of: { description: "It's one line." } })]);
  });

  test('lines inside brackets and quotes may begin anywhere', () => {
    expect(valuesOf('a:\n  b: [\n    1,\n  ]\n  c: {\n"d": [\n1\n]\n  }\n  e: "x\ny"\n')).toEqual([
      { a: { b: [1], c: { d: [1] }, e: 'x y' } },
    ]);
  });

  // The values are those that Helm 4.2 reads.
  test.each<[string, unknown]>([
    ["a: 'x'#c", 'x'],
    ['a: [#c\n 1,#d\n 2]', [1, 2]],
    ['a: >-#c\n x\n', 'x'],
    ['a: !!string 1', '1'],
    ['a: !foo [1]', [1]],
    ['a: !foo {b: 1}', { b: 1 }],
    ['a: !!binary aGk=', 'hi'],
    [`a: "\\'"`, "'"],
    ['a: [sh, -, b]', ['sh', '-', 'b']],
    ['a:\n  b:\n  |\n    x\n', { b: 'x\n' }],
  ])('%j', (text, a) => expect(valuesOf(text)).toEqual([{ a }]));

  test.each(['a: "\\#"', "a: 'x' z", 'a: -', 'a: x\n| y', 'a:\n  b:\n|\n    x\n'])('but not %j', (text) =>
    expect(parseYaml(text).error).toBeDefined(),
  );

  test('JSON objects that follow each other', () => {
    const { documents } = parseYaml('{"a": "}{"}\n{"b": 1,\n"c": 2}{"d": []}');
    expect(documents.map(({ value, line }) => ({ value, line }))).toEqual([
      { value: { a: '}{' }, line: 1 },
      { value: { b: 1, c: 2 }, line: 2 },
      { value: { d: [] }, line: 3 },
    ]);
  });
});

describe('what cannot be read', () => {
  test('is named with line and column, and ends the reading', () => {
    const { documents, error } = parseYaml('a: 1\n---\nb: [1\n---\nc: 3\n');
    expect(documents.map((document) => document.value)).toEqual([{ a: 1 }]);
    expect(error).toMatchObject({ line: 4, column: 1 });
    expect(error?.message).toMatch(/^line 4, column 1: ./);
    expect(parseYaml('a: 1\n--- b: 2\n').error?.message).toBe(
      'line 2, column 4: invalid Yaml document separator: b: 2',
    );
  });

  test('a space that is none is named as what it is', () => {
    const why = (text: string) => parseYaml(text).error?.message;
    const spaces = 'where YAML needs an ordinary space or none';
    expect(why('a:\n\u00a0\u00a0b: 1\n')).toContain(`line 2, column 1: there is a no-break space (U+00A0) ${spaces}`);
    expect(why('a:\n  b: 1\n  c:\u00a01\n')).toContain(
      `line 3, column 5: there is a no-break space (U+00A0) ${spaces}`,
    );
    expect(why('a: 1\n\u200bb: 2\n')).toContain(`line 2, column 1: there is a zero-width space (U+200B) ${spaces}`);
    expect(valuesOf('a: "x\u00a0y"\nb: |\n  \u00a0z\n')).toEqual([{ a: 'x\u00a0y', b: '\u00a0z\n' }]);
  });

  test('a template that nobody filled in is named', () => {
    expect(parseYaml('a: 1\nb: {{ .Values.b }}\n').error).toMatchObject({
      line: 2,
      message: expect.stringContaining('is for a template'),
    });
  });

  test('a replacement character in a comment does no harm', () => {
    expect(parseYaml('# caf\ufffd\na: 1').documents[0]?.value).toEqual({ a: 1 });
  });

  test('another encoding is named', () => {
    const latin = new TextDecoder().decode(Uint8Array.from([97, 58, 10, 32, 98, 58, 32, 0xe9, 10]));
    expect(parseYaml(latin).error?.message).toContain('line 2, column 5: a character could not be read here');
  });

  test('too long, too deep, too many, too often', () => {
    expect(parseYaml(`a: ${'x'.repeat(9_000_000)}`).error?.message).toBe(
      `The text is too long: it has 9000003 bytes, and ${YAML_LIMITS.bytes} are allowed.`,
    );
    expect(parseYaml('['.repeat(10_000)).error?.message).toContain('maxDepth');
    expect(parseYaml('a: 1\n---\n'.repeat(5001)).error?.message).toContain('more than 5000 documents');
    const bomb = ['a0: &a0 [x, x, x, x, x, x, x]'];
    for (let level = 1; level < 9; level++)
      bomb.push(
        `a${level}: &a${level} [${Array(7)
          .fill(`*a${level - 1}`)
          .join(', ')}]`,
      );
    expect(parseYaml(bomb.join('\n')).error).toBeDefined();
    expect(parseYaml(bomb.slice(0, 8).join('\n')).error?.message).toContain('excessive aliasing');
  });
});

test('a field is found at its line', () => {
  const [first, second] = parseYaml(
    'kind: Service\n---\nkind: Pod\nmetadata:\n  name: x\nspec:\n  containers:\n  - name: a\n  - name: b\n    image: y\n',
  ).documents;
  expect(lineOfField(first!, 'kind')).toBe(1);
  expect(lineOfField(second!, 'spec.containers[1].image')).toBe(10);
  expect(lineOfField(second!, 'spec.containers[1].imagee')).toBe(9);
  expect(lineOfField(second!, 'spec.containers[0]')).toBe(8);
  expect(lineOfField(second!, 'metadata.name')).toBe(5);
  expect(lineOfField(second!, 'status')).toBe(2);
});
