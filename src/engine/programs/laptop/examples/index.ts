import { goYaml } from '../../../../model/api/go-yaml.ts';
import { APPLICATIONS } from './applications.ts';
import { PODS } from './pods.ts';

let texts: ReadonlyMap<string, string> | undefined;

/** Files with the objects and names of those under https://k8s.io/examples/, by their path there. */
export function examples(): ReadonlyMap<string, string> {
  texts ??= new Map(
    Object.entries({ ...APPLICATIONS, ...PODS }).map(([path, objects]) => [
      `${path}.yaml`,
      objects.map((one) => goYaml(one)).join('---\n'),
    ]),
  );
  return texts;
}
