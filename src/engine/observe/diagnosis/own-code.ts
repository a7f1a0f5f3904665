/** Why somebody's own Node.js app has ended, where the reason is in its image or in Orrery. */
import type { FindingFact } from '../../../words/facts.ts';
import { isFromImage } from '../../components/runtime/files.ts';
import { imageFor } from '../../components/runtime/images.ts';
import { readLog } from '../../components/runtime/logs.ts';
import { above } from '../../os/shell/file-system.ts';
import { absolute } from '../../os/shell/paths.ts';
import { baseName } from '../../os/shell/tools/io.ts';
import type { ContainerRun } from './container-run.ts';
import { whyFileIsMissing } from './mounts.ts';

const LINES_READ = 40;
const MISSING =
  /(?:Cannot find (?:module|package)|ENOENT: no such file or directory, \w+) '([^']+)'(?:\nRequire stack:\n- (.*))?/g;

export function whyOwnCodeEnded(run: ContainerRun): FindingFact | undefined {
  const { runtime, row, exam, spec } = run;
  if (row.limitMet) return { say: 'limit-of-orrery' };
  const { tools, layers } = imageFor(row.config);
  if (!tools.includes('node') && !layers) return undefined;
  const log = readLog(runtime, row, exam.kernel.now, LINES_READ, false);
  const [line = '', wanted, from] = [...log.matchAll(MISSING)].at(-1) ?? [];
  if (wanted === undefined) return undefined;
  const image = spec.image ?? '';
  if (line.startsWith('Cannot') && !/^[./]/.test(wanted)) return { say: 'package-not-installed', image, name: wanted };
  const path = absolute(from ? above(from) : row.config.workingDir || '/', wanted);
  const ofMount = whyFileIsMissing(run, path);
  if (ofMount || !layers || !isFromImage(row, path)) return ofMount;
  const names = [baseName(path), `${baseName(path)}.js`];
  const [elsewhere] =
    [...layers.rows].find(
      ([one, { text }]) => text !== undefined && names.includes(baseName(one)) && !one.includes('/node_modules/'),
    ) ?? [];
  return { say: 'file-not-in-image', image, path, ...(elsewhere && { elsewhere }) };
}
