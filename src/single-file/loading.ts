/** Answers what the pages of the single file load (modules, scripts, styles, workers and fetches) from its contents. */
import type { Addresses } from './addresses.ts';
import { type Files, MODULE_PREFIX } from './contents.ts';

const TYPES: Readonly<Record<string, string>> = {
  js: 'text/javascript',
  css: 'text/css',
  html: 'text/html',
  svg: 'image/svg+xml',
  json: 'application/json',
};

const typeOf = (path: string): string => `${TYPES[path.replace(/.*\./, '')] ?? 'text/plain'};charset=utf-8`;
const blobUrl = (path: string, ...parts: string[]): string =>
  URL.createObjectURL(new Blob(parts, { type: typeOf(path) }));

/** What start.ts leaves in the global scope: see src/single-file/scope.ts. */
const OWN_LOCATION = 'const location=orreryFile.location;';

const isOfWorker = (path: string): boolean => /\.worker-[^/]*\.js$/.test(path);

export function redirectLoading(addresses: Addresses, files: Files): void {
  const resolved = (address: unknown): URL => new URL(String(address), addresses.inner(location.href));
  /** The path of one of the site's files, or undefined. */
  const pathOf = (address: unknown): string | undefined => {
    const path = addresses.pathOf(resolved(address));
    return path !== undefined && Object.hasOwn(files, path) ? path : undefined;
  };
  const textOf = (path: string): string => files[path] as string;

  const modules = Object.keys(files).filter((path) => path.endsWith('.js') && !isOfWorker(path));
  const imports = Object.fromEntries(
    modules.map((path) => [MODULE_PREFIX + path, blobUrl(path, OWN_LOCATION, textOf(path))]),
  );
  document.head.append(
    Object.assign(document.createElement('script'), { type: 'importmap', text: JSON.stringify({ imports }) }),
  );

  /** An element loads from a blob, and still says what it was asked for. */
  const redirect = <Element extends object>(
    prototype: Element,
    name: string,
    urlOf: (path: string, element: Element) => string,
  ): void => {
    const { get, set } = Object.getOwnPropertyDescriptor(prototype, name) as Required<PropertyDescriptor>;
    const asked = new WeakMap<Element, string>();
    Object.defineProperty(prototype, name, {
      get() {
        return asked.get(this) ?? get.call(this);
      },
      set(address) {
        const path = pathOf(address);
        if (path === undefined) asked.delete(this);
        else asked.set(this, resolved(address).href);
        set.call(this, path === undefined ? address : urlOf(path, this));
      },
    });
  };
  redirect(HTMLScriptElement.prototype, 'src', (path, { type }) =>
    type === 'module'
      ? (imports[MODULE_PREFIX + path] as string)
      : blobUrl(path, `{${OWN_LOCATION}`, textOf(path), '\n}'),
  );
  redirect(HTMLLinkElement.prototype, 'href', (path, link) => {
    if (!link.rel.endsWith('preload')) return blobUrl(path, textOf(path));
    // Nothing needs preloading, but the page waits for a `load` event, and an empty style sheet sends one.
    link.rel = 'stylesheet';
    link.removeAttribute('crossorigin');
    return blobUrl('empty.css');
  });

  const fetchOutside = fetch;
  window.fetch = async (request, options) => {
    const address = request instanceof Request ? request.url : request;
    if (addresses.pathOf(resolved(address)) === undefined) return fetchOutside(request, options);
    const path = pathOf(address);
    if (path === undefined) return new Response(null, { status: 404 });
    const text = textOf(path);
    return text.startsWith('data:')
      ? fetchOutside(text)
      : new Response(text, { headers: { 'content-type': typeOf(path) } });
  };

  window.Worker = class extends Worker {
    constructor(address: string | URL, options?: WorkerOptions) {
      const path = pathOf(address);
      super(path === undefined ? address : workerUrl(addresses.root, path, files), options);
    }
  };
  // The file is its own offline copy.
  Object.defineProperty(navigator, 'serviceWorker', { value: undefined });
}

/** A worker cannot load from the page, so it carries each part of the engine as a function, which runs on first use. */
function workerUrl(root: string, path: string, files: Files): string {
  const parts = Object.keys(files).filter((other) => other !== path && isOfWorker(other));
  return blobUrl(
    path,
    `self.engineUrl=${JSON.stringify(root + path)};self.importScripts=(...all)=>all.forEach((address)=>({`,
    ...parts.flatMap((part) => [`${JSON.stringify(root + part)}(){`, files[part] as string, '\n},']),
    '})[address]());',
    files[path] as string,
  );
}
