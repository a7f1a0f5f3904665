/** The page's fonts for an SVG file to carry. They are 118 kB, so import this module only when it is needed. */
import inter from '@fontsource-variable/inter/files/inter-latin-wght-normal.woff2?inline';
import mono from '@fontsource-variable/jetbrains-mono/files/jetbrains-mono-latin-wght-normal.woff2?inline';

const face = (family: string, url: string): string =>
  `@font-face{font-family:'${family}';font-weight:100 900;src:url(${url}) format('woff2')}`;

export const FONT_FACES = face('Inter', inter) + face('JetBrains Mono', mono);
