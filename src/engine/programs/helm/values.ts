import { isInRange } from '../../../model/helm/version-ranges.ts';
import { spendWork } from '../../../model/work.ts';
import { type Dict, getKey, isDict, mapLeaves, setKey, valuesWalked } from '../go-template/values.ts';
import type { Chart } from './chart.ts';
import { fail } from './failure.ts';
import type { Dependency } from './metadata.ts';

/**
 * The user's values over those of a chart and its subcharts. A null removes a default, unless `keepsNulls`.
 * Source: pkg/chart/common/util/coalesce.go of Helm
 */
export const coalesceValues = (chart: Chart, values: Dict, keepsNulls = false): Dict =>
  coalesce(chart, mapLeaves(values), keepsNulls);

function coalesce(chart: Chart, values: Dict, keepsNulls: boolean): Dict {
  const before = valuesWalked();
  const defaults = mapLeaves(chart.values);
  // Merging a value costs about twice as much as parsing it.
  spendWork('token', 2 * (valuesWalked() - before));
  for (const [key, fallback] of Object.entries(defaults)) {
    const given = getKey(values, key);
    if (given === null && !keepsNulls) delete values[key];
    else if (given === undefined && (keepsNulls || fallback !== null))
      setKey(values, key, keepsNulls ? fallback : withoutNulls(fallback));
    else if (isDict(given) && isDict(fallback)) {
      // A null for a subchart is kept until it meets that chart's own default.
      const keeps = keepsNulls || chart.subcharts.some(({ metadata }) => metadata.name === key);
      fillIn(given, keeps ? fallback : withoutNulls(fallback), keeps);
    }
  }
  for (const subchart of chart.subcharts) {
    const { name } = subchart.metadata;
    const own = Object.hasOwn(values, name) ? values[name] : {};
    if (!isDict(own)) fail(`type mismatch on ${name}: ${String(own)}`);
    passGlobals(own, values);
    setKey(values, name, coalesce(subchart, own, keepsNulls));
  }
  return values;
}

function withoutNulls<Value>(value: Value): Value {
  if (!isDict(value)) return value;
  const kept = Object.entries(value).filter(([, inner]) => inner !== null);
  return Object.fromEntries(kept.map(([key, inner]) => [key, withoutNulls(inner)])) as Value;
}

/** Adds to `values` what only `defaults` has. */
export function fillIn(values: Dict, defaults: Dict, keepsNulls: boolean): Dict {
  for (const [key, fallback] of Object.entries(defaults)) {
    const given = getKey(values, key);
    if (given === undefined) setKey(values, key, fallback);
    else if (given === null && fallback !== null && !keepsNulls) delete values[key];
    else if (isDict(given) && isDict(fallback)) fillIn(given, fallback, keepsNulls);
  }
  return values;
}

function passGlobals(child: Dict, parent: Dict): void {
  const { global: own = {} } = child;
  const { global: passed = {} } = parent;
  if (!isDict(own) || !isDict(passed)) return;
  for (const [key, value] of Object.entries(mapLeaves(passed))) {
    const old = getKey(own, key);
    if (old === undefined || isDict(old) === isDict(value))
      setKey(own, key, isDict(old) && isDict(value) ? fillIn(value, old, true) : value);
  }
  child.global = own;
}

const valueAt = (values: Dict, path: string): unknown =>
  path.split('.').reduce<unknown>((inner, key) => (isDict(inner) ? getKey(inner, key) : undefined), values);

/**
 * The chart with only the subcharts that its conditions and tags enable, under their aliases, and with the values that
 * it imports from them. Source: pkg/chart/v2/util/dependencies.go of Helm
 */
export const resolveSubcharts = (chart: Chart, values: Dict): Chart =>
  withImports(withEnabled(chart, values, '', { left: MAX_CHARTS }));

/** Aliases of aliases multiply. */
const MAX_CHARTS = 500;

function withEnabled(chart: Chart, given: Dict, path: string, allowance: { left: number }): Chart {
  if (allowance.left-- < 0) fail(`the chart has more than ${MAX_CHARTS} subcharts, which is the limit of this model`);
  const { metadata } = chart;
  if (metadata.dependencies === undefined) return chart;
  const fits = ({ metadata: own }: Chart, { name, version = '' }: Dependency): boolean =>
    own.name === name && isInRange(version, own.version);
  const all = chart.subcharts.filter((subchart) => !metadata.dependencies?.some((wanted) => fits(subchart, wanted)));
  const named = metadata.dependencies.map((wanted) => {
    const found = chart.subcharts.find((subchart) => fits(subchart, wanted));
    const name = wanted.alias ?? wanted.name;
    if (found) all.push({ ...found, metadata: { ...found.metadata, name } });
    return { ...wanted, name, enabled: true };
  });
  const values = coalesceValues({ ...chart, subcharts: all }, given);
  const disabled = named.filter((wanted) => !isEnabled(wanted, values, path)).map(({ name }) => name);
  return {
    ...chart,
    metadata: { ...metadata, dependencies: named.filter(({ name }) => !disabled.includes(name)) },
    subcharts: all
      .filter((subchart) => !disabled.includes(subchart.metadata.name))
      .map((subchart) => withEnabled(subchart, values, `${path}${subchart.metadata.name}.`, allowance)),
  };
}

function isEnabled({ condition = '', tags = [] }: Dependency, values: Dict, path: string): boolean {
  const conditions = condition
    .trim()
    .split(',')
    .map((one) => valueAt(values, path + one));
  const switches = tags.map((tag) => (isDict(values.tags) ? getKey(values.tags, tag) : undefined));
  return (
    conditions.find((value) => typeof value === 'boolean') ?? (switches.includes(true) || !switches.includes(false))
  );
}

function withImports(given: Chart): Chart {
  const chart = { ...given, subcharts: given.subcharts.map(withImports) };
  if (!chart.metadata.dependencies?.length) return chart;
  const values = coalesceValues(chart, {}, true);
  const imported: Dict = {};
  for (const { name, 'import-values': imports = [] } of chart.metadata.dependencies)
    for (const one of imports) {
      const { child, parent } = isDict(one) ? one : { child: `exports.${one}`, parent: '.' };
      const table = valueAt(values, `${name}.${child}`);
      const keys = parent === '.' ? [] : String(parent).split('.');
      if (isDict(table))
        fillIn(
          imported,
          keys.reduceRight((inner, key) => ({ [key]: inner }), mapLeaves(table)),
          true,
        );
    }
  return { ...chart, values: fillIn(values, imported, true) };
}
