/** Which workloads run a service of a Compose file, or a source file. The name of a workload never counts. */

import type { KubernetesObject } from '../../model/api/object.ts';
import { type Fields, fieldsAt } from '../../model/api/unvalidated.ts';
import { BY_COMPOSE, BY_IMAGE } from '../../model/apps/doubts.ts';
import { imageNameOf } from '../../model/apps/known-images.ts';
import type { Repository } from '../../model/import/protocol.ts';
import { splitKey } from '../../model/objects/keys.ts';
import { podTemplateOf } from '../../model/objects/references.ts';
import { BUILD_FILE, MOST_CODE_BYTES, mayRunAmong, NOT_RUN, projectsOf } from '../shared/repository-code.ts';
import { baseNameOf, COMPOSE_NAME, folderOf, isWithin, resolved, YAML_NAME } from '../shared/repository-files.ts';
import type { KnownApp } from './app-calls.ts';
import { ASIDE, fieldsOf, textsAt } from './survey.ts';

export type Search = KnownApp & { readonly repository: Repository };

export interface SourceFile {
  readonly path: string;
  readonly text: string;
  /** The workloads that run it. A library has none. */
  readonly callers: readonly KubernetesObject[];
  /** Why that is uncertain: only their image is called like its folder, or only Compose mounts it. */
  readonly mark?: typeof BY_IMAGE | typeof BY_COMPOSE;
}

export interface Composed {
  readonly path: string;
  readonly name: string;
  readonly fields: Fields;
  readonly workloads: readonly KubernetesObject[];
}

/** The services of the one Compose file that has most of the app. */
export function composedIn(search: Search): Composed[] {
  const { files } = search.repository;
  const countOf = (all: readonly Composed[]): number => all.filter((one) => one.workloads.length > 0).length;
  const [best = []] = Object.keys(files)
    .filter((path) => COMPOSE_NAME.test(path))
    .sort((a, b) => +ASIDE.test(a) - +ASIDE.test(b) || a.length - b.length)
    .map((path) =>
      Object.entries(fieldsAt(fieldsOf(files[path]), 'services')).map(([name, given]): Composed => {
        const fields = fieldsAt(given);
        return { path, name, fields, workloads: workloadsOfComposed(search, name, textsAt(fields, 'image')[0]) };
      }),
    )
    .sort((a, b) => countOf(b) - countOf(a));
  // Two databases of one kind cannot both be the app's only one.
  const isSure = ({ name, workloads: [own] }: Composed): boolean =>
    workloadsOfComposed(search, name).length > 0 || best.filter((one) => one.workloads[0] === own).length === 1;
  return best.filter(isSure);
}

/** Those that answer at the same host in the cluster, or else the only one that runs the same image. */
function workloadsOfComposed({ workloads, behind }: Search, host: string, image?: string): readonly KubernetesObject[] {
  const [atHost, another] = [...behind].filter(([key]) => splitKey(key).name === host);
  if (atHost && !another) return atHost[1];
  const same = workloads.filter((one) => image !== undefined && imageOf(one) === imageNameOf(image));
  return same.length === 1 ? same : [];
}

const imageOf = (workload: KubernetesObject): string =>
  imageNameOf(podTemplateOf(workload)?.spec?.containers[0]?.image);

/** Compose calls the image that it builds `PROJECT-SERVICE`. A folder that fits several images means none of them. */
function withImageOf(folder: string, workloads: readonly KubernetesObject[]): KubernetesObject[] {
  const dashed = (name: string): string =>
    `-${name
      .toLowerCase()
      .replace(/[._]/g, '-')
      .replace(/-?service$/, '')}`;
  const exact = workloads.filter((one) => dashed(imageOf(one)) === dashed(folder));
  const prefixed = workloads.filter((one) => dashed(imageOf(one)).endsWith(dashed(folder)));
  return new Set(prefixed.map(imageOf)).size === 1 ? prefixed : exact;
}

export function sourceFilesOf({ repository, workloads }: Search, composed: readonly Composed[]): SourceFile[] {
  const { name, files, code = {} } = repository;
  const charts = Object.keys(files).flatMap((path) => (/.\/Chart\.yaml$/.test(path) ? folderOf(path) : []));
  const mayRun = mayRunAmong(Object.keys(code));
  const settings = Object.entries(files).filter(
    ([path, text]) =>
      YAML_NAME.test(path) &&
      text.length <= MOST_CODE_BYTES &&
      /^(app|bootstrap|conf|default|envoy|ocelot|prod|settings)/i.test(baseNameOf(path)) &&
      mayRun(path) &&
      !(/^apiVersion:/m.test(text) || charts.some((chart) => isWithin(path, chart))),
  );
  const projectOf = projectsOf(Object.keys(code));
  const callersIn = (project: string): Pick<SourceFile, 'callers' | 'mark'> => {
    const isOnly = project !== '.' || !Object.keys(code).some((path) => projectOf(path) !== '.' && !NOT_RUN.test(path));
    if (!isOnly) return { callers: [] };
    const [built, another] = composed.filter((one) => builtFrom(one, project));
    if (built?.workloads.length && !another) return { callers: built.workloads };
    // A package without a Dockerfile is a part of the image that is built around it.
    const outer = projectOf(project) ?? '.';
    const hasImage = (folder: string): boolean => Object.hasOwn(code, `${folder}/Dockerfile`);
    if (!hasImage(project) && hasImage(outer)) return callersIn(outer);
    return { callers: withImageOf(project === '.' ? name : baseNameOf(project), workloads), mark: BY_IMAGE };
  };
  const mounts = composed.flatMap((one) =>
    textsAt(one.fields, 'volumes').flatMap((volume) =>
      /^\.\/\w/.test(volume) ? { ...one, mounted: resolved(folderOf(one.path), volume.replace(/\/?:.*/, '')) } : [],
    ),
  );
  /** A file that Compose mounts into one service alone belongs to it. */
  const mounting = (path: string): readonly KubernetesObject[] => {
    const [first, ...others] = mounts.filter(({ mounted }) => isWithin(path, mounted));
    return first && others.every((one) => one.name === first.name) ? first.workloads : [];
  };
  const programs = new Map<string, ReturnType<typeof callersIn>>();
  return [...settings, ...Object.entries(code)].flatMap(([path, text]) => {
    const project = projectOf(path);
    if (project === undefined || BUILD_FILE.test(path)) return [];
    const program = programs.get(project) ?? callersIn(project);
    programs.set(project, program);
    return program.callers.length > 0
      ? { path, text, ...program }
      : { path, text, callers: mounting(path), mark: BY_COMPOSE };
  });
}

/** Where all services are built from the repository's root, the folder of its Dockerfile tells which program one is. */
function builtFrom({ path, fields }: Composed, project: string): boolean {
  const build = fieldsAt(fields, 'build');
  const [given] = [...textsAt(fields, 'build'), ...textsAt(build, 'context')];
  if (given === undefined) return false;
  const context = resolved(folderOf(path), given);
  return (
    context === project || textsAt(build, 'dockerfile').some((one) => folderOf(resolved(context, one)) === project)
  );
}
