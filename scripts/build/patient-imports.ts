import { resolve } from 'node:path';
import type { Plugin, Rolldown } from 'vite';

const OWN_HELPER = resolve(import.meta.dirname, '../../src/ui/kit/failures/load-module.ts');

/** Vite wraps every `import()` in a helper that gives up at the first failure; the page's own can try again. */
export function patientImports(): Plugin {
  let bundle: Rolldown.OutputBundle = {};
  /** Whatever a script imports itself is there before it runs, so its lists need not name that. */
  const lacking = (needed: string[], host: string): string[] => {
    const chunk = bundle[host];
    return needed.filter((file) => chunk?.type !== 'chunk' || !chunk.imports.includes(file));
  };
  return {
    name: 'patient-imports',
    apply: 'build',
    enforce: 'pre',
    applyToEnvironment: ({ name }) => name === 'client',
    config: () => ({
      environments: {
        client: {
          build: {
            modulePreload: {
              // Vite names no file at all for a module that needs no other.
              resolveDependencies: (file, needed, { hostType, hostId }) =>
                hostType === 'js' ? [file, ...lacking(needed, hostId).filter((one) => one !== file)] : needed,
            },
          },
        },
      },
    }),
    generateBundle(_, made) {
      bundle = made;
    },
    load: (id) =>
      id === '\0vite/preload-helper.js'
        ? `export { loadModule as __vitePreload } from ${JSON.stringify(OWN_HELPER)};`
        : undefined,
  };
}
