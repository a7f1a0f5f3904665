/** Colours for the files that are not YAML. */
import { LRLanguage, syntaxTree } from '@codemirror/language';
import type { Extension, Range } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, MatchDecorator, ViewPlugin } from '@codemirror/view';
import { parser } from '@lezer/javascript';

const mark = (look: string): Decoration => Decoration.mark({ class: look });

/** By the names of the grammar's nodes. A keyword's node is named as it is spelt. */
export const JS_LOOKS = {
  comment: /Comment$/,
  string: /^(String|TemplateString|RegExp)$/,
  number: /^(Number|BooleanLiteral|null)$/,
  key: /^PropertyDefinition$/,
  keyword: /^[a-z]+$/,
};

function colouredCode({ state, visibleRanges }: EditorView): DecorationSet {
  const marks: Range<Decoration>[] = [];
  for (const range of visibleRanges)
    syntaxTree(state).iterate({
      ...range,
      enter({ name, from, to }) {
        const [look] = Object.entries(JS_LOOKS).find(([, names]) => names.test(name)) ?? [];
        if (look && to > from) marks.push(mark(look).range(from, to));
      },
    });
  return Decoration.set(marks, true);
}

const instructions = new MatchDecorator({
  regexp: /^\s*#.*|^[A-Z]+\b|"[^"]*"/g,
  decoration: ([found]) => mark(found.startsWith('"') ? 'string' : found.includes('#') ? 'comment' : 'key'),
});

export const COLOURS: Readonly<Record<'javascript' | 'dockerfile', Extension>> = {
  javascript: [LRLanguage.define({ parser }), EditorView.decorations.of(colouredCode)],
  dockerfile: ViewPlugin.define(
    (view) => ({
      marks: instructions.createDeco(view),
      update(update) {
        this.marks = instructions.updateDeco(update, this.marks);
      },
    }),
    { decorations: ({ marks }) => marks },
  ),
};
