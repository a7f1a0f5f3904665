import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import react from '@vitejs/plugin-react';
import type { BuildEnvironment, Plugin } from 'vite';
import { defineConfig } from 'vitest/config';
import { CLASSIC, offlineFiles, playerParts, withoutCors } from './scripts/build/classic-scripts.ts';
import { compiledMessages, englishFigures, languageScripts } from './scripts/build/compiled-messages.ts';
import { ENGINE_SCRIPTS } from './scripts/build/engine-parts.ts';
import { compileHints, firstLoadChunks } from './scripts/build/first-load-chunks.ts';
import { learnPages } from './scripts/build/learn-pages.ts';
import { lessonScripts } from './scripts/build/lesson-scripts.ts';
import { collectLicences, writeLicences } from './scripts/build/licences.mjs';
import { patientImports } from './scripts/build/patient-imports.ts';
import { CONTENT_SECURITY_POLICY } from './scripts/build/policy.ts';
import { recordedStart } from './scripts/build/recorded-start.ts';
import { writeSingleFile } from './scripts/build/single-file.ts';
import { stills } from './scripts/build/stills.ts';
import { nodeGuest } from './scripts/run/node-guest.mjs';
import { quickSpreads } from './scripts/run/quick-spreads.mjs';
import { quickJS } from './scripts/run/quickjs.mjs';
import { LESS_BACKGROUND_WORK } from './scripts/run/v8-flags.mjs';
import { LongestFirst } from './scripts/test/longest-first.ts';
import { resultsOf, unitTags, unitTests } from './scripts/test/suites.ts';
import { lessonFiles } from './scripts/texts/lesson-files.ts';

/**
 * In a sandboxed frame WebKit matches nothing with 'self' (its bug 316847), and the build does not know where it will be
 * served. The embed narrows this policy to its own server when it starts: src/ui/pages/embed/frame/policy.ts.
 */
const EMBED_POLICY = CONTENT_SECURITY_POLICY.replace(/'self'(?! http:)/g, "'self' http: https:");

/** Only in the build: the dev server puts scripts of its own into the page. */
function contentSecurityPolicy(): Plugin {
  return {
    name: 'content-security-policy',
    apply: 'build',
    transformIndexHtml: (_html, { path }) => [
      {
        tag: 'meta',
        attrs: {
          'http-equiv': 'Content-Security-Policy',
          content: path === '/embed.html' ? EMBED_POLICY : CONTENT_SECURITY_POLICY,
        },
        injectTo: 'head-prepend',
      },
    ],
  };
}

/**
 * A test that replaces modules or globals, or changes the language or the preferences, needs a process of its own. So
 * does one that listens for warnings, because a process gives each of them only once.
 */
const needsIsolation = (file: string): boolean =>
  /\bvi\.(?!(fn|spyOn|restoreAllMocks|waitFor|waitUntil)\b)\w|spyOn\(console, 'warn'\)|\bpreferences\.setState|testing\/\w+\/languages\.ts/.test(
    readFileSync(file, 'utf8'),
  );

/** A third quicker; but Vitest counts coverage, and watches for changes, only in what it loads itself. */
const LOADED_BY_NODE = process.argv.includes('run') &&
  !process.argv.includes('--coverage') && {
    execArgv: [
      ...LESS_BACKGROUND_WORK,
      '--enable-source-maps',
      '--import',
      new URL('scripts/run/load-source.mjs', import.meta.url).href,
    ],
    server: { deps: { external: [/\/src\/(engine|model|words)\/.*(?<!\.test)\.ts$/] } },
  };

const { version, bugs } = JSON.parse(readFileSync(page('package.json'), 'utf8'));

export default defineConfig(({ command }) => ({
  // Relative, so that the build runs under any path.
  base: './',
  plugins: [
    react(),
    compiledMessages(),
    englishFigures(),
    quickJS(),
    nodeGuest(),
    quickSpreads(),
    languageScripts(),
    contentSecurityPolicy(),
    lessonFiles(),
    lessonScripts(),
    learnPages(),
    stills(),
    recordedStart(),
    patientImports(),
    compileHints(),
    playerParts(),
    withoutCors(),
    offlineFiles(),
    collectLicences(),
  ],
  define: { ORRERY_PACKAGE: JSON.stringify({ version, tracker: bugs?.url ?? bugs }) },
  worker: ENGINE_SCRIPTS,
  build: {
    // A font or a script inside a data: address is what scripts/build/policy.ts refuses.
    assetsInlineLimit: 0,
    // Browsers without `modulepreload` load the same modules a little later.
    modulePreload: { polyfill: false },
    // `npm run size` says what is too large.
    chunkSizeWarningLimit: 2_000,
    reportCompressedSize: false,
    rolldownOptions: { checks: { bundlerTimings: false } },
  },
  ...(command === 'build' && {
    environments: {
      client: {
        build: {
          rolldownOptions: {
            input: [
              page('index.html'),
              page('compare.html'),
              page('class.html'),
              page('learn/index.html'),
              page('src/ui/pages/visit/start.tsx'),
            ],
            output: { codeSplitting: firstLoadChunks() },
          },
        },
      },
      ...CLASSIC,
    },
    builder: {
      sharedConfigBuild: true,
      async buildApp({ build, config, environments }) {
        for (const name of ['client', ...Object.keys(CLASSIC)]) await build(environments[name] as BuildEnvironment);
        writeLicences(config.build.outDir);
        await writeSingleFile(config.build.outDir);
      },
    },
  }),
  test: {
    environment: 'node',
    setupFiles: ['scripts/test/test-setup.ts'],
    // Vitest empties style sheets, but exported pictures take their colours from one.
    css: { include: /\?raw$/ },
    // Where Vitest loads the engine itself, QuickJS has to pass through its plugin.
    server: { deps: { inline: [/quickjs/] } },
    maxWorkers: '100%',
    tags: unitTags(),
    sequence: { sequencer: LongestFirst },
    outputFile: { json: resultsOf('unit') },
    // Loading the engine anew for each file would take longer than most tests.
    projects: [false, true].map((isolate) => ({
      extends: true,
      test: {
        name: isolate ? 'isolated' : 'shared',
        include: unitTests().filter((file) => needsIsolation(file) === isolate),
        isolate,
        env: { ISOLATED: String(isolate) },
        ...LOADED_BY_NODE,
      },
    })),
    // Never a verdict on speed: a busy machine must not fail a test.
    testTimeout: 300_000,
    hookTimeout: 300_000,
    coverage: { provider: 'v8', include: ['src/**/*.{ts,tsx}'], reportsDirectory: 'coverage' },
  },
}));

function page(name: string): string {
  return fileURLToPath(new URL(name, import.meta.url));
}
