import { fileURLToPath } from 'node:url';
import react from '@vitejs/plugin-react';
import type { BuildEnvironment, EnvironmentOptions, Plugin } from 'vite';
import { defineConfig } from 'vitest/config';
import { learnPages } from './scripts/learn-pages.ts';
import { lessonFiles } from './scripts/lesson-files.ts';
import { recordedFrame } from './scripts/recorded-frame.ts';

/** What the pages may do; they ask for no more than the strictest server allows, but for what a sandboxed frame needs. */
const CONTENT_SECURITY_POLICY = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self'",
  "img-src 'self' data: blob:",
  "font-src 'self' data:",
  "connect-src 'self'",
  "worker-src 'self' blob:",
  // The second diagram of a comparison.
  "frame-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
].join('; ');

/** Pages with the terminal may fetch what somebody types there (`kubectl apply -f https://...`), and call a class's broker. */
const policyOf = (path: string): string =>
  ['/index.html', '/class.html'].includes(path)
    ? CONTENT_SECURITY_POLICY.replace("connect-src 'self'", '$& https: ws: wss:')
    : CONTENT_SECURITY_POLICY;

/** Only in the build: the dev server puts scripts of its own into the page. */
function contentSecurityPolicy(): Plugin {
  return {
    name: 'content-security-policy',
    apply: 'build',
    transformIndexHtml: (_html, { path }) => [
      {
        tag: 'meta',
        attrs: { 'http-equiv': 'Content-Security-Policy', content: policyOf(path) },
        injectTo: 'head-prepend',
      },
    ],
  };
}

/**
 * A frame that may only run scripts belongs to no origin, and ordinary servers let such a page fetch nothing: no module,
 * no font. So the embed is one classic script, and its fonts are in a style sheet.
 */
const EMBED: EnvironmentOptions = {
  consumer: 'client',
  build: {
    emptyOutDir: false,
    // Otherwise the script would bring its styles itself, which a strict server forbids.
    cssCodeSplit: false,
    assetsInlineLimit: (file) => file.endsWith('.woff2'),
    rolldownOptions: {
      input: page('embed.html'),
      output: { format: 'iife', name: 'orrery' },
      // What is loaded on demand elsewhere is in the script already.
      checks: { emptyImportMeta: false },
    },
  },
};

/** Scripts and styles as such a page can load them. */
function withoutCors(): Plugin {
  return {
    name: 'without-cors',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      handler(html, { path }) {
        const plain = html.replaceAll(' crossorigin', '');
        return path === '/embed.html' ? plain.replace('type="module"', 'defer') : plain;
      },
    },
  };
}

export default defineConfig(({ command }) => ({
  // Relative, so that the build runs under any path.
  base: './',
  plugins: [react(), contentSecurityPolicy(), lessonFiles(), learnPages(), recordedFrame(), withoutCors()],
  // One script that also a sandboxed frame can start.
  worker: { format: 'iife' },
  build: {
    // A font or a script inside a data: address is what the policy above refuses.
    assetsInlineLimit: 0,
    // scripts/sizes.mjs says what is too large.
    chunkSizeWarningLimit: 2_000,
    rolldownOptions: { checks: { bundlerTimings: false } },
  },
  ...(command === 'build' && {
    environments: {
      client: {
        build: {
          rolldownOptions: {
            input: [page('index.html'), page('compare.html'), page('class.html'), page('learn/index.html')],
          },
        },
      },
      embed: EMBED,
    },
    builder: {
      async buildApp({ build, environments }) {
        for (const name of ['client', 'embed']) await build(environments[name] as BuildEnvironment);
      },
    },
  }),
  test: {
    environment: 'node',
    include: ['src/**/*.test.{ts,tsx}'],
    // Never a verdict on speed: a busy machine must not fail a test.
    testTimeout: 300_000,
    coverage: { provider: 'v8', include: ['src/**/*.{ts,tsx}'], reportsDirectory: 'coverage' },
  },
}));

function page(name: string): string {
  return fileURLToPath(new URL(name, import.meta.url));
}
