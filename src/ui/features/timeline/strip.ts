import { onColoursChanged } from '../../kit/colours.ts';
import { preferences } from '../../session/preferences.ts';
import type { Session } from '../../session/session.ts';

/** A canvas that is drawn again, not too often, when the run goes on, the theme changes or it gets another size. */
export abstract class Strip {
  protected readonly session: Session;
  protected readonly canvas: HTMLCanvasElement;
  /** In CSS pixels, as of the last drawing. */
  protected width = 0;
  #frame = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #drawnAt = 0;

  constructor(session: Session, canvas: HTMLCanvasElement) {
    this.session = session;
    this.canvas = canvas;
  }

  /** Real ms between two drawings. */
  protected get everyMs(): number {
    return 33;
  }

  protected abstract paint(): void;

  /** Colours that were read from the page are not valid any more. */
  protected abstract forgetColours(): void;

  /** Draws from now on, and when what `more` subscribes to changes; the result ends it. */
  start(...more: ((redraw: () => void) => () => void)[]): () => void {
    const redraw = (): void => this.ask();
    const recolour = (): void => {
      this.forgetColours();
      this.ask();
    };
    const dark = matchMedia('(prefers-color-scheme: dark)');
    dark.addEventListener('change', recolour);
    const sizes = new ResizeObserver(redraw);
    sizes.observe(this.canvas);
    // The font may come after the first drawing. Asking for it forces a layout, unless a frame has just made one.
    requestAnimationFrame(() => setTimeout(() => document.fonts.ready.then(recolour)));
    const stops = [
      this.session.mirror.subscribe('record', redraw),
      this.session.mirror.subscribe('now', redraw),
      preferences.subscribe(recolour),
      onColoursChanged(recolour),
      ...more.map((subscribe) => subscribe(redraw)),
    ];
    this.ask();
    return () => {
      for (const stop of stops) stop();
      sizes.disconnect();
      dark.removeEventListener('change', recolour);
      cancelAnimationFrame(this.#frame);
      clearTimeout(this.#timer);
    };
  }

  protected ask(): void {
    if (this.#frame !== 0) return;
    clearTimeout(this.#timer);
    // Waiting frame by frame would keep the whole browser awake.
    const waitMs = this.#drawnAt + this.everyMs - performance.now();
    if (waitMs >= 1) this.#timer = setTimeout(() => this.ask(), waitMs);
    else
      this.#frame = requestAnimationFrame((wallMs) => {
        this.#frame = 0;
        this.#drawnAt = wallMs;
        this.paint();
      });
  }

  /** Gives the canvas its size, sharp on every screen. Null when there is nothing to draw on. */
  protected fit(height: number): CanvasRenderingContext2D | null {
    const { canvas } = this;
    const ratio = devicePixelRatio;
    this.width = canvas.clientWidth;
    const width = Math.round(this.width * ratio);
    const tall = Math.round(height * ratio);
    if (canvas.width !== width || canvas.height !== tall) {
      canvas.width = width;
      canvas.height = tall;
    }
    const context = this.width === 0 ? null : canvas.getContext('2d');
    context?.setTransform(ratio, 0, 0, ratio, 0, 0);
    return context;
  }
}
