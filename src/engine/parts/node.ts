import type { Parts } from '../kernel/parts.ts';
import { answer } from '../programs/node/answers.ts';
import { drive } from '../programs/node/drive.ts';
import { run } from '../programs/node/index.ts';
import { hangUp, hear, wake } from '../programs/node/wake.ts';

/** Node.js and npm, with the interpreter in which people's own apps run. */
export default { run, answer, drive, wake, hear, hangUp } satisfies Parts['node'];
