// `npm start` serves the page as soon as it is built. The manual and the gallery, whose figures take a while, follow.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { main } from '../../bin/main.mjs';

const manual = spawn(process.execPath, ['scripts/build/main.mjs', '--manual'], {
  stdio: ['ignore', 'ignore', 'inherit'],
});
process.on('exit', () => manual.kill());
await main(
  process.argv.slice(2),
  once(manual, 'close').then(() => {}),
);
