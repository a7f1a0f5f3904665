/** What a repository itself says is to be deployed: in a script, or to Skaffold, Tilt, Helmfile, Argo CD or Flux. */

import { parseYaml } from '../../engine/cluster.ts';
import { type Fields, fieldsAt, listAt, valueAt } from '../../model/api/unvalidated.ts';
import type { Repository } from '../../model/import/protocol.ts';
import { baseNameOf, DEPLOY_SCRIPT_NAME, folderOf, isWithin, resolved, YAML_NAME } from '../shared/repository-files.ts';
import { linesOfScript, OWN_FOLDER, scriptsOfMakefile } from './script-lines.ts';
import { textOf } from './skim.ts';

/** A file, a folder, a kustomization or a chart. */
export interface Target {
  /** It may have stars, or not exist. For a chart from a registry it is undefined. */
  readonly path?: string;
  /** The name of a chart from a registry, which may be published from this repository. */
  readonly chart?: string;
  readonly release?: string;
  readonly namespace?: string;
  readonly valuesFiles?: readonly string[];
  readonly values?: Fields;
}

/** Things that are deployed together. */
export interface Declaration {
  readonly by: string;
  readonly targets: readonly Target[];
}

type Files = Repository['files'];

export function declarationsIn(files: Files): Declaration[] {
  const gitOps = new Map<string, Declaration>();
  // A browser and a disk list the same files in different orders.
  const sorted = Object.entries(files).sort(([a], [b]) => (a < b ? -1 : 1));
  const others = sorted.flatMap(([by, file]): Declaration[] => {
    const name = baseNameOf(by);
    if (DEPLOY_SCRIPT_NAME.test(by)) {
      if (file.length > 100_000 || !/kubectl/i.test(file)) return [];
      const scripts = name === 'Makefile' ? scriptsOfMakefile(textOf(file)) : [textOf(file)];
      return scripts.map((one) => ({ by, targets: ofScript(Object.keys(files), folderOf(by), one) }));
    }
    if (/^skaffold\.ya?ml$/.test(name)) return [{ by, targets: ofSkaffold(files, by) }];
    if (name === 'Tiltfile') return [{ by, targets: ofTiltfile(folderOf(by), file) }];
    if (/^helmfile\.ya?ml(\.gotmpl)?$/.test(name))
      return [{ by, targets: releasesIn(documentsIn(file), folderOf(by)) }];
    if (!/^apiVersion: *["']?(argoproj\.io|\w+\.toolkit\.fluxcd\.io)/m.test(file) || file.length > 100_000) return [];
    // The files of one folder describe one cluster.
    const { targets = [], ...first } = gitOps.get(folderOf(by)) ?? { by };
    const own = documentsIn(file).flatMap(ofGitOps);
    if (own.length > 0) gitOps.set(folderOf(by), { ...first, targets: [...targets, ...own] });
    return [];
  });
  return [...others, ...gitOps.values()];
}

/** Without the lines that a template would fill in. */
const documentsIn = (file = ''): Fields[] =>
  parseYaml(textOf(file).replace(/^.*\{\{.*$/gm, '')).documents.map(({ value }) => fieldsAt(value));

const textsIn = (value: unknown): string[] => [value].flat().filter((one) => typeof one === 'string');

function ofSkaffold(files: Files, path: string, above: readonly string[] = []): Target[] {
  const folder = folderOf(path);
  const places = [
    'manifests.rawYaml',
    'manifests.kustomize.paths',
    'deploy.kubectl.manifests',
    'deploy.kustomize.paths',
  ];
  return documentsIn(files[path]).flatMap((config) => [
    ...places
      .flatMap((at) => textsIn(valueAt(config, ...at.split('.'))))
      .map((one) => ({ path: resolved(folder, one) })),
    ...releasesIn([fieldsAt(config, 'manifests', 'helm'), fieldsAt(config, 'deploy', 'helm')], folder),
    ...listAt(config, 'requires')
      .flatMap((one) => textsIn(one.path))
      .map((one) => resolved(folder, /\.ya?ml$/.test(one) ? one : `${one}/skaffold.yaml`))
      .flatMap((other) => ([...above, path].includes(other) ? [] : ofSkaffold(files, other, [...above, path]))),
  ]);
}

/** Skaffold and Helmfile list their releases in much the same way. */
const releasesIn = (lists: readonly Fields[], folder: string): Target[] =>
  lists
    .flatMap((one) => listAt(one, 'releases'))
    .filter(({ installed }) => installed !== false)
    .map(({ name, namespace, chart, chartPath, remoteChart, values, valuesFiles, overrides }) => ({
      ...chartAt(folder, String(chart ?? chartPath ?? remoteChart)),
      release: textsIn(name)[0],
      namespace: textsIn(namespace)[0],
      valuesFiles: textsIn(values ?? valuesFiles).map((one) => resolved(folder, one)),
      values: Object.assign({}, overrides, ...[values].flat().map((one) => fieldsAt(one))),
    }));

/** `bitnami/redis` may be a folder as well as a chart in a registry. */
const chartAt = (folder: string, word: string): Target => ({
  path: resolved(folder, word),
  ...(!word.startsWith('.') && { chart: baseNameOf(word) }),
});

const ofTiltfile = (folder: string, file: string): Target[] =>
  (file.replace(/#.*/g, '').match(/\b(k8s_yaml|kustomize|helm)\([^()]*/g) ?? []).flatMap((call): Target[] => {
    const paths = [...call.matchAll(/["']([^"']+)["']/g)].map(([, one]) => resolved(folder, one as string));
    return call.startsWith('helm')
      ? [{ path: paths[0], valuesFiles: paths.slice(1) }]
      : paths.map((path) => ({ path }));
  });

function ofGitOps(object: Fields): Target[] {
  const spec = fieldsAt(object, 'spec');
  const [release] = textsIn(spec.releaseName ?? valueAt(object, 'metadata', 'name'));
  const [namespace] = textsIn(valueAt(spec, 'destination', 'namespace') ?? spec.targetNamespace);
  if (object.kind === 'Kustomization')
    return textsIn(spec.path).map((one) => ({ path: resolved('.', one), namespace }));
  if (object.kind === 'HelmRelease')
    return textsIn(valueAt(spec, 'chart', 'spec', 'chart')).map((one) => ({
      ...chartAt('.', one),
      release,
      namespace: namespace ?? textsIn(valueAt(object, 'metadata', 'namespace'))[0],
      values: fieldsAt(spec, 'values'),
    }));
  if (object.kind !== 'Application') return [];
  return [fieldsAt(spec, 'source'), ...listAt(spec, 'sources')].flatMap(({ path, chart, helm }) =>
    textsIn(path ?? chart).map((one) => ({
      ...(path ? { path: resolved('.', one) } : { chart: one }),
      release,
      namespace,
      valuesFiles: textsIn(valueAt(helm, 'valueFiles')).map((file) => resolved(one, file)),
      values: fieldsAt(valueAt(helm, 'valuesObject') ?? documentsIn(textsIn(valueAt(helm, 'values'))[0])[0]),
    })),
  );
}

const COMMAND = /\bkubectl .*\b(apply|create)\b/;
const NAMESPACE = /\s(?:-n|--namespace)[ =]([a-z0-9][a-z0-9-]*)(\s|$)/;
const BEFORE_PATH = /^(-[fR]+|--filename)$/;

/** Nothing if a path depends on something unknown, because the rest would be only a part of the app. */
function ofScript(paths: readonly string[], own: string, script: string): Target[] {
  let folder = own;
  const pathOf = (word: string): string => {
    if (word.startsWith(OWN_FOLDER)) return resolved(own, word.slice(OWN_FOLDER.length));
    // A script may be meant to be run from the top.
    const ways = [folder, '.'].map((from) => resolved(from, word));
    return (
      ways.find((way) => paths.some((path) => isWithin(path, way.replace(/\/[^/]*\*.*/, '')))) ?? resolved(folder, word)
    );
  };
  const targets = linesOfScript(script).flatMap((line): Target[] => {
    const words = line.split(/[\s=]+/);
    if (words[0] === 'cd') folder = pathOf(words[1] ?? '.');
    if (words[0] === 'cd' || !line.match(COMMAND)) return [];
    const namespace = NAMESPACE.exec(line)?.[1];
    const given = words.filter((word, i) => BEFORE_PATH.test(words[i - 1] ?? '') && !/:\/\/|^-./.test(word));
    return given
      .flatMap((word) => (word === '-' ? words.filter((one) => YAML_NAME.test(one)) : word))
      .map((word) => ({ path: pathOf(word), namespace }));
  });
  if (targets.some(({ path }) => path?.includes('$'))) return [];
  return [...new Map(targets.map((one) => [one.path, one])).values()];
}
