import { isPlaceholder } from '../../kit/task-words.ts';
import type { Session } from '../../session/session.ts';
import { historyOf, remember, unsentStore } from '../../session/typed.ts';
import type { Screen } from './screen.ts';
import { terminalsStore, type } from './terminals.ts';
import { TEXT } from './text.ts';

const MOST_PASTED = 1_000_000;
const MOST_OFFERS = 40;
/** It is sent instead of a password, which would otherwise be saved and shared with the run. */
const ANY_PASSWORD = '********';

/**
 * Edits the line before it is sent. It is an ordinary input, so that screen readers, phones and input methods work as
 * everywhere; the screen shows what stands in it.
 */
export class CommandLine {
  private readonly listening = new AbortController();
  /** How far back in the history; 0 is the new line, which is kept meanwhile. */
  private back = 0;
  private newLine = '';
  private note = '';
  private lastKey = '';
  /** What is being typed is neither shown nor kept. */
  private isPassword = false;

  private readonly keys: Readonly<Record<string, () => void>> = {
    Enter: () => this.enter(),
    ArrowUp: () => this.recallEarlier(),
    ArrowDown: () => this.recall(this.back - 1),
    PageUp: () => this.screen.xterm.scrollPages(-1),
    PageDown: () => this.screen.xterm.scrollPages(1),
    Tab: () => void this.complete(),
    '^a': () => this.set('', this.input.value),
    '^c': () => this.send('\x03'),
    '^d': () =>
      this.input.value === '' ? type(this.session, '\x04') : this.set(this.before, this.after.replace(/^./u, '')),
    '^e': () => this.set(this.input.value),
    '^k': () => this.set(this.before),
    '^l': () => this.screen.xterm.clear(),
    '^r': () => this.search(),
    '^u': () => this.set('', this.after),
  };

  constructor(
    private readonly session: Session,
    private readonly input: HTMLInputElement,
    private readonly screen: Screen,
    private readonly announce: (note: string) => void,
    private readonly onEdit?: (beforeCaret: string) => void,
  ) {
    const { signal } = this.listening;
    const { xterm } = screen;
    input.addEventListener('keydown', (event) => this.press(event), { signal });
    for (const name of ['input', 'keyup', 'selectionchange', 'focus', 'blur'])
      input.addEventListener(name, () => this.show(), { signal });
    input.parentElement?.addEventListener('paste', (event) => this.paste(event), { signal, capture: true });
    // Whoever has selected something wants to copy it; any other key belongs to the line.
    input.parentElement?.addEventListener('click', () => xterm.hasSelection() || input.focus(), { signal });
    xterm.attachCustomKeyEventHandler((event) => {
      const isCopying = (event.ctrlKey || event.metaKey) && xterm.hasSelection();
      if (event.type !== 'keydown' || isCopying) return false;
      xterm.clearSelection();
      input.focus();
      this.press(event);
      return false;
    });
    const terminals = terminalsStore(session);
    this.isPassword = terminals.getState().shown?.wantsPassword === true;
    const stopAsking = terminals.subscribe(({ shown }, before) => {
      if (shown?.wantsPassword !== before.shown?.wantsPassword) this.expectPassword(shown?.wantsPassword === true);
    });
    signal.addEventListener('abort', stopAsking);
    const unsent = unsentStore(session);
    this.set(unsent.getState().command);
    // A stored command comes back only when its cluster has been opened.
    const stop = unsent.subscribe(({ command }) => command === input.value || this.set(command));
    signal.addEventListener('abort', stop);
  }

  close(): void {
    this.listening.abort();
  }

  enter(): void {
    this.send(`${this.input.value}\n`);
  }

  /** Puts a whole word in the place of the one that is being typed. */
  choose(word: string): void {
    this.replaceWord(/[/=]$/.test(word) ? word : `${word} `);
  }

  /** Puts a command at the prompt without running it. The cursor takes the place of its dots, if it has any. */
  offer(command: string): void {
    const words = command.split(' ');
    // On a touch screen it ends before a word such as NAME, so that the names are offered, and then its other words.
    const known = this.onEdit && words.some(isPlaceholder) ? words.slice(0, words.findIndex(isPlaceholder)) : words;
    const [before = '', ...after] = command.includes('…') ? command.split('…') : [`${known.join(' ')} `];
    // On a touch screen the keyboard opens only for the dots. Other words can be tapped.
    if (before !== '' && (after.length > 0 || !this.onEdit)) this.input.focus();
    this.set(before, after.join('…'));
  }

  /** Takes keys that were pressed elsewhere. Each line feed enters its line. */
  typeText(text: string): void {
    if (text === '') return;
    remember(this.session, [this.input.value]);
    for (const [i, line] of text.split('\n').entries()) {
      if (i > 0) this.enter();
      this.set(line, '');
    }
  }

  recallEarlier(): void {
    this.recall(this.back + 1);
  }

  eraseWord(): void {
    this.set(this.before.replace(/\S*\s*$/, ''), this.after);
  }

  private expectPassword(isPassword: boolean): void {
    // Half a password must not appear at the next prompt.
    if (this.isPassword) this.input.value = '';
    this.isPassword = isPassword;
    this.show();
  }

  private replaceWord(text: string, note?: string): void {
    this.set(this.before.slice(0, this.before.lastIndexOf(' ') + 1) + text, this.after, note);
  }

  private get before(): string {
    return this.input.value.slice(0, this.input.selectionStart ?? undefined);
  }

  private get after(): string {
    return this.input.value.slice(this.input.selectionEnd ?? 0);
  }

  private set(before: string, after = '', note = ''): void {
    this.input.value = before + after;
    this.input.setSelectionRange(before.length, before.length);
    this.note = note;
    this.announce(note);
    this.show();
  }

  private show(): void {
    const { input, note } = this;
    const hasFocus = document.activeElement === input;
    if (this.isPassword) {
      this.screen.show({ text: '', caret: 0, hasFocus, hint: '', note: '' });
      return;
    }
    this.screen.show({ text: input.value, caret: this.before.length, hasFocus, hint: TEXT.hint, note });
    this.onEdit?.(this.before);
    const unsent = unsentStore(this.session);
    if (unsent.getState().command !== input.value) unsent.setState({ command: input.value });
  }

  private press(event: KeyboardEvent): void {
    const { key, ctrlKey, shiftKey, altKey } = event;
    const isLeaving = key === 'Tab' && (shiftKey || this.input.value === '' || this.lastKey === 'Escape');
    const action = this.keys[ctrlKey ? `^${key}` : key];
    this.lastKey = key;
    this.note = '';
    if (this.input.value === '' && (key === 'ArrowLeft' || key === 'ArrowRight'))
      this.screen.pan(key === 'ArrowLeft' ? -1 : 1);
    if (action === undefined || isLeaving || altKey) return;
    event.preventDefault();
    action();
  }

  private send(typed: string): void {
    const text = this.isPassword ? typed.replace(/^.+(?=\n)/, ANY_PASSWORD) : typed;
    if (!this.isPassword) remember(this.session, text.split('\n').slice(-101, -1));
    this.isPassword = false;
    this.back = 0;
    type(this.session, text);
    this.set('');
    this.screen.xterm.scrollToBottom();
  }

  private recall(back: number): void {
    if (this.back === 0) this.newLine = this.input.value;
    this.back = Math.min(historyOf(this.session).length, Math.max(0, back));
    this.set(historyOf(this.session)[historyOf(this.session).length - this.back] ?? this.newLine);
  }

  /** Goes back to the next line that has in it what was typed. */
  private search(): void {
    const wanted = this.back === 0 ? this.input.value : this.newLine;
    const at = historyOf(this.session)
      .slice(0, historyOf(this.session).length - this.back)
      .findLastIndex((line) => line.includes(wanted));
    if (at >= 0) this.recall(historyOf(this.session).length - at);
  }

  /** Of several lines all run but the last, which waits for Enter. */
  private paste(event: ClipboardEvent): void {
    event.preventDefault();
    event.stopPropagation();
    const { before, after } = this;
    const pasted = event.clipboardData?.getData('text') ?? '';
    this.input.focus();
    if (pasted.length > MOST_PASTED) {
      this.set(before, after, TEXT.tooLong((pasted.length / 1e6).toFixed(1)));
      return;
    }
    const text = before + pasted.replace(/\r\n?/g, '\n').replace(/(?![\n\t])\p{Cc}/gu, '');
    const end = text.lastIndexOf('\n') + 1;
    if (end > 0) this.send(text.slice(0, end));
    this.set(text.slice(end), after);
  }

  private async complete(): Promise<void> {
    const line = this.before;
    const found = await this.session.source.query({
      ask: 'completions',
      id: terminalsStore(this.session).getState().current,
      line,
    });
    if (line !== this.before || !found?.length) return;
    const start = commonStart(found);
    if (found.length === 1) return this.choose(start);
    const more = found.length > MOST_OFFERS ? [TEXT.more(found.length - MOST_OFFERS)] : [];
    this.replaceWord(start, [...found.slice(0, MOST_OFFERS), ...more].join('  '));
  }
}

function commonStart([first = '', ...others]: readonly string[]): string {
  let length = first.length;
  for (const other of others) while (!other.startsWith(first.slice(0, length))) length--;
  return first.slice(0, length);
}
