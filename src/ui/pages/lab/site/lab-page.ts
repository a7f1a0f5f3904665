/** A lab in somebody's site: the bars below its blocks, and the panel, which is loaded with the first press. */
import { pageName } from '../../../../labs/page-name.ts';
import { loadFile } from '../../../kit/load-file.ts';
import { channelsOf, isLight } from '../../../kit/page-colours.ts';
import { store, stored } from '../../../kit/stored.ts';
import type { LabPanel } from '../api.ts';
import { Bars } from './bars.ts';
import type { Dock, DockScope } from './dock.ts';
import { button, element, sheetOf } from './dom.ts';
import rules from './lab.css?inline';
import type { LabOptions } from './options.ts';
import { type BlockReader, readerFor, USUAL_READER } from './reader.ts';
import type { SiteWords } from './words.ts';

const isDarkAt = (around: Element): boolean => isLight(channelsOf(getComputedStyle(around).color));

export class LabPage {
  readonly #options: LabOptions;
  readonly #words: SiteWords;
  readonly #bars: Bars;
  readonly #host = element('div');
  readonly #launcher: HTMLElement;
  #dock: Dock | undefined;
  #panel: LabPanel | undefined;
  /** Presses wait here until the panel is ready. */
  #waiting: ((panel: LabPanel) => void)[] = [];
  /** There is none yet, or another tab has the lab, or the panel has failed. */
  #needsPanel = true;
  #pressed: HTMLElement | undefined;
  #page = '';
  /** Blocks get no buttons until the settings have been read. */
  #reader: BlockReader | undefined;

  constructor(options: LabOptions, words: SiteWords) {
    const styles = sheetOf(rules);
    this.#options = options;
    this.#words = words;
    this.#bars = new Bars(
      this.#words,
      styles,
      (pressed, use) => this.press(pressed, use),
      (command) => this.#panel?.asksFor(command) ?? this.#reader?.asksFor(command, this.#page) === true,
    );
    const open = button('', this.#words.cluster, (pressed) => this.press(pressed, (panel) => panel.focus()));
    this.#launcher = element('div', { className: 'ours launcher' }, open);
    const root = this.#host.attachShadow({ mode: 'open' });
    root.adoptedStyleSheets = [styles];
    root.append(this.#launcher);
    this.#host.style.setProperty('display', 'contents', 'important');
    if (options.settings === undefined) this.#reader = USUAL_READER;
    else void this.#readSettings(options.settings);
    this.scan();
    if (stored('sessionStorage', options.key) !== undefined) void this.#open();
  }

  async #readSettings(address: string): Promise<void> {
    this.#reader = await readerFor(address, this.#options.home).catch((error) => {
      console.error(error);
      return USUAL_READER;
    });
    this.scan();
  }

  /** Follows whatever the site's own scripts have changed, up to showing another page. */
  scan(): void {
    const { root } = this.#options;
    const { pathname, hash } = location;
    const path = pathname.startsWith(root.pathname) ? pathname.slice(root.pathname.length) : pathname;
    // Docsify has the page's path in the fragment.
    const page = pageName(hash.startsWith('#/') ? hash.slice(1).replace(/\?.*/, '') : path);
    const isTurned = page !== this.#page;
    this.#page = page;
    if (this.#reader !== undefined) this.#bars.scan(page, this.#reader);
    if (!this.#host.isConnected) {
      // A frame loads anew when it is put back into a page.
      this.#panel = undefined;
      document.body.append(this.#host);
    }
    if (isTurned) {
      this.#panel?.turnPage();
      this.#dock?.layOut();
    }
    this.#showLauncher();
    this.followTheme();
  }

  followTheme(): void {
    this.#bars.followTheme(isDarkAt);
    for (const own of [this.#launcher, this.#dock?.element]) own?.toggleAttribute('data-dark', isDarkAt(document.body));
    this.#panel?.followTheme();
  }

  press(pressed: HTMLElement, use: (panel: LabPanel) => void): void {
    this.#pressed = pressed;
    void this.#open(pressed);
    if (this.#panel === undefined) this.#waiting.push(use);
    else use(this.#panel);
  }

  /** Whether the reader has begun this lab, so that links to their computer mean the lab's laptop. */
  get isBegun(): boolean {
    return this.#dock !== undefined || stored('localStorage', this.#options.key) !== undefined;
  }

  serves(host: string): boolean {
    return this.#panel?.serves(host) === true;
  }

  /** The browser has kept this page while the reader worked in another one. */
  resume(): void {
    this.#needsPanel = true;
    if (stored('sessionStorage', this.#options.key) === undefined) this.#close();
    else void this.#open();
  }

  async #open(pressed?: HTMLElement): Promise<void> {
    for (const where of ['localStorage', 'sessionStorage'] as const) store(where, this.#options.key, 'begun');
    const dock = this.#dock ?? (await this.#loadDock());
    if (dock === undefined) return;
    if (!dock.isOpen) {
      dock.isOpen = true;
      // The page has just been laid out anew, or a sheet has come over it.
      pressed?.scrollIntoView({ block: 'nearest' });
    }
    if (this.#needsPanel) this.#load(dock);
    this.#panel?.see(true);
    this.#showLauncher();
  }

  /** If that fails, the launcher says so, and the next press tries again. */
  async #loadDock(): Promise<Dock | undefined> {
    const scope = window as DockScope;
    if (scope.OrreryLabDock === undefined) await loadFile(`${this.#options.home}lab-dock.js`).catch(console.error);
    const words = this.#words;
    this.#dock ??=
      scope.OrreryLabDock && new scope.OrreryLabDock(this.#host.shadowRoot as ShadowRoot, this.#options, words);
    this.#launcher.firstElementChild?.replaceChildren(this.#dock ? words.cluster : words.notLoaded);
    if (this.#dock === undefined) this.#lose();
    this.followTheme();
    return this.#dock;
  }

  #close(): void {
    store('sessionStorage', this.#options.key);
    if (this.#dock !== undefined) this.#dock.isOpen = false;
    this.#panel?.see(false);
    this.#showLauncher();
  }

  #leave(): void {
    window.focus();
    (this.#pressed?.isConnected ? this.#pressed : this.#launcher.querySelector('button'))?.focus();
  }

  #showLauncher(): void {
    this.#launcher.hidden = this.#dock?.isOpen === true || !(this.#bars.count > 0 || this.isBegun);
  }

  #load(dock: Dock, copy?: string): void {
    const { key, home, settings } = this.#options;
    const close = (): void => {
      this.#close();
      this.#leave();
    };
    this.#panel = undefined;
    this.#needsPanel = false;
    dock.load({
      key,
      home,
      settings,
      copy,
      page: () => this.#page,
      texts: () => this.#bars.texts,
      isDark: () => isDarkAt(document.body),
      ready: (panel) => this.#ready(dock, panel),
      fail: (error) => {
        console.error(error);
        this.#lose();
        dock.showFailure(() => this.#load(dock), close);
      },
      show: (states) => this.#bars.show(states),
      lose: () => this.#lose(),
      reopen: (text) => this.#load(dock, text),
      close,
      leave: () => this.#leave(),
    });
  }

  #ready(dock: Dock, panel: LabPanel): void {
    this.#panel = panel;
    dock.uncover();
    panel.see(dock.isOpen);
    panel.turnPage();
    this.#bars.show();
    for (const use of this.#waiting.splice(0)) use(panel);
  }

  #lose(): void {
    this.#needsPanel = true;
    this.#panel = undefined;
    this.#waiting = [];
    this.#dock?.uncover();
    this.#bars.show({});
  }
}
