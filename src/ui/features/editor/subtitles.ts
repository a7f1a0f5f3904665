import type { Extension } from '@codemirror/state';
import { Decoration, EditorView } from '@codemirror/view';
import { PAGE_TRANSLATION } from '../../../words/catalogue.ts';
import { RemarkWidget } from './remark-widget.ts';

const { output } = PAGE_TRANSLATION;

/** Every key translates the whole file again. */
const MOST_LINES = 1000;

/** A file is the same in every language, so the translation of a comment or a greeting stands below its line. */
export const subtitles: Extension = output
  ? EditorView.decorations.compute(['doc'], ({ doc }) => {
      const lines = Array.from({ length: Math.min(doc.lines, MOST_LINES) }, (_, i) => doc.line(i + 1));
      return Decoration.set(
        lines.flatMap(({ text, to }) => {
          const message = output.subtitleOf(text);
          if (message === undefined) return [];
          const widget = new RemarkWidget({ message, severity: 'subtitle' });
          return Decoration.widget({ widget, block: true, side: 1 }).range(to);
        }),
      );
    })
  : [];
