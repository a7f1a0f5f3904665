import { resolve } from 'node:path';
import { build, type Rolldown } from 'vite';

/** A module of src/ with all that it imports, as a classic script. With a `name`, that variable has its exports. */
export async function smallScript(source: string, name?: string): Promise<string> {
  const input = resolve(import.meta.dirname, '../../src', source);
  const { output } = (await build({
    configFile: false,
    logLevel: 'warn',
    publicDir: false,
    build: {
      write: false,
      modulePreload: false,
      rolldownOptions: { input, preserveEntrySignatures: 'strict', output: { format: 'iife', name } },
    },
  })) as Rolldown.RolldownOutput;
  return output[0].code;
}
