import type { Labels } from '../../../../model/api/selectors.ts';
import { parseYaml } from '../../../api/yaml.ts';
import { type Invocation, type Run, readFile } from '../../laptop/program.ts';
import { wrong } from '../failure.ts';
import type { Sources } from '../generate/data.ts';

interface GeneratorOptions {
  readonly disableNameSuffixHash?: boolean;
  readonly labels?: Labels;
  readonly annotations?: Labels;
}

export interface Generator extends Partial<Sources> {
  readonly name: string;
  readonly namespace?: string;
  readonly type?: string;
  readonly behavior?: string;
  readonly options?: GeneratorOptions;
}

export interface Patch {
  readonly path?: string;
  readonly patch?: string;
  readonly target?: { readonly kind?: string; readonly name?: string; readonly labelSelector?: string };
}

export interface Kustomization {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: object;
  readonly resources?: readonly string[];
  readonly bases?: readonly string[];
  readonly components?: readonly string[];
  readonly namespace?: string;
  readonly namePrefix?: string;
  readonly nameSuffix?: string;
  readonly commonLabels?: Labels;
  readonly labels?: readonly {
    readonly pairs: Labels;
    readonly includeSelectors?: boolean;
    readonly includeTemplates?: boolean;
  }[];
  readonly commonAnnotations?: Labels;
  readonly images?: readonly Partial<Record<'name' | 'newName' | 'newTag' | 'digest', string>>[];
  readonly replicas?: readonly { readonly name: string; readonly count: number }[];
  readonly configMapGenerator?: readonly Generator[];
  readonly secretGenerator?: readonly Generator[];
  readonly generatorOptions?: GeneratorOptions;
  readonly patches?: readonly Patch[];
  readonly patchesStrategicMerge?: readonly string[];
  readonly patchesJson6902?: readonly Patch[];
}

const FIELDS_BY_SHAPE = {
  text: 'apiVersion kind namespace namePrefix nameSuffix',
  map: 'metadata commonLabels commonAnnotations generatorOptions',
  'list of texts': 'resources bases components patchesStrategicMerge',
  'list of maps': 'labels images replicas configMapGenerator secretGenerator patches patchesJson6902',
};
const NOT_MODELLED =
  /^(replacements|vars|helm(Charts|Globals)|transformers|generators|validators|configurations|crds|openapi|sortOptions|buildMetadata)$/;
const SUCCESSORS = {
  bases: 'resources',
  commonLabels: 'labels',
  patchesJson6902: 'patches',
  patchesStrategicMerge: 'patches',
};

/** The kustomization of the working directory. A field that is not understood is refused, never passed over. */
export function* readKustomization(invocation: Invocation): Run<Kustomization> {
  const { cwd } = invocation;
  let text: string | undefined;
  for (const name of ['kustomization.yaml', 'kustomization.yml', 'Kustomization'])
    text ??= yield* readFile(`${cwd}/${name}`);
  if (text === undefined)
    throw wrong(
      `unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '${cwd}'`,
    );
  const { documents, error } = parseYaml(text);
  if (error !== undefined) throw wrong(`invalid Kustomization: yaml: ${error.message}`);
  const fields = Object.entries(documents[0]?.value ?? {}).filter(([, value]) => value !== null);
  if (fields.length === 0) throw wrong('kustomization.yaml is empty');
  for (const [field, value] of fields) {
    const shape = Object.entries(FIELDS_BY_SHAPE).find(([, names]) => names.split(' ').includes(field))?.[0];
    if (NOT_MODELLED.test(field)) throw wrong(`the field "${field}" of the kustomization in '${cwd}' is not modelled`);
    if (shape === undefined) throw wrong(`invalid Kustomization: json: unknown field "${field}"`);
    checkShape(field, value, shape);
  }
  const own: Kustomization = Object.fromEntries(fields);
  for (const generator of [...(own.configMapGenerator ?? []), ...(own.secretGenerator ?? [])]) {
    checkShape('name', generator.name, 'text');
    for (const field of ['literals', 'files', 'envs'] as const)
      checkShape(field, generator[field] ?? [], 'list of texts');
  }
  for (const [old, successor] of Object.entries(SUCCESSORS))
    if (old in own)
      invocation.err(
        `# Warning: '${old}' is deprecated. Please use '${successor}' instead. Run 'kustomize edit fix' to update your Kustomization automatically.\n`,
      );
  return own;
}

function checkShape(field: string, value: unknown, shape: string): void {
  const shapeOf = (one: unknown): string =>
    typeof one === 'string' ? 'text' : one && typeof one === 'object' ? 'map' : '';
  const fits = Array.isArray(value)
    ? value.every((one) => shape === `list of ${shapeOf(one)}s`)
    : shape === shapeOf(value);
  if (!fits) throw wrong(`invalid Kustomization: the field "${field}" has to be a ${shape}`);
}
