/** What a terminal's driver tells of the keys that it gets. */
interface Ends {
  echo(text: string): void;
  /** A whole line, Ctrl-C by itself, or without text Ctrl-D. */
  line(text?: string): void;
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: arrows and other keys that a plain driver has no use for
const SEQUENCES = /\x1b(\[[\d;]*[A-Za-z~]|O.)/g;

/** Makes lines of keys, as the driver of a terminal in a container would: its processes read lines. */
export function lineDiscipline({ echo, line }: Ends): (keys: string) => void {
  const typed: string[] = [];
  const erase = (count: number): void => echo('\b \b'.repeat(typed.splice(-count).length));
  const press = (key: string): void => {
    if (key === '\r' || key === '\n') {
      echo('\n');
      line(typed.splice(0).join(''));
    } else if (key === '\x03') {
      typed.length = 0;
      echo('^C\n');
      line(key);
    } else if (key === '\x04' && typed.length === 0) line();
    else if (key === '\x7f' || key === '\b') erase(1);
    else if (key === '\x15') erase(typed.length);
    else if (key >= ' ') {
      typed.push(key);
      echo(key);
    }
  };
  return (keys) => [...keys.replace(SEQUENCES, '').replaceAll('\r\n', '\n')].forEach(press);
}
