/** The warnings that beginners' Dockerfiles get. Source: moby/buildkit frontend/dockerfile/linter/ruleset.go */
import { wordsOf } from '../../../os/shell/tools/io.ts';
import { inQuotes } from './build-error.ts';
import { type Dockerfile, execForm, type Instruction, splitWords } from './dockerfile.ts';
import { isLegacyPair, pairsOf } from './stages.ts';

const SECRET = /(_|^)(apikey|auth|credentials?|key|password|pword|passwd|psw|secret|token)(_|$)/i;
const NO_SECRET = /(_|^)(public|file|version)(_|$)/i;

export function warningsOf({ instructions, escapeCharacter }: Dockerfile): string[] {
  let stage: Instruction[] = [];
  return instructions.flatMap((one) => {
    stage = one.name === 'FROM' ? [] : [...stage, one];
    return [...warningsAbout(one, stage, escapeCharacter)].map((text) => `${text} (line ${one.lines[0]})`);
  });
}

/** `stage` ends with the instruction itself. */
function* warningsAbout(one: Instruction, stage: readonly Instruction[], escapeCharacter: string): Generator<string> {
  const { name, text, rest } = one;
  const [keyword = ''] = wordsOf(text);
  const [, as] = wordsOf(rest);
  if (name === 'FROM' && as && (keyword === 'FROM') !== (as === 'AS'))
    yield `FromAsCasing: '${as}' and '${keyword}' keywords' casing do not match`;
  if (name === 'MAINTAINER') yield 'MaintainerDeprecated: Maintainer instruction is deprecated in favor of using label';
  if (/^(CMD|ENTRYPOINT)$/.test(name) && !execForm(rest) && !stage.some((other) => other.name === 'SHELL'))
    yield `JSONArgsRecommended: JSON arguments recommended for ${name} to prevent unintended behavior related to OS signals`;
  if (/^(ENV|LABEL)$/.test(name) && isLegacyPair(one, escapeCharacter))
    yield `LegacyKeyValueFormat: "${name} key=value" should be used instead of legacy "${name} key value" format`;
  const keys = name === 'ENV' ? pairsOf(one, escapeCharacter).map(([key]) => key) : [];
  if (name === 'ARG') keys.push(...splitWords(rest, escapeCharacter).map((word) => word.replace(/=.*/s, '')));
  for (const key of keys.filter((word) => SECRET.test(word) && !NO_SECRET.test(word)))
    yield `SecretsUsedInArgOrEnv: Do not use ARG or ENV instructions for sensitive data (${name} ${inQuotes(key)})`;
}
