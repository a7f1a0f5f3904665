/**
 * What is built as classic scripts. A frame that may only run scripts belongs to no origin, and ordinary servers
 * let such a page fetch nothing: no module, no font.
 */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { type EnvironmentOptions, mergeConfig, type Plugin, type Rolldown } from 'vite';
import { RECORDED_SCRIPT, RECORDED_SHOP_SCRIPT, RECORDED_VISIT_SCRIPT } from '../../src/worker/recorded/recording.ts';
import { engineIn } from './engine-parts.ts';
import { pictureFiles, visitFiles } from './first-load-chunks.ts';
import { partScripts } from './part-scripts.ts';

/** In the order in which they are built: the embed and the lab name the player, and the offline worker all files. */
export const CLASSIC: Readonly<Record<string, EnvironmentOptions>> = {
  player: inParts(classic('src/ui/pages/embed/player/embed-player.ts'), 'assets/[name].embed-[hash].js'),
  embed: classic('embed.html'),
  embedBuild: classic('src/ui/pages/embed/frame/build-check.ts', 'embed-build.js'),
  lab: classic('src/ui/pages/lab/site/lab.ts', 'lab.js'),
  labDock: classic('src/ui/pages/lab/site/lab-dock.ts', 'lab-dock.js'),
  labSettings: classic('src/ui/pages/lab/site/lab-settings.ts', 'lab-settings.js'),
  element: classic('src/ui/pages/embed/element.ts', 'kube-orrery.js'),
  figure: classic('src/ui/pages/figure/figure.ts', 'figures/figure.js'),
  figurePlayer: classic('src/ui/pages/figure/player/player.ts', 'figures/player.js'),
  figureExport: classic('src/ui/pages/figure/player/files.ts', 'figures/export.js'),
  playground: classic('src/ui/pages/gallery/playground.ts', 'figures/playground.js'),
  boot: classic('src/boot.ts', 'boot.js'),
  offline: classic('src/worker/offline/offline.worker.ts', 'offline.js'),
};

function classic(input: string, fileName = 'assets/[name]-[hash].js'): EnvironmentOptions {
  return {
    consumer: 'client',
    build: {
      emptyOutDir: false,
      copyPublicDir: false,
      // Otherwise the script would bring its styles itself, which a strict server forbids.
      cssCodeSplit: false,
      modulePreload: false,
      assetsInlineLimit: (file) => file.endsWith('.woff2'),
      rolldownOptions: {
        input: resolve(import.meta.dirname, '../..', input),
        output: { format: 'iife', name: 'orrery', entryFileNames: fileName },
        // What is loaded on demand elsewhere is in the script already.
        checks: { emptyImportMeta: false, ineffectiveDynamicImport: false },
      },
    },
  };
}

/** An embed needs only some of its views and tools. `playerParts` makes scripts of these chunks. */
function inParts(whole: EnvironmentOptions, chunkFileNames: string): EnvironmentOptions {
  const output: Rolldown.OutputOptions = {
    format: 'cjs',
    dynamicImportInCjs: false,
    chunkFileNames,
  };
  return mergeConfig(whole, { build: { rolldownOptions: { output } } });
}

export const playerParts = (): Plugin => ({
  ...partScripts(() => 'player'),
  apply: 'build',
  applyToEnvironment: ({ name }) => name === 'player',
  // Vite's helper has nothing to preload here.
  load: {
    order: 'pre',
    filter: { id: /^\0vite\/preload-helper\.js$/ },
    handler: () => 'export const __vitePreload = (load) => load();',
  },
});

/** Scripts and styles as a sandboxed frame can load them; the embed and the lab learn which files the player has. */
export function withoutCors(): Plugin {
  let player: string[] = [];
  let frameStyles: string[] = [];
  let playersEngine = '';
  return {
    name: 'without-cors',
    apply: 'build',
    writeBundle(_, bundle) {
      const files = Object.keys(bundle);
      if (this.environment.name === 'player') player = files.filter((file) => /\/(embed-player|style)-/.test(file));
      if (this.environment.name === 'player') playersEngine = engineIn(bundle);
      if (this.environment.name === 'embed') frameStyles = files.filter((file) => file.endsWith('.css'));
    },
    transform: {
      filter: { id: /\/(lab\/site\/frame|embed\/frame\/build-check)\.ts$/ },
      handler: (code) =>
        code
          .replace(/\bLAB_FILES(?=\.)/, JSON.stringify([...frameStyles, ...player]))
          .replace(/\bPLAYER_FILES(?=\.)/, JSON.stringify(player)),
    },
    transformIndexHtml: {
      order: 'post',
      handler(html, { path, bundle = {} }) {
        const plain = html.replaceAll(' crossorigin', '');
        if (path !== '/embed.html') {
          const later = path === '/index.html' ? laterFiles(bundle, plain) : '';
          return withBoot(plain, ` data-engine="${engineIn(bundle)}"${later}`);
        }
        const attrs = { name: 'orrery-player', content: player.join(' '), 'data-engine': playersEngine };
        return {
          html: plain.replace('type="module"', 'defer'),
          tags: [
            { tag: 'meta', attrs, injectTo: 'head' },
            { tag: 'script', attrs: { defer: true, src: './embed-build.js' }, injectTo: 'body' },
          ],
        };
      },
    },
  };
}

/** Tells src/boot.ts what the full page's diagram needs, and what a first visit needs instead of the full page. */
function laterFiles(bundle: Rolldown.OutputBundle, html: string): string {
  const recording = (name: string): string[] => Object.keys(bundle).filter((file) => file.includes(name));
  const lists = {
    later: pictureFiles(bundle),
    recording: recording(RECORDED_SCRIPT),
    'shop-recording': recording(RECORDED_SHOP_SCRIPT),
    visit: visitFiles(bundle).filter((file) => file.endsWith('.js') || !html.includes(file)),
    'visit-recording': recording(RECORDED_VISIT_SCRIPT),
  };
  return Object.entries(lists)
    .map(([name, files]) => ` data-${name}="${files.map((file) => `./${file}`).join(' ')}"`)
    .join('');
}

/**
 * src/boot.ts fetches and starts a page's modules. The HTML asks only for the largest two, which keep a slow connection
 * busy until then, so that the page's own text and styles do not have to share it with everything else.
 */
function withBoot(html: string, attributes: string): string {
  const script = /<script type="module" src="([^"]+)"><\/script>/g;
  const preload = /<link rel="modulepreload" href="([^"]+)">/g;
  const main = [...html.matchAll(preload), ...html.matchAll(script)].map(([, file]) => file).join(' ');
  const [home] = main.split('assets/');
  const linkTo = (name: string): string =>
    main
      .split(' ')
      .filter((file) => file.includes(`/${name}-`))
      .map((file) => `<link rel="modulepreload" href="${file}" fetchpriority="low">`)
      .join('');
  const boot = `<script defer src="${home}boot.js" data-main="${main}"${attributes}></script>`;
  // The first request gets the connection that is already open, and the styles get the next ones.
  return html
    .replace(preload, '')
    .replace('<script type="module"', `${linkTo('shell')}${boot}$&`)
    .replace(script, '')
    .replace('</head>', `${linkTo('session')}$&`);
}

/** Pictures for previews of links, those that only shorten a download, translated covers, and what only an embed needs. */
const NOT_KEPT =
  /\.png$|^learn\/\w+\/|embed|^figures\/|assets\/(style|fonts)-.*\.css$|^(kube-orrery|lab(-dock|-settings)?|offline)\.js$/;

export const filesForOffline = (outDir: string): string[] =>
  readdirSync(outDir, { recursive: true, encoding: 'utf8' })
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => /\.\w+$/.test(file) && !NOT_KEPT.test(file));

/** Tells the offline worker which files there are; with any change of them it is another worker. */
export function offlineFiles(): Plugin {
  return {
    name: 'offline-files',
    applyToEnvironment: ({ name }) => name === 'offline',
    // After the minifier, so that `kube-orrery copy --lean` finds the list as JSON.
    generateBundle(_, bundle) {
      const { outDir } = this.environment.config.build;
      const files = filesForOffline(outDir);
      const hash = createHash('sha256');
      for (const file of files) hash.update(readFileSync(join(outDir, file)));
      const worker = bundle['offline.js'] as Rolldown.OutputChunk;
      worker.code = `self.BUILD = ${JSON.stringify({ id: hash.digest('hex').slice(0, 12), files })};\n${worker.code}`;
    },
  };
}
