import type { EditorView } from '@codemirror/view';

/** Brings a line into the upper third. CodeMirror's own scrolling would move the page around the editor too. */
export function scrollToLineAt(view: EditorView, position: number): void {
  view.requestMeasure({
    read: () => view.lineBlockAt(Math.min(position, view.state.doc.length)).top - view.scrollDOM.clientHeight / 3,
    write: (top) => view.scrollDOM.scrollTo({ top }),
  });
}
