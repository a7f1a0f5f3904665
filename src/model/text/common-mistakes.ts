/** Errors that beginners meet in any lesson, by what is printed. The first that matches counts. */
export const COMMON_MISTAKES = {
  kind: 'no matches for kind',
  compose: 'kind not set',
  syntax: 'error converting YAML to JSON',
  env: 'of type v1.EnvVar',
  list: 'cannot unmarshal array',
  map: 'cannot unmarshal object',
  keys: 'of type v1.',
  entries: 'of type []',
  pairs: 'of type map[',
  type: 'cannot unmarshal',
  immutable: 'field is immutable',
  fixedPod: 'pod updates may not change fields',
  field: 'unknown field',
  resource: "doesn't have a resource type",
  dashes: 'exec [POD] [COMMAND] is not supported',
} as const;

export type CommonMistake = keyof typeof COMMON_MISTAKES;

/** The common mistake that an error, or a command's output, tells of. */
export const mistakeOf = (output: string): CommonMistake | undefined =>
  (Object.keys(COMMON_MISTAKES) as CommonMistake[]).find((name) => output.includes(COMMON_MISTAKES[name]));

const ERROR_LINE =
  /^(error\b|Error\b|The \S+ "\S+" is invalid(: ?\n)?|Unable to connect|curl: \(|wget: |\S+: .*not found$).*/m;

/** What kubectl puts before the reason: the file, the status and the type. */
const PREAMBLE =
  /^.*?(cannot be handled as a \w+|error validating data|error converting YAML to JSON|error when \w+ "[^"]*"(?!.*handled as)): /;

const ERROR_LENGTH = 160;

/** The first error in a command's output, without its preamble and cut to about two lines. */
export function errorIn(output: string): string | undefined {
  const error = ERROR_LINE.exec(output)?.[0].replace(PREAMBLE, '… ');
  return error && error.length > ERROR_LENGTH ? `${error.slice(0, ERROR_LENGTH).replace(/ \S*$/, '')} …` : error;
}
