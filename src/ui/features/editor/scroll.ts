import type { EditorView } from '@codemirror/view';

/** Brings a line into the upper third. CodeMirror's own scrolling would move the page around the editor too. */
export function scrollToLineAt(view: EditorView, position: number): void {
  view.requestMeasure({
    read: () => {
      const { top } = view.lineBlockAt(Math.min(position, view.state.doc.length));
      // The first line in sight is a whole one.
      const first = view.lineBlockAtHeight(top - view.scrollDOM.clientHeight / 3 + view.defaultLineHeight / 2);
      return first.from === 0 ? 0 : first.top + view.documentPadding.top;
    },
    write: (top) => view.scrollDOM.scrollTo({ top }),
  });
}
