import { yamlLanguage } from '@codemirror/lang-yaml';
import type { LRLanguage } from '@codemirror/language';

/** YAML for the editor. A text so deep that the parser's stack overflows has no colours; else the editor would drop it. */
export const yamlSyntax: LRLanguage = yamlLanguage.configure({
  wrap(parse, input) {
    const advance = parse.advance.bind(parse);
    parse.advance = () => {
      try {
        return advance();
      } catch (error) {
        if (!(error instanceof RangeError)) throw error;
        return yamlLanguage.parser.parse(' '.repeat(input.length));
      }
    };
    return parse;
  },
});
