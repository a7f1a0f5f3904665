/** `<kube-orrery>`: an embed that comes when it is scrolled to, has the height that it needs, and follows its page's theme. */
import { type Command, type EmbedEvent, heightFor, VERSION } from './protocol.ts';

const OPTIONS = 'scenario lesson run from to picture seed view level lang theme speed autoplay caption accent'.split(
  ' ',
);
const EMBED = new URL('embed.html', (document.currentScript as HTMLScriptElement | null)?.src ?? location.href);
const all = new Set<KubeOrrery>();

class KubeOrrery extends HTMLElement {
  static observedAttributes = [...OPTIONS, 'allow-acts'];
  readonly #root = this.attachShadow({ mode: 'open' });
  #frame: HTMLIFrameElement | undefined;
  /** Commands wait here until the frame is ready. */
  #waiting: Command[] | undefined = [];

  connectedCallback(): void {
    all.add(this);
    this.#show();
  }

  disconnectedCallback(): void {
    all.delete(this);
  }

  attributeChangedCallback(name: string, before: string | null, now: string | null): void {
    if (!all.has(this) || before === now) return;
    if (name === 'theme') this.followTheme();
    else this.#show();
  }

  play(): void {
    this.#send({ command: 'play' });
  }

  pause(): void {
    this.#send({ command: 'pause' });
  }

  next(): void {
    this.#send({ command: 'next' });
  }

  previous(): void {
    this.#send({ command: 'previous' });
  }

  seek(to: string | number): void {
    this.#send({ command: 'seek', to });
  }

  act(act: string | object): void {
    this.#send({ command: 'act', act });
  }

  followTheme(): void {
    if (this.#waiting === undefined) this.#send({ command: 'theme', ...themeOf(this) });
  }

  /** Takes what any embed of the page has said. */
  hear(source: unknown, said: EmbedEvent): void {
    const frame = this.#frame;
    if (frame === undefined || source !== frame.contentWindow) {
      if (said.event === 'start' && this.#waiting === undefined) this.#send({ command: 'rest', since: said.since });
      return;
    }
    if (said.event === 'height' && !this.hasAttribute('height')) frame.style.height = `${said.height}px`;
    if (said.event === 'ready') {
      const waiting = this.#waiting ?? [];
      this.#waiting = undefined;
      frame.title = this.getAttribute('label') ?? said.title;
      this.followTheme();
      for (const command of waiting) this.#send(command);
    }
    this.dispatchEvent(new CustomEvent(`orrery-${said.event}`, { detail: said, bubbles: true }));
  }

  #send(command: Command): void {
    if (this.#waiting === undefined) this.#frame?.contentWindow?.postMessage({ orrery: VERSION, ...command }, '*');
    else {
      this.#waiting.push(command);
      if (this.#frame !== undefined) this.#frame.loading = 'eager';
    }
  }

  /** A new frame each time: a new address in the old one would be an entry in the reader's history. */
  #show(): void {
    const frame = document.createElement('iframe');
    const height = this.getAttribute('height') ?? heightFor(this.parentElement?.clientWidth ?? innerWidth);
    frame.style.cssText = `display:block;box-sizing:border-box;width:100%;height:${height}px;margin:1em 0;border:1px solid #8886;border-radius:12px`;
    frame.setAttribute('sandbox', 'allow-scripts allow-popups allow-popups-to-escape-sandbox');
    frame.loading = 'lazy';
    frame.title = this.getAttribute('label') ?? 'Orrery';
    frame.src = addressOf(this);
    this.#waiting ??= [];
    this.#frame = frame;
    this.#root.replaceChildren(frame);
  }
}

function addressOf(element: HTMLElement): string {
  const options = new URLSearchParams();
  for (const name of OPTIONS) {
    const value = element.getAttribute(name);
    if (value === null) continue;
    // A file's address is meant from the author's page.
    options.set(name, name === 'lesson' && value.includes('.') ? new URL(value, document.baseURI).href : value || '1');
  }
  for (const [name, value] of Object.entries(themeOf(element))) options.set(name, value);
  if (element.hasAttribute('allow-acts')) options.set('allow', location.origin);
  return `${EMBED}#${options}`;
}

/** Every site switches themes in its own way, but on all of them light text means a dark page. */
function themeOf(element: HTMLElement): { theme: 'light' | 'dark'; background?: string } {
  const asked = element.getAttribute('theme');
  if (asked === 'light' || asked === 'dark') return { theme: asked };
  const theme = isLight(channelsOf(getComputedStyle(element).color)) ? 'dark' : 'light';
  for (let around: Element | null = element; around !== null; around = around.parentElement) {
    const colour = channelsOf(getComputedStyle(around).backgroundColor);
    if (colour.pop() !== 255) continue;
    if (isLight(colour) !== (theme === 'light')) break;
    return { theme, background: colour.map((channel) => channel.toString(16).padStart(2, '0')).join('') };
  }
  return { theme };
}

const isLight = ([red = 0, green = 0, blue = 0]: readonly number[]): boolean => 3 * red + 6 * green + blue > 1280;

const pixel = document.createElement('canvas').getContext('2d', { willReadFrequently: true });

/** Red, green, blue and alpha of a colour in any notation. */
function channelsOf(colour: string): number[] {
  if (pixel === null) return [];
  pixel.clearRect(0, 0, 1, 1);
  pixel.fillStyle = colour;
  pixel.fillRect(0, 0, 1, 1);
  return [...pixel.getImageData(0, 0, 1, 1).data];
}

function followThemes(): void {
  for (const element of all) element.followTheme();
}

if (customElements.get('kube-orrery') === undefined) {
  customElements.define('kube-orrery', KubeOrrery);
  addEventListener('message', ({ source, data }) => {
    if (data?.orrery === VERSION && data.event) for (const element of all) element.hear(source, data);
  });
  const observer = new MutationObserver(followThemes);
  const observe = (): void => {
    for (const root of [document.documentElement, document.body]) observer.observe(root, { attributes: true });
  };
  if (document.body) observe();
  else addEventListener('DOMContentLoaded', observe);
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', followThemes);
  addEventListener('transitionend', ({ propertyName }) => propertyName.endsWith('color') && followThemes());
}
