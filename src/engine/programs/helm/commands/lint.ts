import { parseVersion } from '../../../../model/helm/versions.ts';
import { type Dict, isDict } from '../../go-template/values.ts';
import type { Run } from '../../laptop/program.ts';
import type { Files } from '../archive.ts';
import { assumedCapabilities } from '../built-in-objects.ts';
import { type Chart, loadFiles, loadPath, readFolder, readValues } from '../chart.ts';
import { readDict, readDocuments } from '../encoding.ts';
import { doing, fail, reasonOf } from '../failure.ts';
import type { Helm } from '../helm.ts';
import { userValues } from '../prepare.ts';
import { renderChart } from '../render.ts';
import { ownSchemaProblems, schemaProblems } from '../schema.ts';
import { coalesceValues, resolveSubcharts } from '../values.ts';

type Severity = 'INFO' | 'WARNING' | 'ERROR';

class Findings {
  readonly lines: string[] = [];

  add(severity: Severity, path: string, message: string | false | undefined): void {
    if (message) this.lines.push(`[${severity}] ${path}: ${message}\n`);
  }

  /** What fails is an error of that path. */
  attempt<Result>(path: string, run: () => Result): Result | undefined {
    try {
      return run();
    } catch (error) {
      this.add('ERROR', path, reasonOf(error));
      return undefined;
    }
  }

  has(severity: Severity): boolean {
    return this.lines.some((line) => line.startsWith(`[${severity}]`));
  }
}

/** Source: pkg/chart/v2/lint of Helm */
export function* lint(helm: Helm): Run<void> {
  const { flags, disk } = helm;
  const values = yield* userValues(helm);
  const paths = helm.args.length > 0 ? [...helm.args] : ['.'];
  let failed = 0;
  let isClean = true;
  for (const path of paths) {
    const root = helm.path(path);
    if (flags.isOn('with-subcharts'))
      paths.push(...(disk.list(`${root}/charts`) ?? []).map((name) => `${path}/charts/${name}`));
    const findings = new Findings();
    if (disk.readFile(root) === undefined && disk.readFile(`${root}/Chart.yaml`) === undefined) {
      helm.out(
        `==> Linting ${path}\nError unable to check Chart.yaml file in chart: stat ${path === '.' ? '' : `${path}/`}Chart.yaml: no such file or directory\n\n`,
      );
      failed++;
      continue;
    }
    const files = findings.attempt('', () => (disk.list(root) ? readFolder(disk, root) : loadPath(disk, root).raw));
    if (files) lintChart(helm, findings, root, files, values);
    const isQuiet = flags.isOn('quiet') && !findings.has('ERROR') && !findings.has('WARNING');
    const lines = findings.lines.filter((line) => !flags.isOn('quiet') || !line.startsWith('[INFO]'));
    if (!isQuiet) helm.out(`==> Linting ${path}\n${lines.join('')}\n`);
    isClean &&= isQuiet;
    if (findings.has('ERROR') || (flags.isOn('strict') && findings.has('WARNING'))) failed++;
  }
  const summary = `${paths.length} chart(s) linted, ${failed} chart(s) failed`;
  if (failed > 0) fail(summary);
  if (!isClean) helm.out(`${summary}\n`);
}

function lintChart(helm: Helm, findings: Findings, root: string, files: Files, given: Dict): void {
  const metadata = findings.attempt('Chart.yaml', () =>
    doing('unable to parse YAML', () => readDict(files.get('Chart.yaml') ?? '')),
  );
  if (metadata) lintMetadata(findings, metadata);
  findings.add('INFO', 'values.yaml', !files.has('values.yaml') && 'file does not exist');
  findings.attempt('values.yaml', () =>
    doing('unable to parse YAML', () => readValues(files.get('values.yaml') ?? '')),
  );
  const chart = findings.attempt('templates/', () => loadFiles(files));
  if (chart === undefined) {
    findings.add(
      'ERROR',
      '',
      `unable to load chart\n\t${findings.lines
        .at(-1)
        ?.replace(/^.*?: /, '')
        .trimEnd()}`,
    );
    return;
  }
  findings.attempt('templates/', () => lintTemplates(helm, findings, resolveSubcharts(chart, given), given));
  const declared = (chart.metadata.dependencies ?? []).map(({ name }) => name);
  const present = chart.subcharts.map((one) => one.metadata.name);
  const lacking = (all: readonly string[], known: readonly string[]): string =>
    all.filter((name) => !known.includes(name)).join();
  findings.add(
    'ERROR',
    root,
    lacking(present, declared) && `chart metadata is missing these dependencies: ${lacking(present, declared)}`,
  );
  findings.add(
    'WARNING',
    root,
    lacking(declared, present) && `chart directory is missing these dependencies: ${lacking(declared, present)}`,
  );
}

function lintMetadata(
  findings: Findings,
  { name, apiVersion, version, appVersion, icon, type, dependencies }: Dict,
): void {
  const error = (message: string | false): void => findings.add('ERROR', 'Chart.yaml', message);
  const mustBeText = (key: string, value: unknown): void =>
    error(typeof value === 'number' && `${key} should be of type string but it's of type float64`);
  const either = 'The value must be either "v1" or "v2"';
  error(!name && 'name is required');
  error(
    apiVersion
      ? apiVersion !== 'v1' && apiVersion !== 'v2' && `apiVersion '${apiVersion}' is not valid. ${either}`
      : `apiVersion is required. ${either}`,
  );
  mustBeText('version', version);
  error(
    version ? !parseVersion(String(version)) && `version '${version}' is not a valid SemVer` : 'version is required',
  );
  mustBeText('appVersion', appVersion);
  findings.add('INFO', 'Chart.yaml', !icon && 'icon is recommended');
  error(
    apiVersion !== 'v2' &&
      Boolean(type) &&
      `chart type is not valid in apiVersion '${apiVersion ?? ''}'. It is valid in apiVersion 'v2'`,
  );
  error(
    apiVersion !== 'v2' &&
      Boolean(dependencies) &&
      `dependencies are not valid in the Chart file with apiVersion '${apiVersion ?? ''}'. They are valid in apiVersion 'v2'`,
  );
  findings.add(
    'WARNING',
    'Chart.yaml',
    !/^\d+\.\d+\.\d+([-+]|$)/.test(String(version)) && `version '${version ?? ''}' is not a valid SemVerV2`,
  );
}

function lintTemplates(helm: Helm, findings: Findings, chart: Chart, given: Dict): void {
  const { flags } = helm;
  const values = coalesceValues(chart, given);
  if (!flags.isOn('skip-schema-validation')) {
    findings.add('ERROR', 'values.yaml', ownSchemaProblems(chart, values));
    const problems = schemaProblems(chart, values);
    if (problems !== '')
      fail(`values don't meet the specifications of the schema(s) in the following chart(s):\n${problems}`);
  }
  const rendered = renderChart(chart, values, {
    release: { name: 'test-release', namespace: flags.text('namespace') || 'default', revision: 1, isUpgrade: false },
    capabilities: assumedCapabilities(flags.text('kube-version'), [], helm.invocation.version),
    chance: helm.chance(),
    lookup: () => ({}),
    complain: (message) => helm.err(`level=WARN msg="missing required value" message=${JSON.stringify(message)}\n`),
  });
  for (const path of [...chart.raw.keys()].filter((one) => one.startsWith('templates/'))) {
    const [extension = ''] = /\.[^./]*$/.exec(path) ?? [];
    findings.add(
      'ERROR',
      path,
      !/^\.(ya?ml|tpl|txt)$/.test(extension) &&
        `file extension '${extension}' not valid. Valid extensions are .yaml, .yml, .tpl, or .txt`,
    );
    const text = /^\.ya?ml$/.test(extension) ? (rendered.get(`${chart.metadata.name}/${path}`) ?? '') : '';
    const first = text.split('\n').find((line) => line.trim() !== '') ?? '';
    findings.add(
      'WARNING',
      path,
      /^\s/.test(first) &&
        `document starts with an illegal indent: ${JSON.stringify(first)}, which may cause parsing problems`,
    );
    const objects = findings.attempt(path, () => doing('unable to parse YAML', () => readDocuments(text))) ?? [];
    for (const object of objects.filter(isDict)) lintObject(findings, path, object, text);
  }
}

function lintObject(findings: Findings, path: string, { kind, metadata }: Dict, text: string): void {
  const name = String((isDict(metadata) && metadata.name) || '');
  const isValid = /Role/.test(String(kind)) ? !/[/%]/.test(name) : /^[a-z\d]([-.a-z\d]{0,251}[a-z\d])?$/.test(name);
  findings.add(
    'WARNING',
    path,
    !isValid && `object name does not conform to Kubernetes naming requirements: "${name}"`,
  );
  const lacksSelector =
    /^(Deployment|ReplicaSet|DaemonSet|StatefulSet)$/.test(String(kind)) && !/matchLabels|matchExpressions/.test(text);
  findings.add(
    'ERROR',
    path,
    lacksSelector && `a ${kind} must contain matchLabels or matchExpressions, and "${name}" does not`,
  );
}
