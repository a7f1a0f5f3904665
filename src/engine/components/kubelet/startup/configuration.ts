/** Puts a KubeletConfiguration together from its file, its drop-ins and the flags. Source: cmd/kubelet/app/server.go */
import { isFields } from '../../../../model/api/unvalidated.ts';
import { durationMs } from '../../../api/go-duration.ts';
import { applyMergePatch } from '../../../api/patch/merge-patch.ts';
import { checkShape, configurationIn, type Fields, type Shape } from '../../../os/node/documents.ts';
import { type Flags, readOrFail, StartError, wrapped } from '../../../os/node/flags.ts';
import type { FileSystem } from '../../../os/shell/file-system.ts';
import { type Configuration, type FieldName, FLAG_OF, KUBELET_FIELDS, kubeletFields } from './fields.ts';
import { parseTaint } from './registration.ts';

export interface Assembled {
  readonly configuration: Configuration;
  /** Where each field was last set, in words. */
  readonly origins: Readonly<Record<string, string>>;
}

/** Throws a `StartError`. */
export function assemble(
  flags: Flags,
  files: FileSystem,
  log: (line: string) => void,
  version: string | undefined,
): Assembled {
  const origins: Record<string, string> = {};
  let fields: Fields = {};
  const add = (path: string, more: Configuration): void => {
    // A drop-in changes single thresholds, because the defaults have been filled in by then.
    if (more.evictionHard && !fields.evictionHard && 'kind' in fields)
      fields = { ...fields, evictionHard: DEFAULT_HARD };
    for (const name of Object.keys(more)) origins[name] = `the field ${name} of ${path}`;
    fields = applyMergePatch(fields, more) as Fields;
  };
  const path = flags.text('config');
  if (path) add(path, withDependentDefaults(mainFile(files, path, log, version)));
  const directory = flags.text('config-dir');
  if (directory)
    wrapped(`failed to merge kubelet configs: failed to walk through kubelet dropin directory "${directory}"`, () => {
      for (const dropIn of dropInsBelow(files, directory))
        wrapped(`failed to load kubelet dropin file, path: ${dropIn}, error`, () =>
          add(dropIn, decode(readOrFail(files, dropIn), log, version)),
        );
    });
  for (const [name, flag] of Object.entries(FLAG_OF)) {
    const value = wrapped('failed to parse kubelet flag', () => flagValue(flags, flag, name as FieldName));
    if (value === undefined) continue;
    fields = { ...fields, [name]: value };
    origins[name] = `the flag --${flag}`;
  }
  return { configuration: fields, origins };
}

function mainFile(
  files: FileSystem,
  path: string,
  log: (line: string) => void,
  version: string | undefined,
): Configuration {
  const failed = `failed to load kubelet config file, path: ${path}, error: failed to load Kubelet config file ${path}, error`;
  const text = wrapped(`${failed} failed to read kubelet config file "${path}", error`, () => readOrFail(files, path));
  if (text === '') throw new StartError(`${failed} kubelet config file "${path}" was empty`);
  return wrapped(`${failed} failed to decode`, () => decode(text, log, version));
}

function decode(text: string, log: (line: string) => void, version: string | undefined): Configuration {
  const kind = 'KubeletConfiguration';
  const scheme = 'pkg/kubelet/apis/config/scheme/scheme.go:33';
  const fields = configurationIn(text, 'kubelet.config.k8s.io/v1beta1', kind, scheme);
  const unknown = checkShape(fields, kubeletFields(version), kind);
  const strict = `strict decoding error: ${unknown.map((name) => `unknown field "${name}"`).join(', ')}`;
  if (unknown.length > 0)
    log(`I codec.go:100] "Using lenient decoding as strict decoding failed" err=${JSON.stringify(strict)}`);
  return significant(fields, kubeletFields(version));
}

/** In a file, 0 asks for the default of these fields. So do all empty texts and durations, except for `resolvConf`. */
const ZERO_IS_DEFAULT = /^(maxPods|nodeLeaseDurationSeconds|port|maxOpenFiles|\w+Burst)$/;

/** Leaves out unknown fields, and those that only ask for their default. */
function significant(fields: Fields, shape: { readonly [field: string]: Shape }): Fields {
  const kept: Fields = {};
  for (const [name, value] of Object.entries(fields)) {
    const type = Object.hasOwn(shape, name) ? shape[name] : undefined;
    const isZero =
      (value === '' && name !== 'resolvConf') ||
      (value === 0 && ZERO_IS_DEFAULT.test(name)) ||
      (type === 'duration' && name !== 'maxContainerRestartPeriod' && durationMs(value as string) === 0);
    if (type === undefined || isZero) continue;
    const isStruct = isFields(value) && typeof type === 'object' && !('*' in type);
    kept[name] = isStruct ? significant(value, type as typeof shape) : value;
  }
  return kept;
}

/** The default thresholds of the two signals that the model has. */
const DEFAULT_HARD = { 'memory.available': '100Mi', 'nodefs.available': '10%' };

/** These defaults are applied to the main file, so neither a drop-in nor a flag brings them about. */
function withDependentDefaults(file: Configuration): Configuration {
  const { nodeStatusUpdateFrequency: update, evictionHard, mergeDefaultEvictionSettings } = file;
  return {
    ...(update && { nodeStatusReportFrequency: update }),
    ...file,
    ...(evictionHard && mergeDefaultEvictionSettings && { evictionHard: { ...DEFAULT_HARD, ...evictionHard } }),
  };
}

function dropInsBelow(files: FileSystem, path: string): string[] {
  const names = files.list(path);
  if (names !== undefined)
    return names.toSorted().flatMap((name) => dropInsBelow(files, `${path.replace(/\/$/, '')}/${name}`));
  readOrFail(files, path, 'lstat');
  return path.endsWith('.conf') ? [path] : [];
}

function flagValue(flags: Flags, flag: string, name: FieldName): unknown {
  const text = flags.text(flag);
  if (text === undefined) return undefined;
  const shape: Shape = KUBELET_FIELDS[name];
  if (shape === 'bool') return flags.isOn(flag);
  if (shape === 'int32' || shape === 'int64') return Number(text);
  if (typeof shape === 'string') return text;
  return wrapped(`invalid argument ${JSON.stringify(text)} for "--${flag}" flag`, () => {
    if (name === 'registerWithTaints') return flags.list(flag).map(parseTaint);
    if (Array.isArray(shape)) return flags.list(flag);
    return pairsIn(flags.list(flag), name === 'evictionHard' || name === 'evictionSoft' ? '<' : '=');
  });
}

export function pairsIn(items: readonly string[], separator: string): Record<string, string> {
  const pairs = items.map((item) => {
    const at = item.indexOf(separator);
    if (at < 0) throw new StartError(`malformed pair, expect string${separator}string`);
    return [item.slice(0, at).trim(), item.slice(at + 1).trim()];
  });
  return Object.fromEntries(pairs);
}
