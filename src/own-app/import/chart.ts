/** Renders a chart with the engine's Helm, in a copy of the cluster. */

import { outlineOf } from '../../engine/cluster.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { type Fields, fieldsAt } from '../../model/api/unvalidated.ts';
import { isUnbuilt, type Omission } from '../../model/import/protocol.ts';
import { quoted } from '../../model/text/shell-word.ts';
import { workDone } from '../../model/work.ts';
import type { ReplicaLimit } from '../shared/replica-limits.ts';
import { resolved } from '../shared/repository-files.ts';
import { type Build, folderAtHome, isDeclined } from './build.ts';
import { type ChartOptions, NO_OPTIONS, optionsOf } from './chart-options.ts';
import { completed } from './dependencies.ts';
import { asStored } from './needs.ts';
import { complaintIn, settingsAskedFor } from './required-values.ts';
import { MARK, SECRET_MARK } from './stand-in-charts.ts';
import { subchartLimits } from './subchart-limits.ts';
import { ASIDE, fieldsOf } from './survey.ts';
import { allowPulls } from './tooling.ts';

export interface Release {
  readonly path: string;
  readonly name: string;
  readonly namespace: string;
  readonly values: readonly string[];
  readonly set: readonly string[];
  /** The values that a kustomization has for it. */
  readonly inline?: unknown;
  /** Those that a file of the repository declares for it, as for Helm's `--set-json`. */
  readonly declared?: readonly string[];
}

const TERMINAL = 'import';
const MOST_REQUIRED_VALUES = 24;
const MOST_SPARE_VALUES = 8;
const RENDERED_WITHIN_MS = 10_000;

interface Rendered {
  /** There are none if the chart cannot be rendered. */
  readonly objects: readonly KubernetesObject[];
  /** What `helm install` needs for the same objects. */
  readonly words: string;
  /** Those of its subcharts. */
  readonly limits: readonly ReplicaLimit[];
  /** Renders it several more times. */
  options(until: number): ChartOptions;
}

export function renderChart(build: Build, release: Release): Rendered {
  const { repository, copy, used, choice, lacking, omissions } = build;
  const { path, name, namespace, values, inline, declared = [] } = release;
  const home = folderAtHome(repository);
  const { files, absent } = completed(build, path);
  const own = new Map([...files, ...values.map((one) => [one, repository.files[one] ?? ''] as const)]);
  allowPulls(build, own);
  const write = (): void => {
    for (const [file, text] of own) used.set(file, text);
    copy.submitFiles(TERMINAL, Object.fromEntries([...own].map(([file, text]) => [`${home}/${file}`, text])));
  };
  write();
  const more = [
    ...(inline ? [`-f <(echo ${quoted(JSON.stringify(inline))})`] : []),
    `--api-versions ${[...build.served.keys()].flatMap((one) => [one, one.replace(/\/\w+$/, '')])}`,
  ];
  const wordsWith = (assumed: readonly string[]): string =>
    [
      `${quoted(name)} ${quoted(path === '.' ? path : `./${path}`)} -n ${quoted(namespace)}`,
      ...values.map((one) => `-f ${quoted(one)}`),
      ...declared.map((one) => `--set-json ${quoted(one)}`),
      ...[...assumed, ...release.set].map((one) => `--set ${quoted(one)}`),
    ].join(' ');
  let cost = 0;
  const errorWith = (assumed: readonly string[], flags = '--include-crds'): string | undefined => {
    const line = `helm template ${wordsWith(assumed)} ${more.join(' ')} ${flags}`;
    const before = workDone();
    copy.submitTyped(TERMINAL, `cd ~/${home}; ${line} >/tmp/out 2>/tmp/err\n`);
    copy.advance(1);
    copy.runUntil(() => terminalOf(build).waitsFor === 'command', RENDERED_WITHIN_MS);
    cost = workDone() - before;
    if (terminalOf(build).status === 0) return undefined;
    return (copy.laptopFile('/tmp/err') ?? '').replace(/^.*?Error: |\s*Use --debug flag.*/gs, '').trim();
  };
  const [assumed, tried]: [string[], string[]] = [[], []];
  const readme = [path, '.'].map((folder) => repository.files[resolved(folder, 'README.md')]).join('\n');
  const askedFor = (error: string): string[] =>
    settingsAskedFor(error, own, fieldsOf(own.get(resolved(path, 'values.yaml'))), readme).filter(
      (one) => !tried.includes(one),
    );
  let error = errorWith(assumed);
  const index = resolved(path, 'Chart.yaml');
  const range = /^chart requires kubeVersion: (.*) which/.exec(error ?? '')?.[1];
  if (range !== undefined && own.has(index)) {
    lacking.kubeVersion.push(range);
    if (!isDeclined(choice, 'kubeVersion')) {
      own.set(index, (own.get(index) as string).replace(/^kubeVersion:/m, '# $&'));
      write();
      error = errorWith(assumed);
    }
  }
  let ineffective: string[] = [];
  while (error !== undefined && tried.length < MOST_REQUIRED_VALUES) {
    const [wanted] = askedFor(error);
    if (!wanted) break;
    if (isDeclined(choice, 'values')) {
      lacking.values.push(wanted);
      break;
    }
    tried.push(wanted);
    const alone = errorWith([...assumed, wanted]);
    // One check may ask for several values at once.
    const added: string[] = alone === error ? [...ineffective, wanted] : [wanted];
    const next: string | undefined = added.length > 1 ? errorWith([...assumed, ...added]) : alone;
    if (next === error) ineffective = added;
    // A value that makes no difference, or that breaks a template, was the wrong one.
    if (next === error || (next !== undefined && !complaintIn(next) && askedFor(next).length === 0)) continue;
    assumed.push(...added);
    ineffective = [];
    error = next;
  }
  if (error !== undefined) {
    if (isDeclined(choice, 'subcharts')) lacking.subcharts.push(...absent);
    omissions.push(failureOf(path, error, absent));
    return { objects: [], words: '', limits: [], options: () => NO_OPTIONS };
  }
  const output = copy.laptopFile('/tmp/out') ?? '';
  lacking.values.push(...assumed);
  for (const [, what, detail = ''] of output.matchAll(MARK))
    if (what === 'server') lacking.subcharts.push(detail);
    else omissions.push({ why: 'dependency', path, detail });
  for (const [, chart = '', secret] of output.matchAll(SECRET_MARK))
    build.chartSecrets.set(`${namespace}/${secret}`, chart);
  const { objects } = outlineOf(output);
  const renderWith = (settings: readonly string[]): KubernetesObject[] | undefined =>
    errorWith(assumed, `--skip-schema-validation --set ${quoted(settings.join())}`) === undefined
      ? outlineOf(copy.laptopFile('/tmp/out') ?? '').objects.map(asStored)
      : undefined;
  const options = (until: number): ChartOptions =>
    optionsOf({ defaults: defaultsOf(own, path), objects: objects.map(asStored), cost, renderWith }, until);
  return { objects, words: wordsWith(assumed), limits: subchartLimits(own, path, output, namespace), options };
}

/** With those of the subcharts that are unpacked. */
function defaultsOf(files: ReadonlyMap<string, string>, folder: string): Fields {
  const own = fieldsOf(files.get(resolved(folder, 'values.yaml')));
  const below = `${resolved(folder, 'charts')}/`;
  const inner = [...files].flatMap(([path, text]) => {
    const [name = '', file] = path.startsWith(below) ? path.slice(below.length).split('/') : [];
    return file === 'values.yaml' ? [[name, { ...fieldsOf(text), ...fieldsAt(own, name) }]] : [];
  });
  return { ...own, ...Object.fromEntries(inner) };
}

/** Of the templates on the way to a mistake, the last one says most. */
function failureOf(path: string, error: string, absent: readonly string[]): Omission {
  const complaint = complaintIn(error);
  if (complaint !== undefined) return { why: 'needs-values', path, detail: complaint };
  const detail = error.replace(/^.*\s(?=\S+:\d+:\d+:?\s+executing)/s, '').replace(/\s+/g, ' ');
  const blamed = absent.filter((name) => detail.includes(name));
  return blamed.length > 0 ? { why: 'needs-charts', path, detail, names: blamed } : { why: 'not-built', path, detail };
}

/** Some charts refuse their own defaults. Such a one gets the first of the `spare` values files with which it renders. */
export function renderWithAny(
  build: Build,
  release: Release,
  spare: readonly string[] = [],
): Rendered & { added: readonly string[] } {
  const before = build.omissions.length;
  const plain = renderChart(build, release);
  if (build.omissions.slice(before).some(isUnbuilt) && !isRefusedForSettings(build, release))
    for (const file of spare
      .toSorted((a, b) => +ASIDE.test(a) - +ASIDE.test(b) || a.length - b.length)
      .slice(0, MOST_SPARE_VALUES)) {
      const omissions: Omission[] = [];
      const other = renderChart({ ...build, omissions }, { ...release, values: [file] });
      if (other.objects.length === 0) continue;
      build.lacking.values.push(`--values ${file}`);
      if (isDeclined(build.choice, 'values')) break;
      build.omissions.splice(before, Infinity, ...omissions);
      return { ...other, added: [file] };
    }
  return { ...plain, added: [] };
}

/** A values file must not hide a mistake in what the user has set. */
const isRefusedForSettings = (build: Build, release: Release): boolean =>
  release.set.length > 0 &&
  renderChart({ ...build, omissions: [], lacking: structuredClone(build.lacking) }, { ...release, set: [] }).objects
    .length > 0;

const terminalOf = ({ copy }: Build): ReturnType<Build['copy']['terminal']> =>
  copy.terminal(TERMINAL, Number.MAX_SAFE_INTEGER);
