import { goYaml } from '../../../../model/api/go-yaml.ts';
import { APPLICATIONS } from './applications.ts';
import { METRICS_SERVER_RELEASE, metricsServerRelease } from './metrics-server.ts';
import { PODS } from './pods.ts';

type Manifest = () => readonly object[];
/** It gets the groups of the pattern that the address has matched. */
type Text = (...groups: string[]) => string;

const added: Record<string, Manifest> = {};
const standIns: (readonly [address: RegExp, content: Manifest | Text])[] = [
  [METRICS_SERVER_RELEASE, metricsServerRelease],
];
let texts: ReadonlyMap<string, string> | undefined;

export const yamlOf = (objects: readonly object[]): string => objects.map((one) => goYaml(one)).join('---\n');

/** Files with the objects and names of those under https://k8s.io/examples/, by their path there, and those that a part has added. */
export function examples(): ReadonlyMap<string, string> {
  texts ??= new Map([
    ...Object.entries({ ...APPLICATIONS, ...PODS }).map(
      ([path, objects]) => [`${path}.yaml`, yamlOf(objects)] as const,
    ),
    ...Object.entries(added).map(([path, manifest]) => [`${path}.yaml`, yamlOf(manifest())] as const),
  ]);
  return texts;
}

export function addExamples(more: Readonly<Record<string, Manifest>>): void {
  Object.assign(added, more);
  texts = undefined;
}

export function addStandIns(more: typeof standIns): void {
  standIns.push(...more);
}

/** Our own version of an install file, a key or a program whose server does not let web pages read it. */
export function standInFor(url: string): string | undefined {
  const [address, content] = standIns.find(([one]) => one.test(url)) ?? [];
  const made = content?.(...(address?.exec(url)?.slice(1) ?? []));
  return typeof made === 'object' ? yamlOf(made) : made;
}
