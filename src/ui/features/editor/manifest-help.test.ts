import { EditorState } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import { expect, it } from 'vitest';
import { breakLine } from './manifest-help.ts';
import { yamlSyntax } from './yaml-syntax.ts';

function afterEnter(doc: string): string {
  let state = EditorState.create({ doc, selection: { anchor: doc.length }, extensions: yamlSyntax });
  const dispatch = (change: object) => {
    state = state.update(change).state;
  };
  breakLine({ state, dispatch } as unknown as EditorView);
  return state.doc.toString();
}

it('moves a separator to the start of its line, unless it is part of a text', () => {
  expect(afterEnter('metadata:\n  name: a\n  ---')).toBe('metadata:\n  name: a\n---\n');
  expect(afterEnter('data:\n  file: |\n    a\n    ---')).toBe('data:\n  file: |\n    a\n    ---\n    ');
});
