import { FitAddon } from '@xterm/addon-fit';
import { Terminal } from '@xterm/xterm';
import { subtitled } from '../../../words/output.ts';
import { cellsIn } from '../../../words/writing.ts';
import type { Session } from '../../session/session.ts';
import '@xterm/xterm/css/xterm.css';
import { onColoursChanged } from '../../kit/colours.ts';
import { TOUCH } from '../../kit/use-media.ts';
import { broken, rowsOf, squeezed, startOf, tableWidth } from './fold.ts';
import { FAINT, painted, plain, RESET, TYPED, themeIn } from './paint.ts';
import { openStrictly } from './strict-styles.ts';
import { terminalsStore } from './terminals.ts';
import { scrollByTouch } from './touch.ts';

/** The line that is being written, and what stands beside it. */
export interface Draft {
  readonly text: string;
  readonly caret: number;
  readonly hasFocus: boolean;
  /** Behind the cursor, as long as nothing was ever typed. */
  readonly hint: string;
  /** Below the line: completions, or why a paste was refused. */
  readonly note: string;
}

const SAVE_CURSOR = '\x1b7';
const RESTORE_CURSOR = '\x1b8';
const ERASE_BELOW = '\r\x1b[J';
const ERASE_ALL = '\x1bc';
const HOME = '\x1b[H';

const reversed = (text: string): string => [...text].reverse().join('');

/**
 * Draws the current terminal with xterm.js: whole lines once, and the last one anew with what is typed behind it. For a
 * wide table it becomes wider than its host, which then scrolls sideways; all other lines break at the host's edge.
 */
export class Screen {
  private readonly session: Session;
  readonly xterm = new Terminal({
    convertEol: true,
    drawBoldTextInBrightColors: false,
    fontWeightBold: 600,
    scrollback: 5000,
  });
  private readonly fit = new FitAddon();
  private readonly stops: (() => void)[];
  private draft: Draft = { text: '', caret: 0, hasFocus: false, hint: '', note: '' };
  /** How many characters have been drawn for good, and of which edition. */
  private drawn = { edition: -1, length: 0 };
  /** The columns and rows that are in sight. */
  private room = { cols: 80, rows: 24 };
  /** The line breaks that were put between the beginning of the last line and the cursor. */
  private breaks = 0;
  private state: 'idle' | 'drawing' | 'behind' = 'idle';

  constructor(
    session: Session,
    private readonly host: HTMLElement,
    private readonly marked: RegExp | undefined,
    /** The lines that end before this character are put into the scrollback. */
    private readonly since: number,
  ) {
    this.session = session;
    const { xterm } = this;
    const fitIn = (): void => this.fitIn();
    const observer = new ResizeObserver(fitIn);
    xterm.loadAddon(this.fit);
    this.stops = [
      openStrictly(xterm, host),
      onColoursChanged(fitIn),
      terminalsStore(session).subscribe(() => this.draw()),
      () => observer.disconnect(),
      scrollByTouch(xterm),
    ];
    // It draws no cursor until it believes that it has had the focus. The keyboard belongs to the command line.
    for (const type of ['focus', 'blur']) xterm.textarea?.dispatchEvent(new FocusEvent(type));
    xterm.textarea?.setAttribute('tabindex', '-1');
    fitIn();
    observer.observe(host);
    // What passes by while the screen is drawn again must not take the reader back to a table's first columns.
    xterm.onScroll(() => this.state === 'idle' && this.noteWidth());
  }

  close(): void {
    for (const stop of this.stops) stop();
    this.state = 'idle';
    // A write that is under way cannot be called back.
    this.xterm.element?.remove();
    this.xterm.write('', () => this.xterm.dispose());
  }

  show(draft: Draft): void {
    if (draft.text !== this.draft.text) {
      this.xterm.scrollToBottom();
      this.host.scrollTo({ left: 0 });
    }
    this.draft = draft;
    this.xterm.options.cursorInactiveStyle = draft.hasFocus ? 'block' : 'outline';
    this.draw();
  }

  /** Moves a wide table sideways by half a screen. */
  pan(direction: -1 | 1): void {
    this.host.scrollBy({ left: (direction * this.host.clientWidth) / 2 });
  }

  private fitIn(): void {
    const { xterm, fit } = this;
    const style = getComputedStyle(this.host);
    const { fontFamily, fontSize } = style;
    xterm.options.lineHeight = Number(style.getPropertyValue('--terminal-line-height')) || 1.1;
    // xterm.js counts the spacing in whole pixels of the device.
    const letterSpacing = this.host.dataset.dense === undefined ? 0 : -Math.floor(devicePixelRatio);
    xterm.options = { theme: themeIn(this.host), fontFamily, fontSize: Number.parseFloat(fontSize), letterSpacing };
    const proposed = fit.proposeDimensions();
    const { cols, rows } = proposed && proposed.cols + proposed.rows > 0 ? proposed : this.room;
    if (cols !== this.room.cols || rows !== this.room.rows) this.drawn = { edition: -1, length: 0 };
    this.room = { cols, rows };
    terminalsStore(this.session).setState({ size: { columns: cols, rows } });
  }

  /** One write at a time: where the cursor is, is known only when the last one is through. */
  private draw(): void {
    if (this.state !== 'idle') {
      this.state = 'behind';
      return;
    }
    const { shown, edition } = terminalsStore(this.session).getState();
    const { text = '', from = 0, isClosed = true } = shown ?? {};
    const isNew = edition !== this.drawn.edition;
    const fresh = text.slice(isNew ? 0 : Math.max(0, this.drawn.length - from));
    const { cols, rows } = this.room;
    // One column more than is used keeps xterm.js from wrapping a full row by itself.
    const width = Math.max(isNew ? cols + 1 : this.xterm.cols, tableWidth(subtitled(fresh)));
    if (width !== this.xterm.cols || rows !== this.xterm.rows) this.xterm.resize(width, rows);
    const lineStart = fresh.lastIndexOf('\n') + 1;
    const open = fresh.slice(lineStart);
    const isAtPrompt = open.endsWith('$ ');
    // What is too long for a prompt, or has a translation, is not drawn again with every key.
    const isFinal = cellsIn(open) > cols || (isAtPrompt && subtitled(open) !== open);
    const end = isFinal ? fresh.length - (isAtPrompt ? 2 : 0) : lineStart;
    const old = this.since - (from + text.length - fresh.length);
    const away = old > 0 ? fresh.lastIndexOf('\n', old - 1) + 1 : 0;
    const earlier =
      away > 0
        ? painted(squeezed(subtitled(fresh.slice(0, away)), cols), undefined, cols) + '\n'.repeat(rows - 1) + HOME
        : '';
    const lines = squeezed(subtitled(fresh.slice(away, end), text.slice(0, text.length - fresh.length)), cols);
    const recent = painted(lines, this.marked, cols);
    const whole = earlier + recent + (end > lineStart ? '\n' : '');
    // A phone shows so few rows that the end of a long output says nothing about what it is.
    const isReadFromTop =
      isAtPrompt && this.draft.text === '' && recent.split('\n').length >= rows && matchMedia(TOUCH).matches;
    const start = isNew ? ERASE_ALL : this.backToLineStart();
    const last = this.lastLine(isClosed ? '$ ' : fresh.slice(end), text === '');
    this.drawn = { edition, length: from + text.length - (fresh.length - end) };
    this.state = 'drawing';
    this.xterm.write(start + whole + last, () => {
      const isBehind = this.state === 'behind';
      this.state = 'idle';
      this.noteWidth();
      if (isReadFromTop || (whole !== '' && this.marked)) this.scrollBack(isReadFromTop);
      this.condenseFor(fresh.slice(away));
      if (isBehind) this.draw();
    });
  }

  /** Tells the host whether a line that is in sight goes on beyond its edge, and the reader is not typing. */
  private noteWidth(): void {
    const buffer = this.xterm.buffer.active;
    const lines = Array.from({ length: this.xterm.rows }, (_, y) => buffer.getLine(buffer.viewportY + y));
    const isWide = lines.some((line) => cellsIn(line?.translateToString(true).trimEnd() ?? '') > this.room.cols);
    this.host.dataset.wide = `${isWide && this.draft.text === ''}`;
    if (!isWide) this.host.scrollTo({ left: 0 });
  }

  /** The letters move closer together for the first table that does not fit. */
  private condenseFor(text: string): void {
    if (this.host.dataset.dense !== undefined || tableWidth(text) <= this.room.cols + 1) return;
    this.host.dataset.dense = '';
    this.fitIn();
  }

  /** Scrolls back to the first marked line of the last command's output, or else to the command, if that has left the screen. */
  private scrollBack(toCommand: boolean): void {
    const buffer = this.xterm.buffer.active;
    let first: number | undefined;
    let y = buffer.baseY + buffer.cursorY - 1;
    for (; y >= 0; y--) {
      const line = buffer.getLine(y)?.translateToString(true) ?? '';
      if (line.startsWith('$ ')) break;
      if (this.marked?.test(line)) first = y;
    }
    if (first !== undefined && first < buffer.baseY) this.xterm.scrollToLine(Math.max(0, first - 1));
    else if (first === undefined && toCommand && y < buffer.baseY) this.xterm.scrollToLine(Math.max(0, y));
  }

  private backToLineStart(): string {
    const buffer = this.xterm.buffer.active;
    let up = 0;
    let { breaks } = this;
    while (buffer.getLine(buffer.baseY + buffer.cursorY - up)?.isWrapped || breaks-- > 0) up++;
    return '\x1b[A'.repeat(up) + ERASE_BELOW;
  }

  /** It has to fit on the screen, for the cursor cannot go above it. */
  private lastLine(prompt: string, isFirst: boolean): string {
    const { text, caret, hint, note } = this.draft;
    const { cols, rows } = this.room;
    const room = cols * Math.max(rows > 2 ? 2 : 1, rows - 3);
    const before = reversed(startOf(reversed(text.slice(Math.max(0, caret - room), caret)), room));
    const after = startOf(text.slice(caret), room - cellsIn(before));
    const rowsLeft = Math.max(0, Math.ceil((room - cellsIn(before + after)) / cols));
    const noted = note === '' ? [] : rowsOf(note, cols - 1).map((row) => row.trim());
    const below = ['', ...noted.slice(0, rowsLeft)].join('\n');
    const used = cellsIn(plain(prompt));
    const beside = isFirst && text === '' ? startOf(`  ${hint}`, cols - used) : '';
    const head = broken(before, used, cols);
    const tail = broken(before + after, used, cols).slice(head.length);
    this.breaks = head.split('\n').length - 1;
    // The space takes the cursor to the next row when wide letters have filled this one.
    return `${painted(prompt)}${TYPED}${head} \b${SAVE_CURSOR}${tail}${RESET}${FAINT}${beside}${below}${RESTORE_CURSOR}${RESET}`;
  }
}
