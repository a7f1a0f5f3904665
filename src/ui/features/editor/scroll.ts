import type { EditorView } from '@codemirror/view';

/** Lines that have not been drawn have estimated heights, so a scroll is corrected once they have. */
const PASSES = 3;

/**
 * Brings a line into the upper third, with the line at `other` if there is room for both. CodeMirror's own scrolling
 * would move the page around the editor too.
 */
export function scrollToLineAt(view: EditorView, position: number, other = position, passes = PASSES): void {
  view.requestMeasure({
    read: () => {
      const blockAt = (at: number) => view.lineBlockAt(Math.min(at, view.state.doc.length));
      const room = view.scrollDOM.clientHeight;
      const upper = blockAt(Math.min(position, other)).top;
      const spare = room - (blockAt(Math.max(position, other)).bottom - upper);
      const top = spare >= 0 ? upper - spare / 3 : blockAt(position).top - room / 3;
      // The first line in sight is a whole one.
      const first = view.lineBlockAtHeight(top + view.defaultLineHeight / 2);
      return first.from === 0 ? 0 : first.top + view.documentPadding.top;
    },
    write: (top) => {
      const before = view.scrollDOM.scrollTop;
      view.scrollDOM.scrollTo({ top });
      if (passes > 1 && view.scrollDOM.scrollTop !== before)
        requestAnimationFrame(() => scrollToLineAt(view, position, other, passes - 1));
    },
  });
}
