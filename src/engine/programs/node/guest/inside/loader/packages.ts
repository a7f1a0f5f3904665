/** Runs the scripts in which Orrery has packages from npm. */
import { dirname } from 'node:path';
import { host } from '../core/host.ts';
import { lacksPackage } from '../core/output.ts';
import { evaluate } from '../core/scripts.ts';
import { withoutLackingGlobals } from '../globals.ts';
import { builtIn } from '../modules/index.ts';
import type { Resolved } from './resolve.ts';

type Require = (id: string) => unknown;
type Script = (exports: object, require: Require, module: object, filename: string, dirname: string) => void;

interface Bundle {
  /** By package name, and the main package first. Each loads its package when it is first called. */
  readonly packages: Record<string, () => unknown>;
  /** For what a package loads by a computed name, as Express loads a template engine. */
  requireOther: Require | undefined;
}

const bundles = new Map<string, Bundle>();

function bundleOf(id: string): Bundle {
  const known = bundles.get(id);
  if (known) return known;
  const bundle: Bundle = { packages: {}, requireOther: undefined };
  const path = `node_modules/${id.replace(/-\d+$/, '')}/index.js`;
  const head = '(function(exports,require,module,__filename,__dirname){';
  const script = evaluate<Script>(path, [head, host('package', id) ?? '', '})']);
  const module = { exports: bundle.packages };
  script(
    module.exports,
    (name) => builtIn(name) ?? shared(name) ?? bundle.requireOther?.(name),
    module,
    `/${path}`,
    dirname(`/${path}`),
  );
  bundles.set(id, Object.assign(bundle, { packages: module.exports }));
  return bundle;
}

const mainPackageOf = (id: string): unknown => Object.values(bundleOf(id).packages)[0]?.();

/** A script requires `script:ID` for a package that it shares with other scripts. */
function shared(name: string): unknown {
  return name.startsWith('script:') ? mainPackageOf(name.slice('script:'.length)) : undefined;
}

export function preload(id: string): void {
  withoutLackingGlobals(() => mainPackageOf(id));
}

/** Packages that were loaded before the process started have not seen its variables. */
export const forgetPreloaded = (): void => bundles.clear();

export function loadPackage({ id, name, subpath }: NonNullable<Resolved['bundled']>, requireOther: Require): unknown {
  const bundle = bundleOf(id);
  bundle.requireOther = requireOther;
  const exports = withoutLackingGlobals(bundle.packages[name] ?? lacksPackage(name));
  if (subpath === '') return exports;
  if (!/^dotenv\/config(\.js)?$/.test(name + subpath)) lacksPackage(name + subpath);
  (exports as { config(options: object): void }).config({ quiet: true, path: process.env.DOTENV_CONFIG_PATH });
  return {};
}
