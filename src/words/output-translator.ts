/** Translates what Orrery's authors have made a cluster print. The cluster itself is the same in every language. */

/** Translations by their English, in which `$name` stands for any value. */
type Phrases = Readonly<Record<string, string>>;

export interface OutputPhrases {
  /** What the apps of lessons print or serve, and the comments in their files. They may stand anywhere in a line. */
  readonly apps: Phrases;
  /** Orrery's own help, notes and refusals. They end a line. */
  readonly notes: Phrases;
  /** The values of those notes that are words themselves, such as "the option $name". An operator logs some alone. */
  readonly subjects: Phrases;
}

export interface OutputTranslator {
  /** The translation of what we wrote in a line. */
  subtitleOf(line: string): string | undefined;
  /** For words of ours that stand in no line, such as the name that a branch gets from an action. */
  subject(text: string): string;
  /** For a place that has room for one language only, such as the shop's sign. */
  replaced(text: string): string;
  /**
   * For a terminal or a log. Orrery's own lines and comments are replaced. Any other line stays as `grep` sees it, and
   * gets its translation below it, once for each command. `before` is the output that this text continues.
   */
  subtitled(text: string, before?: string): string;
}

/** The build copies this function's source into each language's script, so it may use nothing outside itself. */
export function outputTranslator(phrases: OutputPhrases): OutputTranslator {
  const LONGEST_LINE = 600;
  const REMEMBERED = 4000;
  const VALUE = /\$\w+/g;
  // A translation has spaces around its values, which turn out to be Chinese at times.
  const SPACE_IN_CHINESE = /(?<=[\u4e00-\u9fff]) (?=[\u4e00-\u9fff])/g;
  const TYPED = /^(\$|>|\S+[#$]|\/\S* [#$]) /;
  const NOTE_START = '^(.*?orrery: |.*(?:: |  |[A-Z]{4} )|\\s*)';
  // A remark in brackets may follow anything.
  const REMARK_START = '^(|.* )';
  const LOG_START = '^(.*?\\dZ (?:INFO|ERROR) (?:\\w+ \\S+: )?)';
  const APP_START = '^(|.*?[\\s"\'=>])';
  const APP_END = '(?=\\s*$|["\';<]| [(>&|]|\\$ |,? *[}\\]]|, \\w+: )';
  // A single word is ours only on a line of its own, in a listing of files, or before the shop's version.
  const WORD_START = '^(|.*(?::\\d\\d |/))';
  const WORD_END = '(?=$| \\(version )';

  interface Pattern {
    readonly isOfApp: boolean;
    readonly literals: readonly string[];
    readonly names: readonly string[];
    readonly translation: string;
    /** Its first group is what stands before the phrase, and the others are the values. */
    readonly source: string;
  }

  interface Found {
    readonly words: string;
    /** The whole line, with those words in the place of the English. */
    readonly line: string;
    /** Nothing in the line is a program's output. */
    readonly isOurs: boolean;
  }

  const patternsOf = (table: Phrases, isOfApp: boolean, start: string): Pattern[] =>
    Object.entries(table)
      .filter(([english, translation]) => translation !== '' && translation !== english)
      .map(([english, translation]) => {
        const pieces = english.split(VALUE);
        // Backticks may only tell the translator that a word is a name.
        const escaped = pieces.map((piece) => piece.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&').replaceAll('`', '`?'));
        const isOneWord = pieces.join(' ').trim().split(/\s+/).length === 1;
        const source = isOfApp
          ? (isOneWord ? WORD_START : start) + escaped.join('([^\\s"\']+)') + (isOneWord ? WORD_END : APP_END)
          : `${english[0] === '(' ? REMARK_START : start}${escaped.join('(.*?)')}\\s*$`;
        const literals = pieces.flatMap((piece) => piece.split('`'));
        return { isOfApp, literals, names: english.match(VALUE) ?? [], translation, source };
      })
      .sort((one, other) => other.literals.join('').length - one.literals.join('').length);

  let inLines: Pattern[] | undefined;
  let inLogs: Pattern[] | undefined;
  let inValues: Pattern[] | undefined;

  /** Few of the patterns can occur in a text, and only those are tried on its lines. */
  const patternsFor = (text: string): Pattern[] => {
    inLines ??= [...patternsOf(phrases.notes, false, NOTE_START), ...patternsOf(phrases.apps, true, APP_START)];
    inLogs ??= patternsOf(phrases.subjects, false, LOG_START);
    const all = /Z (INFO|ERROR) /.test(text) ? [...inLines, ...inLogs] : inLines;
    return all.filter(({ literals }) => literals.every((literal) => text.includes(literal)));
  };

  function subject(text: string): string {
    inValues ??= patternsOf({ ...phrases.notes, ...phrases.subjects }, false, '^(\\s*)');
    return find(text, inValues)?.line ?? text;
  }

  function find(line: string, patterns: readonly Pattern[]): Found | undefined {
    if (line.length > LONGEST_LINE) return undefined;
    for (const { isOfApp, literals, names, translation, source } of patterns) {
      const match = literals.every((literal) => line.includes(literal)) && new RegExp(source).exec(line);
      if (!match) continue;
      const [whole, before = '', ...values] = match;
      const unmarked = line.includes('`') ? translation : translation.replaceAll('`', '');
      const words = unmarked
        .replace(VALUE, (name) => {
          const value = values[names.indexOf(name)] ?? name;
          return value.length < line.length && !isOfApp ? subject(value) : value;
        })
        .replace(SPACE_IN_CHINESE, '');
      const isOurs = isOfApp ? /(^|\s)(#|\/\/) +$/.test(before) : /^\s*$|orrery: $/.test(before);
      return { words, line: before + words + line.slice(whole.length), isOurs };
    }
    return undefined;
  }

  return {
    subtitleOf: (line) => find(line, patternsFor(line))?.words,
    subject,
    replaced(text) {
      const patterns = patternsFor(text);
      return text.replace(/.+/g, (line) => find(line, patterns)?.line ?? line);
    },
    subtitled(text, before = '') {
      const patterns = patternsFor(text);
      if (patterns.length === 0) return text;
      const said = new Set<string>();
      const shown = (line: string): string => {
        const isTyped = TYPED.test(line);
        if (isTyped) said.clear();
        const found = isTyped ? undefined : find(line, patterns);
        if (found?.isOurs) return found.line;
        if (found === undefined || said.has(found.words)) return line;
        said.add(found.words);
        // As a comment, it does no harm in YAML that somebody copies.
        return `${line}\n${/^ */.exec(line)?.[0]}# → ${found.words}`;
      };
      for (const line of before.slice(-REMEMBERED).split('\n')) shown(line);
      return text.replace(/.+/g, shown);
    },
  };
}
