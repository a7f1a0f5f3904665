import english from '../../languages/en/node.json';
import { catalogue } from '../../words/catalogue.ts';

/** The words of the views of a node and of a pod. */
export const TEXT = catalogue('node', english);

/** `0.4 s`, `25 s`. */
export const secondsText = (ms: number): string =>
  TEXT.seconds(ms < 9950 ? Math.round(ms / 100) / 10 : Math.round(ms / 1000));

/** A countdown never shows 0 s before it is over. */
export const timeLeftText = (ms: number): string => TEXT.seconds(Math.ceil(ms / 1000));

/** As a manifest writes it: `250m`, `2`. */
export const cpuText = (millis: number): string =>
  millis % 1000 === 0 ? `${millis / 1000}` : `${Math.round(millis)}m`;

const KIB = 2 ** 10;
const MIB = 2 ** 20;
const GIB = 2 ** 30;

/** As a manifest writes it: `96Mi`, `1.5Gi`. */
export function memoryText(bytes: number): string {
  if (bytes >= GIB) return `${Math.round((10 * bytes) / GIB) / 10}Gi`;
  if (bytes >= MIB) return `${Math.round(bytes / MIB)}Mi`;
  return bytes === 0 ? '0' : `${Math.ceil(bytes / KIB)}Ki`;
}

/** Output of a program, on one line. */
export const oneLine = (output: string): string => output.replace(/\s+/g, ' ').trim();
