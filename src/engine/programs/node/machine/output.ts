/** An app can change what the layer relies on, such as `JSON`, so the layer's output is checked like a stranger's. */
import type { NodeOutput } from '../protocol.ts';

type Check = (value: unknown) => boolean;

const isText: Check = (value) => typeof value === 'string';
const isNumber: Check = Number.isFinite;
const isSentence: Check = (value) => typeof value === 'string' && value.length <= 1000;
const isBoolean: Check = (value) => typeof value === 'boolean';
const isObject = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;
const isHeaders: Check = (value) => isObject(value) && Object.values(value).every(isText);

function optional(check: Check): Check {
  return (value) => value === undefined || check(value);
}

/** More ports or signals than any app has. */
const FEW = 1024;

function listOf(check: Check, most = Infinity): Check {
  return (value) => Array.isArray(value) && value.length <= most && value.every(check);
}

function withFields(fields: Readonly<Record<string, Check>>): Check {
  const checks = Object.entries(fields);
  return (value) => isObject(value) && checks.every(([name, check]) => check(value[name]));
}

const isResponse = withFields({ status: isNumber, headers: isHeaders, body: isText });

const isOutput = withFields({
  printed: listOf(withFields({ text: isText, isError: isBoolean })),
  answered: listOf(withFields({ id: isNumber, response: optional(isResponse) })),
  calls: listOf(withFields({ id: isNumber, url: isText, method: isText, headers: isHeaders, body: isText })),
  listening: listOf(withFields({ port: isNumber, isLocal: isBoolean }), FEW),
  handles: listOf(isText, FEW),
  nextTimerAt: optional(isNumber),
  exitCode: optional(isNumber),
  limit: optional(isSentence),
});

export function readOutput(json: string): NodeOutput | undefined {
  try {
    const output: unknown = JSON.parse(json);
    return isOutput(output) ? (output as NodeOutput) : undefined;
  } catch {
    return undefined;
  }
}

export const NO_OUTPUT: NodeOutput = { printed: [], answered: [], calls: [], listening: [], handles: [] };
