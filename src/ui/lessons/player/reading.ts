import { type Read, readLesson } from '../../../lessons/read/read.ts';

export { lineIn } from '../../../runs/schema/read.ts';

const EXAMPLES = import.meta.glob<string>(['../examples/*.yaml', '../../../model/install-files/metrics-server.yaml'], {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** Reads a lesson's text; it may apply the gallery's examples by the names of their files. */
export const read = (text: string): Read =>
  readLesson(
    text,
    Object.fromEntries(Object.entries(EXAMPLES).map(([path, file]) => [path.replace(/.*\//, ''), file])),
  );
