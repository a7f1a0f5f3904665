/** The commands of kustomize that write a kustomization. Their results were compared with those of version 5.8. */
import { goYaml } from '../../../model/api/go-yaml.ts';
import { parseYaml } from '../../api/yaml.ts';
import { NotModelled } from '../../os/shell/assumptions.ts';
import { Failure } from '../../os/shell/failure.ts';
import { quoted } from '../../os/shell/state.ts';
import { exists, isDirectory, read, write } from '../../os/shell/tools/io.ts';
import type { Io, Outcome } from '../../os/shell/world.ts';
import type { Kustomization } from '../kubectl/kustomize/kustomization.ts';
import { EDITS, flagsIn, pairsIn, resourcesAt } from './kustomize-edits.ts';

const NAMES = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];
const HEADER = { apiVersion: 'kustomize.config.k8s.io/v1beta1', kind: 'Kustomization' };

export function kustomize([, verb, ...args]: readonly string[], io: Io): Outcome {
  if (verb === 'build') return { script: quoted(['kubectl', 'kustomize', ...args]) };
  try {
    if (verb === 'create' || verb === 'init') create(io, args);
    else if (verb === 'edit') edit(io, args);
    else throw new NotModelled(`kustomize ${verb ?? 'without a command'}`);
    return 0;
  } catch (error) {
    if (!(error instanceof Failure) || error instanceof NotModelled) throw error;
    io.err(`Error: ${error.message}`);
    return 1;
  }
}

const kustomizationIn = (io: Io, folder: string): string | undefined => NAMES.find((name) => exists(io, folder + name));

/** The files with Kubernetes objects, and the folders with a kustomization. */
function detected(io: Io, folder: string, isRecursive: boolean): string[] {
  return (io.world.list(io.path(folder || '.')) ?? []).toSorted().flatMap((name) => {
    const path = folder + name;
    if (isDirectory(io, path)) {
      if (!isRecursive) return [];
      return kustomizationIn(io, `${path}/`) ? path : detected(io, `${path}/`, true);
    }
    const { documents, error } = parseYaml(read(io, path));
    const isObject = ({ value }: { value: unknown }): boolean => Object(value).kind && Object(value).metadata?.name;
    return error === undefined && documents.length > 0 && documents.every(isObject) ? path : [];
  });
}

function create(io: Io, args: readonly string[]): void {
  const flags = flagsIn(
    'annotations:s autodetect labels:s nameprefix:s namespace:s namesuffix:s recursive resources:s',
    args,
  );
  if (kustomizationIn(io, '')) throw new Failure('kustomization file already exists');
  const given = flags.list('resources').flatMap((pattern) => resourcesAt(io, pattern));
  const resources = [
    ...new Set([...given, ...(flags.isOn('autodetect') ? detected(io, '', flags.isOn('recursive')) : [])]),
  ];
  const fields = {
    ...HEADER,
    resources,
    namePrefix: flags.text('nameprefix'),
    nameSuffix: flags.text('namesuffix'),
    namespace: flags.text('namespace'),
    commonLabels: pairsIn(flags.list('labels')),
    commonAnnotations: pairsIn(flags.list('annotations')),
  };
  write(io, 'kustomization.yaml', withFields('', fields));
}

function edit(io: Io, [verb, what, ...args]: readonly string[]): void {
  const command = `${verb} ${what}`;
  const change = Object.hasOwn(EDITS, command) ? EDITS[command] : undefined;
  if (change === undefined) throw new NotModelled(['kustomize edit', verb, what].filter(Boolean).join(' '));
  const name = kustomizationIn(io, '');
  if (name === undefined) throw new Failure("Missing kustomization file 'kustomization.yaml'.");
  const text = read(io, name);
  const { documents, error } = parseYaml(text);
  const own: unknown = documents[0]?.value ?? {};
  if (error !== undefined) throw new Failure(`invalid Kustomization: yaml: ${error.message}`);
  if (typeof own !== 'object' || Array.isArray(own)) throw new Failure('invalid Kustomization: it is not a map');
  const before = Object.fromEntries(Object.entries(own as object).filter(([, value]) => value !== null));
  const header = Object.fromEntries(Object.entries(HEADER).filter(([field]) => !(field in before)));
  const changed = { ...header, ...change(before as Kustomization, args, io) };
  const isInBlocks = Object.keys(before).every((field) =>
    text.split('\n').some((line) => line.startsWith(`${field}:`)),
  );
  write(io, name, isInBlocks ? withFields(text, changed) : withFields('', { ...before, ...changed }));
}

/** Replaces or appends these fields, and leaves the rest of the text with its comments. An empty field is left out. */
function withFields(text: string, fields: object): string {
  let blocks = text === '' ? [] : text.replace(/\n?$/, '\n').split(/^(?=\w+:)/m);
  for (const [field, value] of Object.entries(fields)) {
    const written = Object.keys(value).length === 0 ? '' : goYaml({ [field]: value });
    const at = blocks.findIndex((block) => block.startsWith(`${field}:`));
    const comments = blocks[at]?.match(/^\s*#.*\n/gm)?.join('') ?? '';
    blocks = at < 0 ? [...blocks, written] : blocks.with(at, written + comments);
  }
  return blocks.join('');
}
