import { resolve } from 'node:path';
import type { Plugin } from 'vite';

const OWN_HELPER = resolve(import.meta.dirname, '../src/ui/kit/failures/load-module.ts');

/** Vite wraps every `import()` in a helper that gives up at the first failure; the page's own can try again. */
export function patientImports(): Plugin {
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
              resolveDependencies: (file, needed, { hostType }) =>
                hostType === 'js' && needed.length === 0 ? [file] : needed,
            },
          },
        },
      },
    }),
    load: (id) =>
      id === '\0vite/preload-helper.js'
        ? `export { loadModule as __vitePreload } from ${JSON.stringify(OWN_HELPER)};`
        : undefined,
  };
}
