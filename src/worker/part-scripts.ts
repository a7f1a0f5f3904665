/** What the built scripts of the engine leave for each other (scripts/engine-parts.ts), in a worker or in a page. */
interface Scope {
  /** In a worker that was started from a Blob, which has no address of its own. */
  readonly engineUrl?: string;
  readonly engineExports: object;
  /** What the engine's script holds beside the engine itself, by the name of its former file. */
  readonly engineShared?: Readonly<Record<string, object>>;
  readonly document?: {
    readonly currentScript: { readonly src: string } | null;
    readonly head: { append(script: object): void };
    createElement(tag: 'script'): object;
  };
  readonly location: { readonly href: string };
  importScripts(...urls: string[]): void;
  /** The scripts that each one needs beside the engine's, in the order in which they have to run. */
  readonly engineNeeds: Readonly<Record<string, readonly string[]>>;
  /** The scripts that have arrived. */
  readonly engineParts: Readonly<Record<string, (exports: object, require: (file: string) => object) => void>>;
  loadEnginePart(file: string): Promise<object>;
}

/** Lets the built engine load what it imports on demand, as classic scripts beside its own. */
export function allowParts(): void {
  const scope = self as unknown as Scope;
  const { document } = scope;
  const own = scope.engineUrl ?? document?.currentScript?.src ?? scope.location.href;
  const loaded = new Map(Object.entries(scope.engineShared ?? {}));
  const require = (file: string): object => loaded.get(file) ?? scope.engineExports;
  scope.loadEnginePart = async (file) => {
    const files = [...(scope.engineNeeds[file] ?? []), file];
    const missing = files.filter((one) => !loaded.has(one)).map((one) => new URL(one, own).href);
    if (document === undefined) {
      // Chromium imports scripts one after the other, so they are fetched into its cache first.
      if (missing.length > 1 && scope.engineUrl === undefined)
        await Promise.allSettled(missing.map(async (url) => (await fetch(url)).blob()));
      scope.importScripts(...missing);
    } else {
      const add = (src: string): Promise<unknown> =>
        new Promise((onload, onerror) =>
          document.head.append(Object.assign(document.createElement('script'), { src, onload, onerror })),
        );
      await Promise.all(missing.map(add));
    }
    for (const one of files) {
      if (loaded.has(one)) continue;
      const exports = {};
      (scope.engineParts[one] as Scope['engineParts'][string])(exports, require);
      loaded.set(one, exports);
    }
    return require(file);
  };
}
