import { fileURLToPath } from 'node:url';

/** This file is built into lib/, beside dist/. The name is not a literal, so that the bundler leaves it alone. */
export const builtSite = (name = '../dist'): string => fileURLToPath(new URL(name, import.meta.url));
