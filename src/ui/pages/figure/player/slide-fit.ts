/** Gives a figure the room that its slide has left. Decks scale their slides, so only sizes from the layout count. */
import { CAPTION_LINE, NARRATED_LETTERS } from '../../../../model/figures/size.ts';
import { REVEAL_SLIDE } from '../markers.ts';
import type { FigureView } from '../view.ts';

/** The figure is enlarged as if the slide had this size, which makes a caption 31 px high on a screen of 1280 × 720. */
const NOMINAL = { width: 700, height: 440 };
/** The architecture has much small print, so its caption and buttons are smaller and leave it more room. */
const ARCHITECTURE_ZOOM = 0.75;
/** Of the slide's height. A crowded slide overflows rather than making its figure any smaller. */
const LEAST_SHARE = 0.4;
/** Before enlarging: the column of a caption beside the picture, a letter of a caption, and a row of controls. */
const COLUMN = 210;
const LETTER = 10;
const ROW = 44;
/** The caption is easier to read below the picture, so it moves only for this gain in size. */
const WORTH_A_COLUMN = 1.12;

export function fitToSlide({ host, element, still }: FigureView): void {
  const room = element.parentElement;
  const slide = host.closest<HTMLElement>(`${REVEAL_SLIDE}, .slidev-layout, .slidev-page`);
  if (room === null || slide === null || host.offsetWidth === 0) return;
  const whole = heightOfSlide(slide);
  room.style.height = `${whole}px`;
  const free = Math.max(LEAST_SHARE * whole, 2 * whole - heightOfContent(slide, host));
  room.style.height = `${free}px`;
  const usual = Math.min(whole / NOMINAL.height, slide.offsetWidth / NOMINAL.width);
  const zoom = still?.controls.parts ? ARCHITECTURE_ZOOM * usual : usual;
  const width = room.offsetWidth / zoom;
  const height = free / zoom;
  Object.assign(element.style, { width: `${width}px`, height: `${height}px`, transform: `scale(${zoom})` });
  element.dataset.slide = 'below';
  if (still === undefined) return;

  const captionHeight = Math.ceil(((still.letters ?? NARRATED_LETTERS) * LETTER) / width) * CAPTION_LINE + 8;
  const rowsHeight = ROW * element.querySelectorAll('.row, .panel, footer').length;
  // The architecture's buttons go with its caption.
  const rowsBelowColumn = still.controls.parts ? 0 : rowsHeight;
  const above = Math.min(width / still.wide.width, (height - captionHeight - rowsHeight) / still.wide.height);
  const beside = Math.min((width - COLUMN) / still.wide.width, (height - rowsBelowColumn) / still.wide.height);
  element.style.setProperty('--caption-height', `${captionHeight}px`);
  element.style.setProperty('--column', `${COLUMN}px`);
  if (still.letters !== 0 && beside > WORTH_A_COLUMN * above) element.dataset.slide = 'beside';
}

/** In reveal.js, a slide is only as high as its content, and the element around all slides has the deck's height. */
function heightOfSlide(slide: HTMLElement): number {
  const slides = slide.closest<HTMLElement>('.reveal .slides');
  if (slides === null) return slide.offsetHeight;
  // The variable may be a percentage, but it is all that a printout has.
  return Number.parseFloat(slides.style.height || getComputedStyle(slides).getPropertyValue('--slide-height'));
}

function topOf(element: Element | null): number {
  return element instanceof HTMLElement ? element.offsetTop + topOf(element.offsetParent) : 0;
}

/** From the top of the slide to the end of the figure's column, with the slide's padding. */
function heightOfContent(slide: HTMLElement, host: HTMLElement): number {
  const { paddingTop, paddingBottom } = getComputedStyle(slide);
  let top = topOf(slide) + Number.parseFloat(paddingTop);
  let bottom = top;
  for (let inner = host; inner !== slide && inner.parentElement; inner = inner.parentElement) {
    const inFlow = [...inner.parentElement.children].filter(
      (one): one is HTMLElement => one instanceof HTMLElement && /static|relative/.test(getComputedStyle(one).position),
    );
    // Centred content that is too high sticks out at the top as well.
    top = Math.min(top, topOf(inner));
    bottom = Math.max(bottom, ...inFlow.map((one) => topOf(one) + one.offsetHeight));
  }
  return bottom - top + Number.parseFloat(paddingTop) + Number.parseFloat(paddingBottom);
}
