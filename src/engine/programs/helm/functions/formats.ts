import { sha1 } from '@noble/hashes/legacy.js';
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import { compareVersions, parseVersion, type Version } from '../../../../model/helm/versions.ts';
import { decodeBase64 } from '../../../api/base64.ts';
import { refuse } from '../../go-template/builtins.ts';
import { sprint } from '../../go-template/format.ts';
import { asJson, type Dict, type GoFunctions, isDict, Struct, sortedKeys } from '../../go-template/values.ts';
import {
  asDict,
  base64Of,
  bytesOf,
  hexOf,
  readDict,
  readDocuments,
  textOf,
  toJson,
  toYaml,
  wrongType,
} from '../encoding.ts';
import { fail, reasonOf } from '../failure.ts';
import { parseConstraint } from '../semver.ts';

export const sha256Of = (text: string): string => hexOf(sha256(bytesOf(text)));

/** Encodings, checksums, versions and URLs. Source: github.com/Masterminds/sprig, and pkg/engine/funcs.go of Helm */
export const FORMATS: GoFunctions = {
  toYaml: ['a', (value) => toYaml(value).slice(0, -1)],
  toYamlPretty: ['a', (value) => indentedLists(toYaml(value).slice(0, -1))],
  toJson: ['a', (value) => toJson(value)],
  toPrettyJson: ['a', (value) => toJson(value, 2)],
  toRawJson: [
    'a',
    (value) =>
      toJson(value).replace(/\\(\\|u003c|u003e|u0026)/g, (all, code) => (code === '\\' ? all : JSON.parse(`"${all}"`))),
  ],
  toToml: ['a', (value) => (isDict(value) ? toToml(value, []) : tomlValue(value))],
  fromYaml: [
    's',
    (text) =>
      orError(
        () => readDict(text),
        (message) => ({ Error: message }),
      ),
  ],
  fromYamlArray: [
    's',
    (text) =>
      orError(
        () => asList(readDocuments(text)[0]),
        (message) => [message],
      ),
  ],
  fromJson: [
    's',
    (text) =>
      orError(
        () => asDict(readJson(text) ?? {}),
        (message) => ({ Error: message }),
      ),
  ],
  fromJsonArray: [
    's',
    (text) =>
      orError(
        () => asList(readJson(text)),
        (message) => [message],
      ),
  ],
  mustFromJson: ['s', (text) => orError(() => readJson(text), refuse)],

  b64enc: ['s', (text) => base64Of(bytesOf(text))],
  b64dec: ['s', fromBase64],
  b32enc: ['s', toBase32],
  b32dec: ['s', fromBase32],
  sha1sum: ['s', (text) => hexOf(sha1(bytesOf(text)))],
  sha256sum: ['s', sha256Of],
  sha512sum: ['s', (text) => hexOf(sha512(bytesOf(text)))],
  adler32sum: ['s', adler32],

  semver: ['s', semver],
  semverCompare: ['ss', (constraint, text) => orError(() => parseConstraint(constraint)(versionOf(text)), refuse)],
  urlParse: ['s', urlParse],
  urlJoin: ['m', urlJoin],
};

function orError(read: () => unknown, instead: (message: string) => unknown): unknown {
  try {
    return read();
  } catch (error) {
    return instead(reasonOf(error));
  }
}

const asList = (value: unknown): unknown =>
  Array.isArray(value ?? []) ? (value ?? []) : wrongType(value, 'value of type []interface {}');

export function readJson(text: string): unknown {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    // The browser's own message differs between browsers, and a run must not.
    fail(text.trim() === '' ? 'unexpected end of JSON input' : 'the text is not valid JSON');
  }
  return asJson(value);
}

/** Moves each list under a key to the right, with everything that it contains. */
function indentedLists(yaml: string): string {
  const lists: number[] = [];
  let literalAt = Infinity;
  return yaml
    .split('\n')
    .map((line, i, lines) => {
      const margin = line.search(/\S|$/);
      if (line === '' || margin > literalAt) return line && '  '.repeat(lists.length) + line;
      const isItem = line.startsWith('- ', margin);
      while ((lists.at(-1) ?? -1) >= margin + Number(isItem)) lists.pop();
      if (isItem && lists.at(-1) !== margin && lines[i - 1]?.endsWith(':')) lists.push(margin);
      literalAt = /[:-] \|\d?[-+]?$/.test(line) ? margin : Infinity;
      return '  '.repeat(lists.length) + line;
    })
    .join('\n');
}

const tomlKey = (key: string): string => (/^[\w-]+$/.test(key) ? key : JSON.stringify(key));
const isTables = (value: unknown): value is Dict[] => Array.isArray(value) && value.length > 0 && value.every(isDict);

function tomlValue(value: unknown): string {
  if (typeof value === 'number') return Number.isInteger(value) && Math.abs(value) < 1e6 ? `${value}.0` : sprint(value);
  if (Array.isArray(value)) return `[${value.map(tomlValue).join(', ')}]`;
  if (isDict(value))
    return `{${sortedKeys(value)
      .map((key) => `${tomlKey(key)} = ${tomlValue(value[key])}`)
      .join(', ')}}`;
  return typeof value === 'string' ? JSON.stringify(value) : sprint(value);
}

/** Source: github.com/BurntSushi/toml (encode.go) */
function toToml(table: Dict, path: readonly string[]): string {
  const margin = '  '.repeat(path.length);
  const keys = sortedKeys(table).filter((key) => table[key] !== null);
  const inner = keys.filter((key) => isDict(table[key]) || isTables(table[key]));
  let out = keys
    .filter((key) => !inner.includes(key))
    .map((key) => `${margin}${tomlKey(key)} = ${tomlValue(table[key])}\n`)
    .join('');
  for (const key of inner) {
    const value = table[key];
    const name = [...path, key].map(tomlKey).join('.');
    for (const one of [value].flat() as Dict[]) {
      const gap = path.length === 0 ? out !== '' : Array.isArray(value);
      out += `${gap ? '\n' : ''}${margin}${Array.isArray(value) ? `[[${name}]]` : `[${name}]`}\n${toToml(one, [...path, key])}`;
    }
  }
  return out;
}

function fromBase64(given: string): string {
  const text = given.replace(/[\r\n]/g, '');
  const wrong = text.replace(/==?$/, '').search(/[^A-Za-z\d+/]/);
  if (wrong < 0 && text.length % 4 === 0) return decodeBase64(text);
  return `illegal base64 data at input byte ${wrong < 0 ? text.length - (text.length % 4) : wrong}`;
}

const BASE_32 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';

function toBase32(text: string): string {
  const bits = Array.from(bytesOf(text), (byte) => byte.toString(2).padStart(8, '0')).join('');
  const digits = bits.replace(/.{1,5}/g, (group) => BASE_32.charAt(Number.parseInt(group.padEnd(5, '0'), 2)));
  return digits.padEnd(Math.ceil(digits.length / 8) * 8, '=');
}

function fromBase32(text: string): string {
  const wrong = text.search(/[^A-Z2-7=]/);
  if (wrong >= 0) return `illegal base32 data at input byte ${wrong}`;
  const bits = text.replaceAll('=', '').replace(/./g, (digit) => BASE_32.indexOf(digit).toString(2).padStart(5, '0'));
  return textOf(Uint8Array.from(bits.match(/.{8}/g) ?? [], (byte) => Number.parseInt(byte, 2)));
}

function adler32(text: string): string {
  let low = 1;
  let high = 0;
  for (const byte of bytesOf(text)) {
    low = (low + byte) % 65521;
    high = (high + low) % 65521;
  }
  return String(high * 65536 + low);
}

const versionOf = (text: string): Version => parseVersion(text) ?? refuse('invalid semantic version');

function semver(original: string): Struct {
  const version = versionOf(original);
  const { numbers, prerelease, metadata } = version;
  const text = `${numbers.join('.')}${prerelease && `-${prerelease}`}${metadata && `+${metadata}`}`;
  const [Major, Minor, Patch] = numbers.map(BigInt);
  const order = (other: unknown): number => compareVersions(version, versionOf(sprint(other)));
  return new Struct('*semver.Version', {
    text,
    json: text,
    fields: { Major, Minor, Patch, Prerelease: prerelease, Metadata: metadata, Original: original, String: text },
    methods: {
      Compare: ['a', (other) => BigInt(order(other))],
      Equal: ['a', (other) => order(other) === 0],
      LessThan: ['a', (other) => order(other) < 0],
      GreaterThan: ['a', (other) => order(other) > 0],
    },
  });
}

const URL = /^(?:([a-zA-Z][\w+.-]*):)?(?:\/\/(?:([^@/?#]*)@)?([^/?#]*))?([^?#]*)(?:\?([^#]*))?(?:#(.*))?$/s;

function urlParse(text: string): Dict {
  const [, scheme = '', userinfo = '', host = '', rest = '', query = '', fragment = ''] = URL.exec(text) ?? [];
  const [opaque, path] = scheme !== '' && !rest.startsWith('/') ? [rest, ''] : ['', rest];
  const hostname = host.replace(/:\d*$/, '').replace(/^\[|\]$/g, '');
  return { scheme: scheme.toLowerCase(), userinfo, host, hostname, path, opaque, query, fragment };
}

function urlJoin(parts: Dict): string {
  const part = (name: string, before = '', after = ''): string =>
    parts[name] ? before + sprint(parts[name]) + after : '';
  const place = part('userinfo', '', '@') + part('host');
  const path = part('path', place !== '' && !part('path').startsWith('/') ? '/' : '');
  const slashes = place !== '' || (parts.scheme && path) ? '//' : '';
  return (
    part('scheme', '', ':') + (part('opaque') || slashes + place + path) + part('query', '?') + part('fragment', '#')
  );
}
