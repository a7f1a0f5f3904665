/** What an embed says before Play. translated-words.ts has the other languages. */
export const FRAME_WORDS = {
  play: 'Play',
  goOn: 'Go on',
  starting: 'Starting…',
  cancel: 'Cancel',
  open: 'Open in Orrery',
  touch: 'Pull a plug, or tap a pod.',
  title: 'A working model of Kubernetes',
  invitation: 'Press Play, and a cluster runs in this page.',
  apiserver: 'API server',
  controllers: 'Controllers',
  controlPlane: 'Control plane',
  nodes: 'Nodes',
  off: 'No power',
  notShown: (why: string) => `This story cannot be shown: ${why}.`,
  notLoaded: 'its player could not be loaded; check the connection and try again',
};

export type FrameWords = typeof FRAME_WORDS;

/** In the embed's language, whose script the frame has loaded. */
export const frameWords = (): FrameWords =>
  (globalThis as { orreryFrameWords?: FrameWords }).orreryFrameWords ?? FRAME_WORDS;
