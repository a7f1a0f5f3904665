import { isFields } from '../../../model/api/unvalidated.ts';
import { isImageNamed, shortName } from '../../../model/apps/named-images.ts';
import type { ClusterOptions } from '../../../model/state/options.ts';
import { parseYaml } from '../../api/yaml.ts';

/** What an image does, as data. The catalogue and the ConfigMap `orrery-images` share this format: see docs/engineers/images.md. */
export interface ImageDescription {
  /** Compressed, as the registry transfers it. */
  readonly sizeMB?: number;
  /** From the start of the process until it serves. */
  readonly startMs?: number;
  /** How much of that time it computes; a CPU limit stretches this part. In the catalogue it is half, unless it is given. */
  readonly startCpuMs?: number;
  readonly answerCpuMs?: number;
  /** How many requests it works on at once. Without it, any number. */
  readonly concurrency?: number;
  /** How many more may wait. The rest get status 503 at once. */
  readonly queueLimit?: number;
  /** The memory that each unfinished request takes. */
  readonly requestMemoryKiB?: number;
  /** When it begins to listen, an answer costs `warmUpFactor` times as much. That falls evenly over this time. */
  readonly warmUpMs?: number;
  readonly warmUpFactor?: number;
  readonly ports?: readonly number[];
  /** Those of the ports that speak HTTPS. */
  readonly tls?: readonly number[];
  readonly memoryMiB?: number;
  /** What its memory grows by while it runs. */
  readonly leakMiBPerMinute?: number;
  readonly cpuMillis?: number;
  /** It ends by itself after this time, with `exitCode`. */
  readonly exitAfterMs?: number;
  readonly exitCode?: number;
  /** Whom it runs as, a number or a name; without one it is root. */
  readonly user?: string;
  readonly env?: Readonly<Record<string, string>>;
  /** By their paths; a path with a slash at its end is a directory. */
  readonly files?: Readonly<Record<string, string>>;
  /** Lines that it writes when it starts. */
  readonly logs?: readonly string[];
  /** Its HTTP answers; the first that fits is taken, and without one the answer is 404. */
  readonly routes?: readonly Route[];
}

export interface Route {
  /** A whole path, or with `*` at its end the beginning of one. Without it every path fits. */
  readonly path?: string;
  /** It fits only this method. `GET` also fits HEAD. */
  readonly method?: string;
  /** It fits only once the process has run so long. */
  readonly afterMs?: number;
  /** It fits only every so many requests, probes apart. */
  readonly every?: number;
  /** The response takes so long. */
  readonly delayMs?: number;
  /** It takes this CPU time instead of `answerCpuMs`, also for a probe. */
  readonly cpuMs?: number;
  readonly status?: number;
  readonly body?: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** An address that is asked first. Its answer is `{response}`, and its failure is this one's. */
  readonly calls?: string;
  /** The body, with status 500, if that call fails. `{response}` then says why. */
  readonly failure?: string;
  /** A line that is written for each such request. */
  readonly log?: string;
}

/** The ConfigMap in which users describe images for the pods of its namespace. */
export const IMAGES_CONFIG_MAP = 'orrery-images';
/** The annotation in which a pod takes the description of one container's image to its node. */
export const descriptionKey = (container: string): string => `image.orrery/${container}`;

export interface GivenImages {
  /** The cluster's options of these names. */
  readonly images?: ClusterOptions['images'];
  readonly knownImagesOnly?: boolean;
  readonly namedImages?: readonly string[];
}

/** What the cluster's options say of an image: false if it does not exist, or its description as JSON. */
export function givenImage({ images }: GivenImages, image: string): false | string | undefined {
  if (images === undefined) return undefined;
  const repository = shortName(image).replace(/(:[^:/]+)?(@.*)?$/, '');
  const tagged = shortName(image) === repository ? `${repository}:latest` : shortName(image);
  const [name] = [tagged, repository].flatMap((one) => Object.keys(images).filter((key) => shortName(key) === one));
  const given = name === undefined ? undefined : images[name];
  return given && JSON.stringify({ ...given, image: tagged });
}

/** The names in the cluster's options whose images every node has from the start. */
export const imagesOnNodes = ({ images = {} }: GivenImages): string[] =>
  Object.entries(images).flatMap(([name, said]) => (said && 'onNodes' in said && said.onNodes ? name : []));

/** Says what is wrong with a value, beginning with its path. */
type Check = (value: unknown, path: string) => string | undefined;

const expecting =
  (what: string, holds: (value: unknown) => boolean): Check =>
  (value, path) =>
    holds(value) ? undefined : `${path}: must be ${what}`;
const firstOf = (problems: readonly (string | undefined)[]): string | undefined => problems.find(Boolean);

const text = expecting('a string', (value) => typeof value === 'string');
const whole = (least: number, most: number): Check =>
  expecting(
    `a whole number from ${least} to ${most}`,
    (value) => Number.isInteger(value) && Number(value) >= least && Number(value) <= most,
  );
const listOf =
  (check: Check): Check =>
  (value, path) =>
    Array.isArray(value) ? firstOf(value.map((item, n) => check(item, `${path}[${n}]`))) : `${path}: must be a list`;
const mapOf =
  (checkFor: (key: string) => Check): Check =>
  (value, path) =>
    isFields(value)
      ? firstOf(Object.entries(value).map(([key, item]) => checkFor(key)(item, path ? `${path}.${key}` : key)))
      : `${path || 'a description'}: must be a map`;
const fields = (checks: Readonly<Record<string, Check>>): Check =>
  mapOf((key) =>
    Object.hasOwn(checks, key)
      ? (checks[key] as Check)
      : (_value, path) => `${path}: unknown field; known are ${Object.keys(checks).join(', ')}`,
  );

const DAY_MS = 86_400_000;
const ROUTE: Record<keyof Route, Check> = {
  path: expecting('a path that begins with /', (value) => typeof value === 'string' && value.startsWith('/')),
  method: text,
  afterMs: whole(0, DAY_MS),
  every: whole(1, 1e6),
  status: whole(200, 599),
  body: text,
  headers: mapOf(() => text),
  log: text,
  failure: text,
  delayMs: whole(0, DAY_MS),
  cpuMs: whole(0, 60_000),
  calls: expecting('an address such as http://NAME:PORT/PATH or mysql://USER:PASSWORD@NAME', (value) =>
    /^(https?|mysql|postgres):\/\/\S+$/.test(String(value)),
  ),
};
const DESCRIPTION: Record<keyof NamedDescription, Check> = {
  inherit: expecting('true or false', (value) => typeof value === 'boolean'),
  assumeHealthy: listOf(text),
  onNodes: expecting('true or false', (value) => typeof value === 'boolean'),
  image: text,
  sizeMB: whole(1, 100_000),
  startMs: whole(0, DAY_MS),
  ports: listOf(whole(1, 65_535)),
  tls: listOf(whole(1, 65_535)),
  startCpuMs: whole(0, DAY_MS),
  answerCpuMs: whole(0, 60_000),
  concurrency: whole(1, 2048),
  queueLimit: whole(0, 2048),
  requestMemoryKiB: whole(0, 1e7),
  warmUpMs: whole(0, DAY_MS),
  warmUpFactor: whole(1, 100),
  memoryMiB: whole(1, 1e6),
  leakMiBPerMinute: whole(0, 1e6),
  cpuMillis: whole(0, 1e6),
  exitAfterMs: whole(0, DAY_MS),
  exitCode: whole(0, 255),
  user: text,
  env: mapOf(() => text),
  logs: listOf(text),
  files: mapOf((name) => (/^(\/[^/]+)+\/?$/.test(name) ? text : (_value, path) => `${path}: must be an absolute path`)),
  routes: listOf(fields(ROUTE)),
};

export type NamedDescription = ImageDescription & {
  readonly image: string;
  /** The image stays as the model knows or assumes it. Its `startMs`, `cpuMillis` and `answerCpuMs` are replaced, and an unknown program gets `ports` too. */
  readonly inherit?: boolean;
  /** The containers of these names do not run their commands. They start, and their exec probes and hooks pass. */
  readonly assumeHealthy?: readonly string[];
  /** Every node has the image from the start. This counts only in the cluster's options. */
  readonly onNodes?: boolean;
};

const SOURCE_MAX = 32_768;

/** Reads one description from YAML or JSON; a string says what is wrong with it, and where. */
export function readDescription(source: string): NamedDescription | string {
  if (source.length > SOURCE_MAX) return `a description may have ${SOURCE_MAX} characters`;
  const { documents, error } = parseYaml(source);
  if (error) return `line ${error.line}: ${error.message}`;
  const value = documents[0]?.value;
  const problem = fields(DESCRIPTION)(value, '');
  return (
    problem ?? (isFields(value) && 'image' in value ? (value as unknown as NamedDescription) : 'image: is required')
  );
}

/** Whether the cluster's options let an image exist that Orrery does not know and nobody has described. */
export const admitsUnknown = ({ knownImagesOnly, namedImages }: GivenImages, image: string): boolean =>
  !knownImagesOnly && (namedImages === undefined || isImageNamed(namedImages, image));
