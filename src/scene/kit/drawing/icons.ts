/** Line icons on a grid of 20, as SVG path data. */
const circle = (x: number, y: number, r: number): string =>
  `M${x - r} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;

export const ICONS = {
  apiserver: `${circle(10, 10, 3)}${[4, 16].flatMap((x) => [4, 16].map((y) => circle(x, y, 1.5))).join('')}M5.2 5.2l2.6 2.6m7-2.6-2.6 2.6m-7 7 2.6-2.6m7 2.6-2.6-2.6`,
  etcd: 'M4 5c0-3 12-3 12 0s-12 3-12 0v10c0 3 12 3 12 0V5M4 10c0 3 12 3 12 0',
  scheduler: 'M13 3h4v4M7 3H3v4m7 11v-6.5q0-1.5-1-2.5L3 3m9.5 4.5L17 3',
  'controller-manager': 'M3.2 9A7 7 0 0 1 16 6.5M16.5 2.5v4h-4M16.8 11A7 7 0 0 1 4 13.5M3.5 17.5v-4h4',
  cloud: 'M6 15.5a3.6 3.6 0 0 1-.8-7.1 5 5 0 0 1 9.6 0 3.6 3.6 0 0 1-.8 7.1z',
  kubelet: 'M2 10h3.5L8 4l4 12 2.5-6H18',
  containerd: 'M10 2.5 17 6v8l-7 3.5L3 14V6zM3 6l7 4 7-4m-7 4v7.5',
  registry: 'M2.5 3.5h15v4h-15zM4 7.5v9h12v-9M8 11h4',
  cni: 'M8 3h4v4H8zM2.5 13h4v4h-4zm11 0h4v4h-4zM10 7v3m-5.5 3v-3h11v3',
  filter: 'M3 3.5h14l-5 6.5v5l-4 2v-7z',
  balancer: 'M10 2.5V9m0 0v8m0-8L3.5 13v4M10 9l6.5 4v4',
  machine: 'M4 3.5h12q1.5 0 1.5 1.5v10q0 1.5-1.5 1.5H4q-1.5 0-1.5-1.5V5Q2.5 3.5 4 3.5M2.5 10h15M5.5 7h1m-1 6h1',
  workload: 'M10 3l7.5 3.7L10 10.5 2.5 6.7zM2.5 10.2 10 14l7.5-3.8M2.5 13.7 10 17.5l7.5-3.8',
  service: `${circle(4.5, 10, 2)}M6.5 10h11M17.5 4H13q-2 0-2 2v8q0 2 2 2h4.5`,
  object: 'M5 2.5h7l3.5 3.5v11.5H5zM11.5 2.5V6.5h4M8 11h4.5M8 14h4.5',
  users: `${circle(7.5, 6.5, 3)}M2 16.5c0-6 11-6 11 0M13.2 4a3 3 0 0 1 0 5M15.3 12.4Q18 13.5 18 16.5`,
  terminal: 'M3.5 5.5 8 10l-4.5 4.5m7 0h6',
  minus: 'M4 10h12',
  plus: 'M10 4v12M4 10h12',
  check: 'm4 10.5 4 4 8-8.5',
  cross: 'm5 5 10 10m0-10L5 15',
  warning: 'M10 2.8 2 16.8h16zM10 8v4m0 2.3v.4',
  power: 'M10 2.5V10M6 5a6.8 6.8 0 1 0 8 0',
  plug: 'M7.5 2.5v4m5-4v4M5 6.5h10V9a5 5 0 0 1-10 0zm5 7.5v3.5',
  pause: 'M7 4v12m6-12v12',
  clock: `${circle(10, 10, 7.5)}M10 5.5V10l3 2`,
  bolt: 'M11 2.5 4.5 11h5l-.5 6.5L15.5 9h-5z',
  arrow: 'M3 10h14m-5-5 5 5-5 5',
  down: 'm5 7.5 5 5 5-5',
  up: 'm5 12.5 5-5 5 5',
  next: 'm7.5 5 5 5-5 5',
} as const;

export type IconName = keyof typeof ICONS;
