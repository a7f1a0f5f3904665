import { EditorState, type TransactionSpec } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import { expect, it } from 'vitest';
import { pasteBelow } from './marked-lines.ts';

it('indents every line of an example in an editor that has no schema', () => {
  const view = {
    state: EditorState.create({ doc: 'containers:\n  - image: shop\n    name: shop\n' }),
    dispatch(...specs: TransactionSpec[]) {
      this.state = this.state.update(...specs).state;
    },
  };
  pasteBelow(view as unknown as EditorView, 'image:', 'readinessProbe:\n  httpGet:\n    port: 3000\n');
  expect(view.state.doc.toString().split('\n')).toEqual([
    'containers:',
    '  - image: shop',
    '    readinessProbe:',
    '      httpGet:',
    '        port: 3000',
    '    name: shop',
    '',
  ]);
});
