/** Pieces of Markdown for the generated pages. */

export const code = (value: unknown): string => `\`${value}\``;

export const codes = (values: readonly unknown[]): string => values.map(code).join(', ');

export const numeral = (value: number): string => value.toLocaleString('en');

export const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** Text that was written for a terminal or a tooltip, in which only backticks mean anything. */
export const prose = (text: string): string =>
  text
    .split(/(`[^`]*`)/)
    .map((piece, i) => (i % 2 === 1 ? piece : plain(piece)))
    .join('');

const plain = (text: string): string =>
  text
    .replaceAll('\n', ' ')
    .replace(/"([a-zA-Z]+|\*)"|(--[a-z-]+|\$\w+|https?:\/\/[\w.:/]*\w)|[*<]/g, (sign, quoted, word) =>
      (quoted ?? word) ? code(quoted ?? word) : `\\${sign}`,
    );

export function table(heads: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]): string =>
    `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
  return [heads, heads.map(() => '---'), ...rows].map(line).join('\n');
}

/** Its title, and then its blocks. The first of them says what the page lists. */
export const page = (title: string, ...blocks: readonly string[]): string =>
  `${['<!-- Generated from the code by `npm run reference`. -->', `# ${title}`, ...blocks.filter(Boolean)].join('\n\n')}\n`;

/** Explanations that the code has no place for. It is an error if one is missing, or is about nothing. */
export function explained(names: readonly string[], texts: Readonly<Record<string, string>>): [string, string][] {
  const odd = [...names, ...Object.keys(texts)].filter((name) => !names.includes(name) || !(name in texts));
  if (odd.length > 0) throw new Error(`The code and scripts/generate/reference/ disagree about: ${odd.join(', ')}`);
  return names.map((name) => [name, texts[name] as string]);
}
