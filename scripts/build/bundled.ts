import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { build, type Rolldown } from 'vite';
import { nodeGuest } from '../run/node-guest.mjs';
import { withQuickSpreads } from '../run/quick-spreads.mjs';
import { quickJS } from '../run/quickjs.mjs';

/** Imports a module of the source during the build. Bundled, it loads in a fraction of the time that a thousand modules take. */
export const bundled = async <Module>(entry: string): Promise<Module> => (await bundle<Module>(entry))();

/** The same, as a function of which each call imports a new copy. */
export async function bundle<Module>(entry: string): Promise<() => Promise<Module>> {
  const code = await codeOf(entry);
  let copies = 0;
  return () => import(/* @vite-ignore */ addressOf(`${code}\n// ${copies++}`));
}

type Calls = Record<string, (...values: never[]) => unknown>;
type Caller<Module extends Calls> = <Name extends keyof Module>(
  name: Name,
  ...values: Parameters<Module[Name]>
) => Promise<Awaited<ReturnType<Module[Name]>>>;

/** Most of what the engine allocates is short-lived, and with more room it dies before it is copied. */
const LARGE_NURSERY = { maxYoungGenerationSizeMb: 192 };

/** Calls the functions of a module from `codeOf`, each time in a new thread, so that the build goes on meanwhile. */
export function inThreads<Module extends Calls>(code: string): Caller<Module> {
  let address: string | undefined;
  const call = `const { parentPort, workerData: { address, name, values } } = require('node:worker_threads');
    import(address).then(async (module) => parentPort.postMessage(await module[name](...values)));`;
  return (name, ...values) => {
    // Parsing the bundle takes seconds, which only a long simulation wins back.
    address ??= addressOf(withQuickSpreads(code, 'bundle.js'));
    return once(
      new Worker(call, { eval: true, resourceLimits: LARGE_NURSERY, workerData: { address, name, values } }),
      'message',
    ).then(([result]) => result);
  };
}

const addressOf = (code: string): string =>
  `data:text/javascript;base64,${Buffer.from(`${code}\n//# sourceURL=engine.js`).toString('base64')}`;

/** A module of the source, with all that it imports, for the Node that runs the build. */
export async function codeOf(entry: string): Promise<string> {
  const { output } = (await build({
    configFile: false,
    logLevel: 'warn',
    plugins: [quickJS(), nodeGuest()],
    // Whatever NODE_ENV is: development builds of packages call `require`, which a data: address cannot.
    ssr: { noExternal: true, resolve: { conditions: ['module', 'node', 'production'] } },
    define: { 'process.env.NODE_ENV': '"production"' },
    build: { ssr: entry, write: false, rolldownOptions: { output: { codeSplitting: false } } },
  })) as Rolldown.RolldownOutput;
  return output[0].code;
}
