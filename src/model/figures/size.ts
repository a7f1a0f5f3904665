/**
 * How large a figure is. It follows from the text alone, without a YAML parser, so that the small script in a page can
 * reserve the room before anything else has loaded.
 */
import { panelRowsOf } from './panel.ts';

/** A figure is drawn for one of two widths. Its player chooses by the room that it has. */
export type FigureLayout = 'wide' | 'narrow';

/** The least width of the wide layout. */
export const WIDE_FROM = 620;
export const PADDING = 16;
/** Between parts that lie above each other. */
const ROW_GAP = 28;
export const CAPTION_LINE = 24;
/** The room for a sentence that is not known beforehand. */
export const NARRATED_LETTERS = 130;

export interface FigureSize {
  /** Of the picture. */
  readonly width: number;
  readonly height: number;
  readonly captionHeight: number;
  /** The button stands beside the picture. */
  readonly hasSideButton: boolean;
  /** Several controls stand together in so many rows below the caption. */
  readonly panelRows: number;
  /** What has a row of its own above the bar at the bottom. */
  readonly rows: readonly ('prompt' | 'task' | 'button' | 'control')[];
  /** The picture of an idea is scaled to the figure's width. */
  readonly isPicture: boolean;
  /** With the controls and the border, as a sum in CSS. */
  readonly total: string;
}

/** These take the whole width, below the other parts. */
export const isStrip = (part: string): boolean => /^(output|terminal|logs|events)$/.test(part);

/** Neighbours of one kind share a column, such as `pods/stable pods/canary`. The clock stands with the users. */
const columnsOf = (parts: readonly string[]): string[] =>
  parts
    .filter((part) => !isStrip(part) && !(part === 'clock' && parts.includes('users')))
    .join(' ')
    .match(/(\w+\/)\S+( \1\S+)*|\S+/g) ?? [];

/** Columns stand side by side if each of them gets this much. */
const areSideBySide = (columns: readonly string[], width: number): boolean =>
  width >= 500 && columns.length * 160 <= width;

/** The height that a column or a strip gets beside others, or above and below them. */
export function heightOfPart(part: string, isBeside: boolean, isAlone: boolean): number {
  const { length } = part.split(' ');
  if (isStrip(part)) return part === 'terminal' ? 170 : 116;
  if (/^(users|counter|clock)$/.test(part)) return isBeside ? 132 : 48;
  if (/^(pods|zones)\b/.test(part) && isBeside && isAlone) return 164;
  if (part === 'probes') return 80;
  if (/^(pods|zones)\b/.test(part)) return Math.max(part === 'zones' ? 3 : 2, length) * (isBeside ? 112 : 100);
  if (/^[a-z]+s$/.test(part) && part !== 'ingress') return isBeside ? 132 : 112;
  return (isBeside ? 100 : 64) * length;
}

/** The lines that belong to a key at the top level, without the key and without comments. */
const section = (text: string, key: string): string | undefined =>
  new RegExp(`^${key} *:(.*(\\n(?![a-z]).*)*)`, 'm').exec(text)?.[1]?.replace(/(^|\s)#.*/g, '');

/** The parts that `show` names, and those that other keys bring with them. */
export function partsIn(text: string): string[] {
  const has = (key: string): boolean => section(text, key) !== undefined;
  const written = section(text, 'show')
    ?.toLowerCase()
    .match(/\w[\w./-]*/g) ?? ['map'];
  const parts = written.flatMap((part) => (part === 'map' ? ['nodes', 'pods', 'users'] : part));
  const more = [
    has('counter') && !parts.includes('users') && 'counter',
    has('task') && !has('button') && !parts.includes('output') && 'terminal',
  ];
  return [...new Set([...parts, ...more])].filter((part) => part !== false);
}

/** Pods are drawn on the map as soon as it matters where they run, or whose they are among several workloads. */
export function usesMap(text: string): boolean {
  const view = section(text, 'view')?.trim();
  if (view !== undefined) return view === 'map' && section(text, 'show') === undefined;
  const parts = partsIn(text);
  const workloads = parts.filter((part) => /^(deploy(ment)?|statefulset|sts|daemonset|ds|job)\//.test(part));
  return (
    /^(layers *:|interactive *: *(true|yes|on))/m.test(text) ||
    parts.some((part) => /^nodes?\b/.test(part)) ||
    (parts.includes('pods') && workloads.length > 1)
  );
}

/** Until a map has been measured, it has room for two rows. */
const MAP_HEIGHT = 360;

/** What a build has measured, where the text alone allows only an estimate. */
export interface Measured extends Readonly<Record<FigureLayout, { readonly height: number }>> {
  /** Of its longest caption. */
  readonly letters?: number;
}

export function sizeOf(source: string, layout: FigureLayout, measured?: Measured): FigureSize {
  const text = source.replace(/\r/g, '');
  const has = (key: string): boolean => section(text, key) !== undefined;
  const isWide = layout === 'wide';
  const isPicture = /idea\/|labels/.test(section(text, 'view') ?? '');
  const parts = partsIn(text);
  const isMap = usesMap(text);
  const cards = columnsOf(parts);
  const panelRows = panelRowsOf((key) => section(text, key), layout);
  const hasSideButton = panelRows === 0 && isWide && has('button') && !has('view') && cards.length < 3 && !isMap;
  const width = isPicture ? (isWide ? 960 : 480) : hasSideButton ? 540 : isWide ? 680 : isMap ? 340 : 320;
  const isBeside = areSideBySide(cards, width);
  const heights = (some: string[]): number[] => some.map((part) => heightOfPart(part, isBeside, cards.length === 1));
  const bands = [
    ...(isMap ? [MAP_HEIGHT] : isBeside && cards[0] ? [Math.max(...heights(cards))] : heights(cards)),
    ...heights(parts.filter(isStrip)),
  ];
  const needed = bands.reduce((sum, band) => sum + band + ROW_GAP, 2 * PADDING - ROW_GAP);
  const asked = section(text, 'height')?.match(/\d+/g)?.map(Number);
  const height = isPicture
    ? (measured?.[layout].height ?? (isWide ? 540 : 660))
    : (asked?.at(isWide ? 0 : -1) ??
      (has('view') && !isMap ? (isWide ? 480 : 560) : (measured?.[layout].height ?? needed)));
  const captions = [
    section(text, 'captions')?.split(/^[ -]*\w[\w /=.-]*:/m) ?? [],
    text.match(/- say:.*/g) ?? [],
  ].flat();
  const letters =
    measured?.letters ?? Math.max(NARRATED_LETTERS, ...captions.map((one) => one.trim().replace(/\s+/g, ' ').length));
  const captionHeight = letters && Math.ceil(letters / (isWide ? 68 : 33)) * CAPTION_LINE + 8;
  const runs = has('run') || has('until');
  const rows = (
    [
      has('task') && !has('button') && 'prompt',
      has('task') && (runs || !isWide) && 'task',
      panelRows === 0 && has('button') && !hasSideButton && runs && !isWide && 'button',
      panelRows === 0 && (has('switch') || has('slider')) && !isWide && 'control',
    ] as const
  ).filter((row) => row !== false);
  // A picture grows with its column up to a limit, and has a margin of its own.
  const own = isPicture ? `min(100cqw - 18px,${0.9 * width}px)*${height / width} + 28` : height;
  return {
    width,
    height,
    captionHeight,
    hasSideButton,
    panelRows,
    rows,
    isPicture,
    total: `${own}px + ${captionHeight + 44 * (rows.length + panelRows) + 52}px`,
  };
}

export type FigureSizes = Readonly<Record<FigureLayout, FigureSize>>;

/** Gives a figure's sizes, and reserves that room in its page. */
export type Measuring = (drawn?: Measured) => FigureSizes;

export const sizesOf = (text: string, measured?: Measured): FigureSizes => ({
  wide: sizeOf(text, 'wide', measured),
  narrow: sizeOf(text, 'narrow', measured),
});

/** A height in CSS that is right for both layouts, inside an element with `container-type: inline-size`. */
export function heightRule({ wide, narrow }: FigureSizes): string {
  const step = `max(0px,(${WIDE_FROM}px - 100cqw)*9999)`;
  return `max(min(${narrow.total},${step}),${wide.total} - ${step})`;
}

/** Text inside an element is indented as the page around it is. */
export function withoutIndent(text: string): string {
  const lines = text.replace(/^\s*\n/, '');
  return lines.replace(new RegExp(`^${/^[ \t]*/.exec(lines)}`, 'gm'), '');
}
