/** The box that holds the panel: beside the text, or a sheet at the bottom of a narrow window. */
import { uncached } from '../../../../loading/updates.ts';
import { loadFile } from '../../../kit/load-file.ts';
import { store, stored } from '../../../kit/stored.ts';
import type { LabSite } from '../api.ts';
import rules from './dock.css?inline';
import { button, element, sheetOf } from './dom.ts';
import { BUILD, frameFor } from './frame.ts';
import type { LabOptions } from './options.ts';
import { takeRoom, windowWidth } from './room.ts';
import { DOCK_WORDS, type DockWords, type SiteWords } from './words.ts';

const SHEET_BELOW_WIDTH = 900;
/** In pixels, for the panel and for what is left of the page. */
const LEAST = { beside: 380, sheet: 200 };
const LEFT = { beside: 320, sheet: 72 };
const USUAL_SHARE = { beside: 0.5, sheet: 0.56 };
const KEY_STEP = 32;
const MORE = ['ArrowLeft', 'ArrowUp'];
const LESS = ['ArrowRight', 'ArrowDown'];

type Form = keyof typeof LEAST;

const formNow = (): Form => (windowWidth() < SHEET_BELOW_WIDTH ? 'sheet' : 'beside');
const wholeOf = (form: Form): number => (form === 'sheet' ? innerHeight : windowWidth());
const keyOf = (form: Form): string => `orrery.lab-size ${form}`;

export interface DockScope {
  /** Left by `lab-dock.js`. */
  OrreryLabDock?: typeof Dock;
}

/** Loading `lab-dock.js` again replaces it. */
const latest = (): typeof Dock => (window as DockScope).OrreryLabDock ?? Dock;

export class Dock {
  static readonly build = BUILD;
  static readonly frameFor = frameFor;
  readonly element: HTMLElement;
  /** It lies over the frame while it has any content. */
  readonly #cover = element('div', { className: 'cover', role: 'status' });
  readonly #edge: HTMLElement;
  readonly #shares: Partial<Record<Form, number>> = {};
  readonly #options: LabOptions;
  readonly #words: SiteWords & DockWords;
  #frame: HTMLElement | undefined;
  #build = BUILD;
  #size = 0;

  constructor(root: ShadowRoot, options: LabOptions, ofSite: SiteWords) {
    const words = { ...DOCK_WORDS, ...ofSite };
    this.#options = options;
    this.#words = words;
    const edge = element('div', { className: 'edge', role: 'separator', tabIndex: 0, ariaLabel: words.resize });
    this.#edge = edge;
    this.element = element(
      'aside',
      { className: 'ours dock', ariaLabel: words.cluster, hidden: true },
      this.#cover,
      edge,
    );
    root.adoptedStyleSheets = [...root.adoptedStyleSheets, sheetOf(rules)];
    root.append(this.element);
    edge.onpointerdown = ({ pointerId }) => edge.setPointerCapture(pointerId);
    edge.onpointermove = ({ pointerId, clientX, clientY }) => {
      const { right, bottom } = this.element.getBoundingClientRect();
      if (edge.hasPointerCapture(pointerId)) this.#resize(formNow() === 'sheet' ? bottom - clientY : right - clientX);
    };
    edge.onkeydown = (event) => {
      if (![...MORE, ...LESS].includes(event.key)) return;
      event.preventDefault();
      this.#resize(this.#size + (MORE.includes(event.key) ? KEY_STEP : -KEY_STEP));
    };
    addEventListener('resize', ({ isTrusted }) => isTrusted && this.layOut());
  }

  get isOpen(): boolean {
    return !this.element.hidden;
  }

  set isOpen(isOpen: boolean) {
    this.element.hidden = !isOpen;
    this.layOut();
  }

  /** Starts the panel anew, in a new frame, and from the latest build that is known. */
  load(site: Omit<LabSite, 'build' | 'showProgress'>): void {
    const { build, frameFor } = latest();
    const isUpdate = build !== this.#build;
    this.#build = build;
    const isOutdated = async (): Promise<boolean> => {
      await loadFile(uncached(`${site.home}lab-dock.js`)).catch(() => {});
      return latest().build !== build;
    };
    const fail = async (error: unknown): Promise<void> => {
      const frame = this.#frame;
      const isNewer = await isOutdated();
      if (frame !== this.#frame) return;
      if (isNewer) this.load(site);
      else site.fail(error);
    };
    const whole: LabSite = { ...site, build, isOutdated, fail, showProgress: (share) => this.#showProgress(share) };
    this.#frame?.remove();
    this.#frame = frameFor(whole, this.#options, this.#words.cluster);
    this.#cover.replaceChildren(isUpdate ? this.#words.updated : this.#words.starting);
    this.element.prepend(this.#frame);
  }

  uncover(): void {
    this.#cover.replaceChildren();
  }

  showFailure(onRetry: () => void, onClose: () => void): void {
    const { notLoaded, retry, close } = this.#words;
    this.#cover.replaceChildren(notLoaded, button('main', retry, onRetry), button('', close, onClose));
  }

  #showProgress(share: number): void {
    const { replaying } = this.#words;
    const bar = this.#cover.querySelector('progress') ?? element('progress', { ariaLabel: replaying });
    if (!bar.isConnected) this.#cover.replaceChildren(replaying, bar);
    bar.value = share;
  }

  #resize(size: number): void {
    const form = formNow();
    this.#shares[form] = size / wholeOf(form);
    store('localStorage', keyOf(form), String(this.#shares[form]));
    this.layOut();
  }

  layOut(): void {
    const form = formNow();
    const share = this.#shares[form] ?? (Number(stored('localStorage', keyOf(form))) || USUAL_SHARE[form]);
    const most = wholeOf(form) - LEFT[form];
    const size = Math.round(Math.min(most, Math.max(LEAST[form], share * wholeOf(form))));
    this.#size = size;
    this.element.classList.toggle('sheet', form === 'sheet');
    this.element.style.setProperty('--size', `${size}px`);
    Object.assign(this.#edge, {
      ariaOrientation: form === 'sheet' ? 'horizontal' : 'vertical',
      ariaValueNow: size,
      ariaValueMin: LEAST[form],
      ariaValueMax: most,
    });
    const taken = this.isOpen ? size : 0;
    if (form === 'sheet') takeRoom(0, taken);
    else takeRoom(taken, 0);
  }
}
