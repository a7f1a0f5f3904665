import { LIMITS } from '../job.ts';

/**
 * A piece of the prelude, which also defines `shown`. A log is text, so it has JSON where a browser has an object to unfold.
 * Source: https://console.spec.whatwg.org/
 */
export const CONSOLE = `
  const DEEPEST = 40;
  const isJson = (value, depth) => {
    if (typeof value === 'string' || typeof value === 'boolean' || value === null) return true;
    if (typeof value !== 'object') return Number.isFinite(value) && !Object.is(value, -0);
    if (depth === DEEPEST || (getPrototypeOf(value) !== PLAIN && !isArray(value))) return false;
    for (const key in value) if (!isJson(value[key], depth + 1)) return false;
    return true;
  };

  // JSON, with the usual names for what JSON cannot say. It stops when a line of the log is full.
  const inspected = (whole) => {
    // The built-in function takes far fewer steps.
    if (isJson(whole, 0)) return stringify(whole);
    let out = '';
    const around = [];
    const list = (open, items, close, writeItem) => {
      out += open;
      for (let i = 0; i < items.length && out.length < ${LIMITS.logLineLength}; i++) {
        if (i > 0) out += ',';
        writeItem(items[i]);
      }
      out += close;
    };
    const writeEntry = ([key, item]) => {
      write(key);
      out += '=>';
      write(item);
    };
    const writeObject = (value) => {
      if (isArray(value)) return list('[', value, ']', write);
      if (getPrototypeOf(value) !== PLAIN) {
        if (value instanceof Map) return list('Map(' + value.size + ') {', [...value], '}', writeEntry);
        if (value instanceof Set) return list('Set(' + value.size + ') {', [...value], '}', write);
        if (value instanceof Date) return void (out += value.toJSON() ?? 'Invalid Date');
        if (value instanceof RegExp || value instanceof Error) return void (out += value);
        if (ArrayBuffer.isView(value)) return list(tagOf(value) + ' [', value, ']', write);
        if (tagOf(value) !== 'Object') out += tagOf(value) + ' ';
      }
      list('{', keys(value), '}', (key) => {
        out += stringify(key) + ':';
        write(value[key]);
      });
    };
    const write = (value) => {
      if (typeof value === 'string') out += stringify(value);
      else if (typeof value === 'function') out += '[Function' + (value.name && ': ' + value.name) + ']';
      else if (typeof value === 'bigint') out += value + 'n';
      else if (typeof value !== 'object' || value === null) out += Object.is(value, -0) ? '-0' : String(value);
      else if (around.includes(value)) out += '[Circular]';
      else if (around.length === DEEPEST) out += '[Object]';
      else {
        around.push(value);
        writeObject(value);
        around.pop();
      }
    };
    write(whole);
    return out;
  };

  const shown = (value) => {
    try {
      return typeof value === 'string' ? value : inspected(value);
    } catch {
      return '[' + tagOf(value) + ']';
    }
  };

  const numberIn = (value, read) =>
    typeof value === 'bigint' ? value : typeof value === 'symbol' ? NaN : read(String(value));
  const integer = (value) => shown(numberIn(value, (text) => parseInt(text, 10)));
  const float = (value) => shown(Number(numberIn(value, parseFloat)));
  const SPECIFIERS = { s: shown, d: integer, i: integer, f: float, o: inspected, O: inspected, c: () => '' };

  const formatted = (values) => {
    if (values.length < 2 || typeof values[0] !== 'string' || !values[0].includes('%')) return values.map(shown).join(' ');
    const [format, ...rest] = values;
    const filled = format.replace(/%([sdifoOc%])/g, (whole, letter) =>
      letter === '%' ? '%' : rest.length === 0 ? whole : SPECIFIERS[letter](rest.shift()),
    );
    return [filled, ...rest.map(shown)].join(' ');
  };

  let indent = '';
  let lines = 0;
  const log = (...values) => {
    // One line more than the limit tells the host that some are left out.
    if (lines++ > ${LIMITS.logLines}) return;
    const text = formatted(values).slice(0, ${LIMITS.logLineLength}).replaceAll('\\0', '\\\\0');
    emit('log', new Error().stack + '\\n>' + indent + (indent ? text.replaceAll('\\n', '\\n' + indent) : text));
  };
  const logAfter = (word, values) => {
    const [first, ...rest] = values;
    if (typeof first === 'string') log(word + ': ' + first, ...rest);
    else log(word, ...values);
  };
  const group = (...values) => {
    if (values.length > 0) log(...values);
    indent += '  ';
  };
  const counts = new Map();
  // The cluster's clock stands still during a call.
  const timeLog = (label = 'default', ...values) => log('%s: 0ms', label, ...values);
  globalThis.console = {
    log,
    info: log,
    debug: log,
    warn: log,
    error: log,
    dirxml: log,
    dir: (value) => log(inspected(value)),
    table: (value) => log(value),
    trace: (...values) => logAfter('Trace', values),
    assert: (holds, ...values) => (holds ? undefined : logAfter('Assertion failed', values)),
    group,
    groupCollapsed: group,
    groupEnd: () => void (indent = indent.slice(2)),
    clear: () => void (indent = ''),
    count(label = 'default') {
      const name = String(label);
      counts.set(name, (counts.get(name) ?? 0) + 1);
      log('%s: %d', name, counts.get(name));
    },
    countReset: (label = 'default') => void counts.delete(String(label)),
    time() {},
    timeLog,
    timeEnd: (label) => timeLog(label),
  };
`;
