import { JsonPathError, parseJsonPath, printJsonPath } from '../../../api/jsonpath.ts';
import type { Run } from '../../laptop/program.ts';
import { pack } from '../archive.ts';
import { crdsOf, loadArchive, loadPath } from '../chart.ts';
import { starterChart } from '../charts/starter.ts';
import { toYaml } from '../encoding.ts';
import { fail } from '../failure.ts';
import type { Helm } from '../helm.ts';
import { checkMetadata } from '../metadata.ts';
import { baseOf, cleanPath } from '../paths.ts';
import { downloadChart, locateChart } from '../repositories.ts';
import { archiveName, updateDependencies } from './dependency.ts';

/** The commands that write, read and move charts. Source: pkg/action/{show,pull,package}.go of Helm */
export function create(helm: Helm): void {
  const [folder = ''] = helm.args;
  const name = baseOf(folder);
  helm.out(`Creating ${folder}\n`);
  if (!/^[\w.-]+$/.test(name)) fail('chart name must match the regular expression "^[a-zA-Z0-9._-]+$"');
  if (helm.disk.readFile(helm.path(folder)) !== undefined)
    fail(`file ${helm.path(folder)} already exists and is not a directory`);
  for (const [path, text] of starterChart(name)) {
    if (helm.exists(`${folder}/${path}`))
      helm.err(`WARNING: File "${helm.path(`${folder}/${path}`)}" already exists. Overwriting.\n`);
    helm.write(`${folder}/${path}`, text);
  }
  helm.disk.makeDirectory(helm.path(`${folder}/charts`));
}

export function* show(helm: Helm): Run<void> {
  const chart = yield* locateChart(helm, helm.args[0] as string);
  const [values, readme] = [/^values\.yaml$/, /^readme(\.md|\.txt)?$/i].map(
    (name) => [...chart.raw].find(([path]) => name.test(path))?.[1],
  );
  const crds = crdsOf(chart).map(([, text]) => `${text.startsWith('---') ? '' : '---\n'}${text}\n`);
  const parts: Readonly<Record<string, string | undefined>> = {
    chart: `${toYaml(chart.metadata)}\n`,
    values: helm.flags.has('jsonpath') ? selected(helm.flags.text('jsonpath'), chart.values) : values && `${values}\n`,
    readme: readme && `${readme}\n`,
  };
  const [, wanted = ''] = helm.command.split(' ');
  const text = wanted === 'all' ? Object.values(parts).filter(Boolean).join('---\n') : (parts[wanted] ?? '');
  helm.out(text + (wanted === 'all' || wanted === 'crds' ? crds.join('') : ''));
}

function selected(path: string, values: object): string {
  try {
    return printJsonPath(parseJsonPath(path), values, false);
  } catch (error) {
    if (error instanceof JsonPathError) fail(`error executing jsonpath ${path}: ${error.message}`);
    throw error;
  }
}

export function* pull(helm: Helm): Run<void> {
  const { flags } = helm;
  for (const reference of helm.args) {
    const text = yield* downloadChart(helm, reference);
    const chart = loadArchive(text, reference);
    if (!flags.isOn('untar')) {
      helm.write(`${flags.text('destination')}/${archiveName(chart)}`, text);
      continue;
    }
    const into = flags.text('untardir');
    const folder = cleanPath(
      `${into.startsWith('/') ? '' : `${flags.text('destination')}/`}${into}/${chart.metadata.name}`,
    );
    if (helm.exists(folder)) fail(`failed to untar: a file or directory with the name ${folder} already exists`);
    for (const [path, content] of chart.raw) helm.write(`${folder}/${path}`, content);
  }
}

export function* packageCharts(helm: Helm): Run<void> {
  const { flags } = helm;
  if (helm.args.length === 0) fail('need at least one argument, the path to the chart');
  for (const folder of helm.args) {
    if (flags.isOn('dependency-update')) yield* updateDependencies(helm, folder);
    const chart = loadPath(helm.disk, helm.path(folder));
    const version = flags.text('version');
    const appVersion = flags.text('app-version');
    const metadata = { ...chart.metadata, ...(version && { version }), ...(appVersion && { appVersion }) };
    checkMetadata(metadata);
    const missing = (metadata.dependencies ?? []).filter(
      ({ name }) => !chart.subcharts.some((one) => one.metadata.name === name),
    );
    if (missing.length > 0)
      fail(`found in Chart.yaml, but missing in charts/ directory: ${missing.map(({ name }) => name).join(', ')}`);
    const destination = flags.text('destination') === '.' ? helm.path('.') : flags.text('destination');
    const file = cleanPath(`${destination}/${archiveName({ ...chart, metadata })}`);
    helm.write(file, pack(metadata.name, new Map([...chart.raw, ['Chart.yaml', toYaml(metadata)]])));
    helm.out(`Successfully packaged chart and saved it to: ${file}\n`);
  }
}
