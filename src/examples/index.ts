import type { Files } from '../model/steps/steps.ts';

const BY_PATH = import.meta.glob<string>(['./*.yaml', '../model/install-files/metrics-server.yaml'], {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** The manifests that a lesson may apply by name. */
export const EXAMPLES: Files = Object.fromEntries(
  Object.entries(BY_PATH).map(([path, text]) => [path.replace(/.*\//, ''), text]),
);
