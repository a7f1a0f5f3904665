/** The options of an embed that `<kube-orrery>` takes as attributes. */
export const OPTIONS: readonly string[] = [
  'scenario',
  'lesson',
  'run',
  'from',
  'to',
  'picture',
  'seed',
  'view',
  'layers',
  'level',
  'lang',
  'theme',
  'speed',
  'autoplay',
  'caption',
  'accent',
];
