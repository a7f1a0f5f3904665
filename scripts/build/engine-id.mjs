import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** A hash of the engine's sources. Snapshots carry it, so nobody has to raise a version when a state changes. */
export function engineId(root) {
  const hash = createHash('sha256');
  for (const folder of ['src/engine', 'src/model']) {
    const files = readdirSync(join(root, folder), { recursive: true }).map((file) => file.replaceAll('\\', '/'));
    for (const file of files.filter((one) => one.endsWith('.ts') && !one.endsWith('.test.ts')).sort())
      hash.update(file).update(readFileSync(join(root, folder, file)));
  }
  return hash.digest('hex').slice(0, 16);
}
