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
const BLUE = { light: [47, 102, 224], dark: [108, 157, 255] };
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

export function lookOf(host: HTMLElement, isFrameless = false): SiteLook {
  const style = getComputedStyle(host);
  const own = (name: string): string => style.getPropertyValue(`--orrery-${name}`).trim();
  const text = channelsOf(style.color);
  const isDark = isLight(text);
  const theme = isDark ? 'dark' : 'light';
  const page = backgroundOf(host, isDark) ?? (isDark ? [18, 18, 18] : WHITE);
  const raised = mixed(WHITE, isDark ? 0.04 : 0.8, page);
  const usual = isFrameless ? page : raised;
  const surface = own('background') ? channelsOf(own('background')) : usual;
  const ink = mixed(text, (text[3] ?? 255) / 255, surface);
  /** The colour, moved towards black or white until it has this contrast. */
  const standingOut = (colour: Channels, least: number): string => {
    let share = 0;
    while (share < 1 && contrast(mixed(isDark ? WHITE : BLACK, share, colour), surface) < least) share += 0.02;
    return hexOf(mixed(isDark ? WHITE : BLACK, share, colour));
  };
  const legible = (colour: Channels): string => standingOut(colour, 5);
  const shade = (share: number): string => hexOf(mixed(ink, share, surface));
  const link = channelsOf(own('accent') || besideText(host, h('a', { href: '#' })).color);
  const isPlain = !own('accent') && (UNSTYLED_LINK.test(hexOf(link)) || hexOf(link) === hexOf(text));
  const accent = isPlain ? BLUE[theme] : link;
  // Thin lines fade on a dark ground, and many dark themes have dim text, from which the lines are mixed.
  const line = (share: number, onDark: number): string => (isDark ? standingOut(surface, onDark) : shade(share));
  const mono = own('mono') || besideText(host, h('code')).fontFamily;
  const tokens = {
    '--ink': shade(1),
    '--ink-soft': legible(mixed(ink, 0.8, surface)),
    '--ink-faint': legible(mixed(ink, 0.68, surface)),
    '--ink-inverse': shade(0),
    '--surface': shade(0),
    '--canvas': shade(0),
    '--surface-sunken': shade(0.04),
    '--line': line(0.13, 1.7),
    '--meter-track': line(0.15, 1.7),
    '--line-strong': line(0.27, 3),
    '--line-control': line(0.52, 4.5),
    '--brand': isDark ? standingOut(accent, 6) : hexOf(accent),
    '--tray': line(0.08, 1.22),
    '--brand-text': legible(accent),
    '--on-brand': !isDark && contrast(accent, WHITE) > 3.2 ? '#ffffff' : '#000000',
    '--font': style.fontFamily,
    // On its own, `monospace` would make the text smaller.
    '--mono': `${mono === 'monospace' ? 'ui-monospace' : mono}, Menlo, Consolas, monospace`,
  };
  return { theme, tokens };
}
