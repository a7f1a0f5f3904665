import { expect, it } from 'vitest';
import { yamlSyntax } from './yaml-syntax.ts';

it('takes a text of any depth', () => {
  for (let depth = 1_000; depth <= 4_000; depth += 100) {
    const text = `a: ${'['.repeat(depth)}`;
    expect(yamlSyntax.parser.parse(text).length).toBe(text.length);
  }
  expect(yamlSyntax.parser.parse('a: [b]').toString()).toContain('FlowSequence');
});
