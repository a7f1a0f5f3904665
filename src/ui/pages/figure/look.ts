/** A figure's colours and fonts, from those of the page around it. */
import { backgroundOf, type Channels, channelsOf, hexOf, isLight } from '../../kit/page-colours.ts';
import { h } from './dom.ts';

export interface SiteLook {
  readonly theme: 'light' | 'dark';
  readonly tokens: Readonly<Record<string, string>>;
}

const mixed = (one: Channels, share: number, other: Channels): Channels =>
  other.slice(0, 3).map((channel, i) => Math.round((one[i] ?? 0) * share + channel * (1 - share)));

const luminance = (colour: Channels): number =>
  [0.2126, 0.7152, 0.0722].reduce(
    (sum, weight, i) => sum + weight * (((colour[i] ?? 0) / 255 + 0.055) / 1.055) ** 2.4,
    0.05,
  );

const contrast = (one: Channels, other: Channels): number =>
  Math.max(luminance(one), luminance(other)) / Math.min(luminance(one), luminance(other));

const WHITE: Channels = [255, 255, 255];
const BLACK: Channels = [0, 0, 0];
/** What a browser gives a link that the site has not styled. */
const UNSTYLED_LINK = /^#(0000ee|9e9eff|00cadb)$/;

/** The computed style that an element would have in the text beside the figure. */
function besideText(host: HTMLElement, element: HTMLElement): { color: string; fontFamily: string } {
  const paragraph = h('p', { hidden: true }, element);
  host.before(paragraph);
  const { color, fontFamily } = getComputedStyle(element);
  paragraph.remove();
  return { color, fontFamily };
}

export function lookOf(host: HTMLElement): SiteLook {
  const style = getComputedStyle(host);
  const own = (name: string): string => style.getPropertyValue(`--orrery-${name}`).trim();
  const text = channelsOf(style.color);
  const isDark = isLight(text);
  const page = backgroundOf(host, isDark) ?? (isDark ? [18, 18, 18] : WHITE);
  const surface = own('background') ? channelsOf(own('background')) : mixed(WHITE, isDark ? 0.04 : 0.8, page);
  const ink = mixed(text, (text[3] ?? 255) / 255, surface);
  /** The colour, moved towards black or white until it can be read. */
  const legible = (colour: Channels): string => {
    let share = 0;
    while (share < 1 && contrast(mixed(isDark ? WHITE : BLACK, share, colour), surface) < 5) share += 0.05;
    return hexOf(mixed(isDark ? WHITE : BLACK, share, colour));
  };
  const shade = (share: number): string => hexOf(mixed(ink, share, surface));
  const link = channelsOf(own('accent') || besideText(host, h('a', { href: '#' })).color);
  const accent = UNSTYLED_LINK.test(hexOf(link)) ? (isDark ? [108, 157, 255] : [50, 108, 229]) : link;
  const mono = own('mono') || besideText(host, h('code')).fontFamily;
  const tokens = {
    '--ink': shade(1),
    '--ink-soft': legible(mixed(ink, 0.8, surface)),
    '--ink-faint': legible(mixed(ink, 0.68, surface)),
    '--ink-inverse': shade(0),
    '--surface': shade(0),
    '--canvas': shade(0),
    '--surface-sunken': shade(0.04),
    '--line': shade(0.13),
    '--meter-track': shade(0.15),
    '--line-strong': shade(0.27),
    '--line-control': shade(0.52),
    '--brand': hexOf(accent),
    '--brand-text': legible(accent),
    '--on-brand': contrast(accent, WHITE) > 3.2 ? '#ffffff' : '#000000',
    '--font': style.fontFamily,
    // On its own, `monospace` would make the text smaller.
    '--mono': `${mono === 'monospace' ? 'ui-monospace' : mono}, Menlo, Consolas, monospace`,
  };
  return { theme: isDark ? 'dark' : 'light', tokens };
}
