// npm runs this when a package is made, here or of a git address, which needs everything built; and also when a
// checkout installs what it needs, which does not.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../..', import.meta.url));
const isInstallOfCheckout =
  ['install', 'ci'].includes(process.env.npm_command) && resolve(process.env.INIT_CWD ?? '') === resolve(root);
// npm 10 runs this for `pack` although it was told not to.
const isUnwanted = process.env.npm_command === 'pack' && process.env.npm_config_ignore_scripts === 'true';
// `npx kube-orrery` in a checkout runs this too.
const isBuiltForNpx = process.env.npm_command === 'exec' && existsSync(resolve(root, 'dist/manual'));

if (!isInstallOfCheckout && !isUnwanted && !isBuiltForNpx) {
  const { status } = spawnSync('npm', ['run', 'build'], {
    cwd: root,
    stdio: 'inherit',
    shell: process.platform === 'win32',
  });
  process.exitCode = status ?? 1;
}
