/** `-v`, `--mount` and `--tmpfs`. Source: docker/cli opts/mount.go, and moby/moby daemon/volume/mounts/linux_parser.go */
import { NotModelled } from '../../../os/shell/assumptions.ts';
import { Failure } from '../../../os/shell/failure.ts';
import { absolute } from '../../../os/shell/paths.ts';
import type { Options } from '../../../os/shell/tools/options.ts';
import type { Io } from '../../../os/shell/world.ts';
import type { MountSpec } from '../container-spec.ts';
import { DaemonError } from '../containers.ts';

const MODES = /^(ro|rw|z|Z|cached|delegated|consistent|r?private)$/;
/** The laptop has no operating system below these. */
const SYSTEM = /^\/(etc|proc|sys|dev|run|root|kind|usr|var|lib|bin|sbin|boot|)(\/|$)/;
/** Every clock of the model shows UTC, so mounting these changes nothing. */
const TIME_ZONE = /^\/etc\/(localtime|timezone)$/;

export function readMounts(io: Io, { values }: Options): MountSpec[] {
  const all = [
    ...values('volume').map((text) => readVolume(io, text)),
    ...values('mount').map((text) => readMount(io, text)),
    ...values('tmpfs').map(
      (text): MountSpec => ({ type: 'tmpfs', source: '', target: text.replace(/:.*/, ''), isReadOnly: false }),
    ),
  ];
  return all.filter(({ source }) => !TIME_ZONE.test(source)).map((mount) => checked(io, mount));
}

/** `[SOURCE:]TARGET[:MODES]`. A source that is no path names a volume. */
function readVolume(io: Io, text: string): MountSpec {
  const parts = text.split(':');
  if (parts.includes('')) throw new Failure(`invalid spec: ${text}: empty section between colons`);
  if (parts.length > 3) throw new Failure(`invalid spec: ${text}: too many colons`);
  const [source = '', target = '', modes = 'rw'] = parts.length === 1 ? ['', text] : parts;
  if (!modes.split(',').every((mode) => MODES.test(mode))) {
    if (/^(nocopy|r?shared|r?slave)$/.test(modes)) throw new NotModelled(`the mode ${modes} of a mount`);
    throw new DaemonError(`invalid mode: ${modes}`);
  }
  const type = /^[./]/.test(source) ? 'bind' : 'volume';
  const wrong = wrongTarget(type, target);
  if (wrong) throw new DaemonError(`invalid volume specification: '${text}': ${wrong}`);
  return {
    type,
    source: type === 'bind' ? io.path(source) : source,
    target,
    isReadOnly: modes.split(',').includes('ro'),
  };
}

const FIELDS: Readonly<Record<string, string>> = {
  type: 'type',
  source: 'source',
  src: 'source',
  target: 'target',
  dst: 'target',
  destination: 'target',
  readonly: 'readonly',
  ro: 'readonly',
  consistency: 'consistency',
};

function readMount(io: Io, text: string): MountSpec {
  const fields = text.split(',').map((field) => {
    const [name = '', value = 'true'] = field.split(/=(.*)/s);
    if (!Object.hasOwn(FIELDS, name)) throw new NotModelled(`the field ${name} of --mount`);
    return [FIELDS[name], value];
  });
  const { type = 'volume', source = '', target = '', readonly = 'false' } = Object.fromEntries(fields);
  if (type !== 'bind' && type !== 'volume' && type !== 'tmpfs') throw new NotModelled(`a mount of the type ${type}`);
  const invalid = (why: string): DaemonError => new DaemonError(`invalid mount config for type "${type}": ${why}`);
  if (target === '') throw invalid('field Target must not be empty');
  const wrong = wrongTarget(type, target);
  if (wrong) throw new DaemonError(wrong);
  const isReadOnly = !/^(false|0)$/.test(readonly);
  if (type !== 'bind') return { type, source, target, isReadOnly };
  if (source === '') throw invalid('field Source must not be empty');
  if (!/^[./]/.test(source)) throw invalid(`invalid mount path: '${source}' mount path must be absolute`);
  const path = io.path(source);
  if (!SYSTEM.test(path) && (io.world.list(path) ?? io.world.peekFile(path)) === undefined)
    throw invalid(`bind source path does not exist: ${path}`);
  return { type, source: path, target, isReadOnly };
}

function wrongTarget(type: string, target: string): string | undefined {
  const config = `invalid mount config for type "${type}"`;
  if (!target.startsWith('/')) return `${config}: invalid mount path: '${target}' mount path must be absolute`;
  return absolute('/', target) === '/' ? `${config}: invalid specification: destination can't be '/'` : undefined;
}

function checked(io: Io, mount: MountSpec): MountSpec {
  const { type, source, target } = mount;
  if (type === 'bind' && SYSTEM.test(io.world.realPath(source)))
    throw new NotModelled(`mounting the laptop's ${source}`);
  if (type === 'volume' && source !== '') checkVolumeName(source);
  return { ...mount, target: absolute('/', target) };
}

/** Source: moby/moby daemon/volume/local/local.go (validateName) */
export function checkVolumeName(name: string): void {
  if (name.length === 1)
    throw new DaemonError(
      `create ${name}: volume name is too short, names should be at least two alphanumeric characters`,
    );
  if (!/^[a-zA-Z0-9][a-zA-Z0-9_.-]+$/.test(name))
    throw new DaemonError(
      `create ${name}: "${name}" includes invalid characters for a local volume name, only "[a-zA-Z0-9][a-zA-Z0-9_.-]" are allowed. If you intended to pass a host directory, use absolute path`,
    );
}
