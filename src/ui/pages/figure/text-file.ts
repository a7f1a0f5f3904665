/** `figures/text.js`: reads a file that a `<kube-orrery>` names as every other file is read. */
import { readTextFile } from '../../kit/read-file.ts';
import type { FigureScope } from './api.ts';

(globalThis as FigureScope).orreryText = async (file, url) => {
  const read = await readTextFile(new File([file], url.pathname.replace(/.*\//, '')));
  if ('problem' in read) throw new Error(read.problem, { cause: file });
  return read.text;
};
