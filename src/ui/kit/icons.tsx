import type { ReactNode } from 'react';

/** Drawn here, so that no icon font or package has to load. All on a 16 px grid, in the colour of the text. */
const SHAPES = {
  play: <path d="M4.5 3v10l8.2-5z" />,
  pause: <path d="M3.8 3h2.7v10H3.8zm5.7 0h2.7v10H9.5z" />,
  idle: <path d="M1.8 3.8v8.4L7.4 8zm6.8 0v8.4L14.2 8z" />,
  layers: <path d="M8 1.8 1.8 4.8 8 7.8l6.2-3zM1.8 8 8 11l6.2-3M1.8 11.2l6.2 3 6.2-3" />,
  well: <path d="m5.6 8.1 1.7 1.7 3.1-3.4M8 1.8a6.2 6.2 0 1 0 0 12.4A6.2 6.2 0 0 0 8 1.8z" />,
  branch: <path d="M4.5 2v12M4.5 10c0-3 6.5-1.5 6.5-5M9 6.5l2-2 2 2" />,
  history: <path d="M2.5 8a5.5 5.5 0 1 0 1.8-4.1L2.5 5.5m0-3v3h3M8 5v3.3l2.2 1.3" />,
  undo: <path d="M5.5 3 2.5 6l3 3m-3-3h7a3.5 3.5 0 0 1 0 7H6" />,
  save: <path d="M8 2.5v7m-3-3 3 3 3-3M2.5 11.5v2h11v-2" />,
  close: <path d="m4 4 8 8m0-8-8 8" />,
  backspace: <path d="M5.5 3.5H14v9H5.5L1.5 8zM7.5 6l4 4m0-4-4 4" />,
  chevronDown: <path d="m4 6 4 4 4-4" />,
  chevronUp: <path d="m4 10 4-4 4 4" />,
  terminal: <path d="m3 4 4 4-4 4m6 0h4" />,
  chevronLeft: <path d="M10 4 6 8l4 4" />,
  chevronRight: <path d="m6 4 4 4-4 4" />,
  arrowLeft: <path d="M13 8H3m4-4L3 8l4 4" />,
  arrowRight: <path d="M3 8h10M9 4l4 4-4 4" />,
  bolt: <path d="M9 1.8 3.5 9h4L7 14.2 12.5 7h-4z" />,
  present: <path d="M2 3h12v8H2zm6 8v3m-3 0h6" />,
  menu: <path d="M2.5 4.5h11M2.5 8h11m-11 3.5h11" />,
  info: <path d="M8 7.2V11m0-6.2v.4M8 1.8a6.2 6.2 0 1 0 0 12.4A6.2 6.2 0 0 0 8 1.8z" />,
  plus: <path d="M8 3v10M3 8h10" />,
  minus: <path d="M3 8h10" />,
  fit: <path d="M2.5 6V2.5H6m4 0h3.5V6m0 4v3.5H10m-4 0H2.5V10" />,
  map: <path d="M2 2.5h12v11H2zm7 5.5h3.5v4H9z" />,
  heart: <path d="M1.5 8h3l1.5-3.5 3 7L10.5 8h4" />,
  clock: <path d="M8 1.8a6.2 6.2 0 1 0 0 12.4A6.2 6.2 0 0 0 8 1.8zM8 4.5V8l2.3 1.6" />,
  warning: <path d="M8 2 1.5 13.5h13zm0 4.5V10m0 1.6v.4" />,
  check: <path d="m3 8.5 3.2 3.2L13 4.8" />,
  cross: <path d="m4 4 8 8m0-8-8 8" />,
  power: <path d="M8 1.8v6M4.7 4a5.5 5.5 0 1 0 6.6 0" />,
  scissors: (
    <path d="M5.4 5.6 14 12M5.4 10.4 14 4M3.8 2.5a2 2 0 1 0 0 4 2 2 0 0 0 0-4zm0 7a2 2 0 1 0 0 4 2 2 0 0 0 0-4z" />
  ),
  search: <path d="M7 2.5a4.5 4.5 0 1 0 0 9 4.5 4.5 0 0 0 0-9zm3.3 7.8 3.4 3.4" />,
  leave: <path d="M6.5 3H3v10h10V9.5M9.5 2.5h4v4m0-4L7.5 8.5" />,
  book: <path d="M8 4 1.5 3v9.5L8 13.5l6.5-1V3zv9.5" />,
  more: <path d="M3 8h.01M8 8h.01M13 8h.01" strokeWidth="2.4" />,
  trash: <path d="M2.5 4.5h11M6 4.5v-2h4v2M4 4.5l.6 9h6.8l.6-9M6.7 7v4m2.6-4v4" />,
  release: <path d="M8 11V5.2M5.3 7.7 8 5l2.7 2.7M8 1.8a6.2 6.2 0 1 0 0 12.4A6.2 6.2 0 0 0 8 1.8z" />,
  repair: (
    <path d="M13.6 4.6a3.5 3.5 0 0 1-4.5 4.3l-4.4 4.4a1.4 1.4 0 0 1-2-2l4.4-4.4a3.5 3.5 0 0 1 4.3-4.5L9.5 4.5l.3 1.7 1.7.3z" />
  ),
  copy: <path d="M5.5 5.5h8v8h-8zm-3 5v-8h8" />,
  console: (
    <path d="M3.5 2.5h9a1 1 0 0 1 1 1v9a1 1 0 0 1-1 1h-9a1 1 0 0 1-1-1v-9a1 1 0 0 1 1-1zM5.2 5.8 7 7.5 5.2 9.2M8.5 10h2.3" />
  ),
  file: (
    <path d="M9.5 1.8H4.2a1 1 0 0 0-1 1v10.4a1 1 0 0 0 1 1h7.6a1 1 0 0 0 1-1V5.2zM9.3 2v3.4h3.3M6.8 8.4 5.6 9.7 6.8 11m2.4-2.6 1.2 1.3L9.2 11" />
  ),
  reload: <path d="M13.5 8a5.5 5.5 0 1 1-1.6-3.9l1.6 1.6m0-3.2v3.2h-3.2" />,
  folder: (
    <path d="M2 12.3V3.8a1 1 0 0 1 1-1h3l1.5 1.7h4.7a1 1 0 0 1 1 1V7M2.2 12.6 4 7.7a1 1 0 0 1 .9-.7h9a.7.7 0 0 1 .7.9l-1.4 4.5a1 1 0 0 1-1 .7H2.7" />
  ),
  browser: <path d="M2.8 3h10.4a1 1 0 0 1 1 1v8a1 1 0 0 1-1 1H2.8a1 1 0 0 1-1-1V4a1 1 0 0 1 1-1zM2 6h12M4.7 3.2V6" />,
  steps: <path d="M7 3.5h7M7 8h7m-7 4.5h7M2.3 3 3.5 2.3v4M2.2 10.2c.6-1.2 2.5-.8 2.2.6L2.2 13.5h2.4" />,
  list: <path d="M5.5 3.5H14M5.5 8H14m-8.5 4.5H14M2.3 3.5h.01M2.3 8h.01m-.01 4.5h.01" />,
  filter: <path d="M2 2.5h12L9.3 8.3v5.2l-2.6-1.3V8.3z" />,
  split: <path d="M3.5 2.5h9a1 1 0 0 1 1 1v9a1 1 0 0 1-1 1h-9a1 1 0 0 1-1-1v-9a1 1 0 0 1 1-1zM8 2.5v11" />,
  toSide: <path d="M3.5 2.5h9a1 1 0 0 1 1 1v9a1 1 0 0 1-1 1h-9a1 1 0 0 1-1-1v-9a1 1 0 0 1 1-1zM6 2.5v11" />,
  toBottom: <path d="M3.5 2.5h9a1 1 0 0 1 1 1v9a1 1 0 0 1-1 1h-9a1 1 0 0 1-1-1v-9a1 1 0 0 1 1-1zM2.5 10h11" />,
  maximise: <path d="M9.8 2.5h3.7v3.7m0-3.7L9.3 6.7M6.2 13.5H2.5V9.8m0 3.7 4.2-4.2" />,
  restore: <path d="M13 6.7H9.3V3m0 3.7 4.2-4.2M3 9.3h3.7V13m0-3.7-4.2 4.2" />,
  hourglass: <path d="M3.5 2h9m-9 12h9M4.8 2v2.5L8 8l-3.2 3.5V14m6.4-12v2.5L8 8l3.2 3.5V14" />,
} satisfies Record<string, ReactNode>;

export type IconName = keyof typeof SHAPES;

/** Decoration: what it means is said by the text or label beside it. */
export function Icon({ name, size = 16 }: { readonly name: IconName; readonly size?: number }) {
  return (
    <svg
      width={size}
      height={size}
      viewBox="0 0 16 16"
      fill="none"
      stroke="currentColor"
      strokeWidth="1.5"
      strokeLinecap="round"
      strokeLinejoin="round"
      aria-hidden="true"
      focusable="false"
    >
      {SHAPES[name]}
    </svg>
  );
}
