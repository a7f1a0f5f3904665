/** Colours for the files that are not YAML. */
import { LRLanguage, syntaxTree } from '@codemirror/language';
import type { Extension, Range } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView } from '@codemirror/view';
import { parser } from '@lezer/javascript';
import type { FileKind } from './file-kinds.ts';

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

/** Only so many characters of a file are coloured by patterns. */
const MOST_COLOURED = 100_000;

/** Colours what the patterns match, each with the look that it is named after. Where two match, the first one counts. */
function byPatterns(looks: Readonly<Record<string, RegExp>>): Extension {
  const groups = Object.entries(looks).map(([look, { source }]) => `(?<${look}>${source})`);
  const pattern = new RegExp(groups.join('|'), 'gm');
  return EditorView.decorations.compute(['doc'], ({ doc }) =>
    Decoration.set(
      [...doc.sliceString(0, MOST_COLOURED).matchAll(pattern)].map(({ 0: found, index, groups = {} }) =>
        mark(Object.keys(looks).find((look) => groups[look]) ?? '').range(index, index + found.length),
      ),
    ),
  );
}

const STRING = /"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'/;

export const COLOURS: Readonly<Record<Exclude<FileKind, 'yaml' | 'text'>, Extension>> = {
  javascript: [LRLanguage.define({ parser }), EditorView.decorations.of(colouredCode)],
  json: byPatterns({ key: /"(?:[^"\\\n]|\\.)*"(?= *:)/, string: STRING, number: /-?\d[\d.]*|\b(?:true|false|null)\b/ }),
  dockerfile: byPatterns({ comment: /^[ \t]*#.*/, key: /^[A-Z]+\b/, string: /"[^"\n]*"/ }),
  html: byPatterns({
    comment: /<!--[\s\S]*?(?:-->|(?![\s\S]))/,
    key: /<[/!]?[a-zA-Z][\w-]*|\/?>/,
    string: /(?<==)(?:"[^"]*"|'[^'\n]*')/,
  }),
  css: byPatterns({
    comment: /\/\*[\s\S]*?(?:\*\/|(?![\s\S]))/,
    string: STRING,
    keyword: /@[\w-]+/,
    key: /(?<![\w-])[\w-]+(?=:[^{};\n]*(?:[;}]|$))/,
    number: /#[\da-fA-F]{3,8}\b|\b\d[\d.]*(?:[a-z]+|%)?/,
  }),
  python: byPatterns({
    comment: /#.*/,
    string: new RegExp(String.raw`"""[\s\S]*?"""|'''[\s\S]*?'''|${STRING.source}`),
    special: /^[ \t]*@[\w.]+/,
    keyword:
      /\b(?:and|as|assert|async|await|break|class|continue|def|del|elif|else|except|finally|for|from|global|if|import|in|is|lambda|nonlocal|not|or|pass|raise|return|try|while|with|yield)\b/,
    number: /\b(?:\d[\d._]*|True|False|None)\b/,
  }),
  go: byPatterns({
    comment: /\/\/.*|\/\*[\s\S]*?(?:\*\/|(?![\s\S]))/,
    string: new RegExp(`\`[^\`]*\`|${STRING.source}`),
    keyword:
      /\b(?:break|case|chan|const|continue|default|defer|else|fallthrough|for|func|go|goto|if|import|interface|map|package|range|return|select|struct|switch|type|var)\b/,
    number: /\b(?:\d[\d._]*|true|false|nil)\b/,
  }),
};
