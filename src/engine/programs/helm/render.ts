import { refuse } from '../go-template/builtins.ts';
import { type Environment, ExecError, execute, MAX_DEPTH } from '../go-template/execute.ts';
import { quote } from '../go-template/format.ts';
import { ParseError } from '../go-template/lex.ts';
import { parseInto, type Templates } from '../go-template/parse.ts';
import type { Template } from '../go-template/tree.ts';
import { CallError, type Dict, type GoFunctions, getKey, isDict, isNil, setKey } from '../go-template/values.ts';
import type { Files } from './archive.ts';
import { type Capabilities, capabilitiesObject, filesObject } from './built-in-objects.ts';
import { type Chart, otherFilesOf, templatesOf } from './chart.ts';
import { toYaml } from './encoding.ts';
import { fail } from './failure.ts';
import type { Chance } from './functions/changing.ts';
import { generalFunctions } from './functions/index.ts';
import { withGoNames } from './metadata.ts';
import { baseOf } from './paths.ts';

export interface ReleaseFacts {
  readonly name: string;
  readonly namespace: string;
  readonly revision: number;
  readonly isUpgrade: boolean;
}

export interface Rendering {
  readonly release: ReleaseFacts;
  readonly capabilities: Capabilities;
  readonly chance: Chance;
  readonly lookup: (apiVersion: string, kind: string, namespace: string, name: string) => Dict;
  /** For `helm lint`: takes the messages of `required` and `fail`, which then do not end the rendering. */
  readonly complain?: (message: string) => void;
}

interface Renderable {
  readonly name: string;
  readonly text: string;
  readonly data: Dict;
  readonly basePath: string;
}

/** From `required` and `fail`: the chart's author wrote the message. */
class ChartsOwnError extends CallError {}

/** The output of every template of a chart and its subcharts. It may change `values`. Source: pkg/engine/engine.go of Helm */
export function renderChart(chart: Chart, values: Dict, rendering: Rendering): Files {
  const { name, namespace, revision, isUpgrade } = rendering.release;
  const shared = {
    Release: {
      Name: name,
      Namespace: namespace,
      Revision: BigInt(revision),
      IsUpgrade: isUpgrade,
      IsInstall: !isUpgrade,
      Service: 'Helm',
    },
    Capabilities: capabilitiesObject(rendering.capabilities),
  };
  const all: Renderable[] = [];
  collect(chart, values, '', shared, all);
  // Subcharts come first, so that a parent's definitions replace theirs.
  all.sort((a, b) => b.name.split('/').length - a.name.split('/').length || (a.name < b.name ? 1 : -1));
  const templates: Templates = new Map();
  const environment = environmentOf(templates, rendering);
  const rendered = new Map<string, string>();
  try {
    for (const source of all) parseInto(templates, source, (word) => Object.hasOwn(environment.functions, word));
    for (const { name: path, data, basePath } of all.filter((one) => !baseOf(one.name).startsWith('_'))) {
      data.Template = { Name: path, BasePath: basePath };
      rendered.set(path, execute(templates.get(path) as Template, data, environment).replaceAll('<no value>', ''));
    }
  } catch (error) {
    if (error instanceof ParseError) fail(`parse error at (${error.location}): ${error.reason.split(': ').at(-1)}`);
    if (error instanceof ExecError) fail(explained(error));
    throw error;
  }
  return rendered;
}

/** Returns the chart's `.`. */
function collect(chart: Chart, values: Dict, above: string, shared: Dict, all: Renderable[]): Dict {
  const root = above + chart.metadata.name;
  const Subcharts: Dict = {};
  const Chart = { ...withGoNames(chart.metadata), IsRoot: above === '' };
  const data = { ...shared, Chart, Files: filesObject(otherFilesOf(chart)), Values: values, Subcharts };
  for (const subchart of chart.subcharts) {
    const own = getKey(values, subchart.metadata.name);
    setKey(
      Subcharts,
      subchart.metadata.name,
      collect(subchart, isDict(own) ? own : {}, `${root}/charts/`, shared, all),
    );
  }
  for (const [path, text] of templatesOf(chart))
    if (chart.metadata.type !== 'library' || baseOf(path).startsWith('_'))
      all.push({ name: `${root}/${path}`, text, data, basePath: `${root}/templates` });
  return data;
}

/** The name of every text that `tpl` renders. */
const TPL = 'gotpl';

function environmentOf(templates: Templates, { chance, lookup, complain }: Rendering): Environment {
  /** What a `tpl` defines is known only until it returns. */
  const scopes = [templates];
  const run = (template: Template, data: unknown): string =>
    environment.work.depth < MAX_DEPTH
      ? execute(template, data, environment)
      : refuse(`rendering template has a nested reference name: ${template.name}: unable to execute template`);
  const object = (message: string): string => {
    if (complain === undefined) throw new ChartsOwnError(message);
    complain(message);
    return '';
  };
  const tpl = (text: string, data: unknown): string => {
    if (!text.includes('{{')) return text;
    const own: Templates = new Map();
    scopes.push(own);
    try {
      parseInto(own, { name: TPL, text }, (word) => Object.hasOwn(functions, word));
      return run(own.get(TPL) as Template, data).replaceAll('<no value>', '');
    } catch (error) {
      if (error instanceof ExecError)
        throw new CallError(`error during tpl function execution for ${quote(text)}: `, { cause: error });
      throw error instanceof ParseError
        ? new CallError(`cannot parse template ${quote(text)}: ${error.message}`)
        : error;
    } finally {
      scopes.pop();
    }
  };
  const find = (name: string): Template | undefined => scopes.findLast((scope) => scope.has(name))?.get(name);
  const functions: GoFunctions = {
    ...generalFunctions(chance),
    include: [
      'sa',
      (name, data) =>
        run(find(name) ?? refuse(`template: no template ${quote(name)} associated with template "${TPL}"`), data),
    ],
    tpl: ['sa', tpl],
    required: ['sa', (message, value) => (isNil(value) || value === '' ? object(message) : value)],
    fail: ['s', object],
    lookup: ['ssss', lookup],
  };
  const environment: Environment = {
    functions,
    find,
    missingKey: null,
    work: { steps: 0, depth: 0 },
    method: (dict, name) =>
      name === 'AsMap' ? ['', () => dict] : name === 'YAML' && !dict.YAML ? ['', () => toYaml(dict)] : undefined,
  };
  return environment;
}

/** Each template on the way to the mistake, outermost first. A template that calls itself is named once. */
function explained(outermost: ExecError): string {
  const chain: Error[] = [];
  for (let error: unknown = outermost; error instanceof Error; error = error.cause) chain.push(error);
  const last = chain.at(-1);
  const places = chain.filter((error) => error instanceof ExecError);
  if (last instanceof ChartsOwnError) return `execution error at (${outermost.location}): ${last.message}`;
  // Helm leaves Go's message as it is when a function's own error is part of it.
  if (!chain.every(({ message }) => message.startsWith('template: ')))
    return [...new Set(places.map(({ message }) => message))].join('');
  const lines = places.map(
    ({ location, action, reason }) =>
      `${location}\n  ${action}:\n    ${reason.trimEnd().replace(': template: no', ':\ntemplate: no')}`,
  );
  return [...new Set(lines)].join('\n');
}
