/** Builds a kustomization with the engine's Kustomize, without the parts that cannot be had here. */
import { part } from '../../engine/kernel/parts.ts';
// This module declares the part `kustomize`.
import type {} from '../../engine/programs/kubectl/files.ts';
import type { Invocation } from '../../engine/programs/laptop/program.ts';
import { goYaml } from '../../model/api/go-yaml.ts';
import { type Fields, fieldsAt, listAt } from '../../model/api/unvalidated.ts';
import { isUnbuilt, type Omission } from '../../model/import/protocol.ts';
import { WorkLimitError } from '../../model/work.ts';
import {
  baseNameOf,
  exampleOf,
  folderOf,
  KUSTOMIZATION_NAME,
  resolved,
  YAML_NAME,
} from '../shared/repository-files.ts';
import { type Build, type Entry, folderAtHome } from './build.ts';
import { renderChart } from './chart.ts';
import { textOf } from './skim.ts';
import { fieldsOf, textsAt } from './survey.ts';

const REMOTE = /^(\w+::|\w+:\/\/|git@|(github|gitlab)\.com[/:]|bitbucket\.org\/)/;

/** Plugins are programs on the author's computer, and the engine's Kustomize reads no schemas. */
const UNUSED_FIELDS = ['generators', 'validators', 'crds', 'openapi'];

/** Marks an object that is only there for a patch to apply to. It is not deployed. */
const STUB = 'kube-orrery/stub';
const MOST_STUBS = 20;
/** Each file that cannot be used costs another build without it. */
const MOST_BROKEN = 5;

/** `stubs` stand in for the objects of remote bases, each in the folder whose kustomization patches it. */
export function entriesOfKustomization(
  build: Build,
  folder: string,
  components: readonly string[],
  stubs: readonly Stub[] = [],
): Entry[] {
  const root = `/${folderAtHome(build.repository)}`;
  const files = new Map(Object.entries(build.repository.files));
  const lists = listsOf([...files.keys()]);
  const isLeftOut = (path: string): boolean =>
    YAML_NAME.test(path) && build.omissions.some((one) => one.why === 'not-built' && one.path === path);
  const read = (path: string): string | undefined => {
    if (isLeftOut(path)) return '';
    const file = files.get(path);
    if (file === undefined) return undefined;
    if (Object.hasOwn(build.repository.files, path)) build.used.set(path, file);
    const text = YAML_NAME.test(path) ? build.variables.filledIn(textOf(file)) : file;
    if (!KUSTOMIZATION_NAME.test(path)) return text;
    const own = fieldsOf(text);
    const more = folderOf(path) === folder ? components.map((one) => `${root}/${one}`) : [];
    if (folderOf(path) === folder && own.namespace && build.choice.namespace) own.namespace = build.choice.namespace;
    if (more.length > 0) own.components = [...textsAt(own, 'components'), ...more];
    for (const [i, stub] of stubs.entries()) {
      if (stub.folder !== folderOf(path)) continue;
      files.set(resolved(stub.folder, `${i}.stub`), stub.text);
      own.resources = [...textsAt(own, 'resources'), `${i}.stub`];
    }
    return Object.keys(own).length === 0 ? text : goYaml(adapted(build, path, own, files));
  };
  const invocation = { cwd: root, env: {}, err: () => {} } as Partial<Invocation> as Invocation;
  const run = part('kustomize').kustomize(invocation, folder, false);
  try {
    for (let reply: unknown; ; ) {
      const step = run.next(reply);
      if (step.done)
        return step.value
          .filter(({ metadata }) => !metadata.annotations?.[STUB])
          .map((object) => ({
            object: { ...object, apiVersion: String(object.apiVersion ?? '') },
            path: folder,
          }));
      const call = step.value;
      const path =
        'path' in call && `${call.path}/`.startsWith(`${root}/`) && resolved('.', call.path.slice(root.length));
      reply = path ? (call.ask === 'list' ? lists.get(path) : read(path)) : undefined;
    }
  } catch (error) {
    if (error instanceof WorkLimitError) throw error;
    const detail = causeIn((error as Error).message, root);
    const stub = build.omissions.some(({ why }) => why === 'remote') && stubFor(detail, folder);
    if (stub && stubs.length < MOST_STUBS && !stubs.some(({ text }) => text === stub.text))
      return entriesOfKustomization(build, folder, components, [...stubs, stub]);
    const file = brokenFileIn(detail, folder);
    const goesOn = file !== undefined && !isLeftOut(file) && build.omissions.filter(isUnbuilt).length < MOST_BROKEN;
    build.omissions.push({ why: 'not-built', path: goesOn ? file : folder, detail });
    return goesOn ? entriesOfKustomization(build, folder, components, stubs) : [];
  }
}

interface Stub {
  readonly folder: string;
  readonly text: string;
}

/** For the object that a patch has not found. Kustomize names it `Kind.version.group/name.namespace`. */
function stubFor(cause: string, top: string): Stub | undefined {
  const [, kind, version, group, name, namespace] =
    /no matches for Id (\w+)\.(\w+)\.([^/]+)\/(\S+)\.([^.;\s]+)(?:;|$)/.exec(cause) ?? [];
  if (kind === undefined) return undefined;
  const apiVersion = group === '[noGrp]' ? version : `${group}/${version}`;
  const metadata = { name, ...(namespace !== '[noNs]' && { namespace }), annotations: { [STUB]: 'true' } };
  return { folder: /^(\S+): /.exec(cause)?.[1] ?? top, text: goYaml({ apiVersion, kind, metadata }) };
}

function brokenFileIn(cause: string, top: string): string | undefined {
  const [, name] = /accumulating resources from '([^']+\.ya?ml)'/.exec(cause) ?? [];
  return name && resolved(/^(\S+): /.exec(cause)?.[1] ?? top, name);
}

/** Kustomize puts every folder on the way in front of what has gone wrong. */
const causeIn = (message: string, root: string): string =>
  message
    .replace(/^error: /, '')
    .replace(/^.*recursed accumulation of path '([^']*)': (accumulating resources: )?/s, '$1: ')
    .replaceAll(`${root}/`, '')
    .trim();

function listsOf(paths: readonly string[]): ReadonlyMap<string, string[]> {
  const lists = new Map<string, string[]>();
  for (let path of paths)
    for (let isNew = true; isNew && path !== '.'; path = folderOf(path)) {
      isNew = !lists.has(folderOf(path));
      if (isNew) lists.set(folderOf(path), []);
      lists.get(folderOf(path))?.push(baseNameOf(path));
    }
  return lists;
}

/** A kustomization without what needs the network or other files. It adds to `files` what stands in for those. */
function adapted(build: Build, path: string, given: Fields, files: Map<string, string>): Fields {
  const folder = folderOf(path);
  const leaveOut = (why: Omission['why'], detail: string): false => {
    build.omissions.push({ why, path, detail });
    return false;
  };
  const isHere = (entry: string): boolean => {
    if (REMOTE.test(entry)) return leaveOut('remote', entry);
    return !/^\.\.(\/|$)/.test(resolved(folder, entry)) || leaveOut('outside', entry);
  };
  // The order and the notes of the output make no difference to the app.
  const { helmCharts, helmGlobals, sortOptions: _order, buildMetadata: _notes, ...own } = given;
  for (const field of ['resources', 'bases', 'components'])
    if (Array.isArray(own[field])) own[field] = own[field].filter((one) => typeof one !== 'string' || isHere(one));
  for (const field of UNUSED_FIELDS) if (own[field] && !leaveOut('field', field)) delete own[field];
  // Files with secrets are usually kept out of Git.
  for (const generator of [...listAt(own, 'secretGenerator'), ...listAt(own, 'configMapGenerator')])
    for (const entry of textsAt(generator, 'envs', 'env', 'files').map((one) => one.replace(/^[^=]*=/, ''))) {
      const wanted = resolved(folder, entry);
      if (files.has(wanted)) continue;
      const example = exampleOf(wanted, [...files.keys()]);
      files.set(wanted, files.get(example ?? '') ?? (generator.type === 'kubernetes.io/dockerconfigjson' ? '{}' : ''));
      build.omissions.push({ why: 'missing', path, detail: entry, ...(example && { names: [baseNameOf(example)] }) });
    }
  for (const [i, chart] of listAt({ helmCharts }, 'helmCharts').entries()) {
    const home = resolved(folder, `${fieldsAt(helmGlobals).chartHome ?? 'charts'}/${chart.name}`);
    if (!files.has(resolved(home, 'Chart.yaml')) && !leaveOut('remote', `${chart.repo ?? home} (${chart.name})`))
      continue;
    const { objects } = renderChart(build, {
      path: home,
      name: String(chart.releaseName ?? 'release-name'),
      namespace: String(chart.namespace ?? own.namespace ?? 'default'),
      values: textsAt(chart, 'valuesFile', 'additionalValuesFiles').map((one) => resolved(folder, one)),
      set: [],
      inline: chart.valuesInline,
    });
    files.set(resolved(folder, `chart-${i}.rendered`), objects.map((object) => goYaml(object)).join('---\n'));
    own.resources = [...textsAt(own, 'resources'), `chart-${i}.rendered`];
  }
  return { resources: [], ...own };
}
