const INDENT = '    ';

/** Rows of tables that are wider than the screen go on below, indented and broken between words. */
export function folded(text: string, columns: number): string {
  return text.replace(/.+/g, (line) => {
    if (!/\S {3,}\S/.test(line) || line.includes('\x1b') || line.includes('$ ')) return line;
    const rows: string[] = [];
    let rest = line;
    while (rest.length > columns) {
      const row = rest.slice(0, rest.lastIndexOf(' ', columns) + 1).trimEnd();
      const left = rest.slice(row.length).trim();
      if (row === '' || left === '') break;
      rows.push(row);
      rest = INDENT + left;
    }
    return [...rows, rest].join('\n');
  });
}
