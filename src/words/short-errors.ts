/** Shortens an error of kubectl or of the API server to the part that says what is wrong. */
import { withoutStop, withStop } from './writing.ts';

const PREFIX = /^(error|Error from server( \(\w+\))?): /;

/** What only says which request has failed, or repeats its values. Source: k8s.io/apimachinery/pkg/api/errors, kubectl */
const FRAMES: readonly (readonly [RegExp, string])[] = [
  [/^(error when [^:]*|failed to [^:]*|unable to [^:]* due to error): \[?/, ''],
  [/^(The )?\S+ ("[^"]*" )?is (invalid|forbidden): \[?/, ''],
  [/: (Invalid value|Forbidden)(: (\S*\{.*\}|"[^"]*"|\S+))?(?=: )/, ''],
  [/ resource ("[^"]*") in API group "[^"]*"/, ' $1'],
  [/^(cannot delete )\1/, '$1'],
  [/ \(use --.*/, ''],
];

export function quoted(message: string, mostWords: number): string {
  const words = withoutStop(message.replace(PREFIX, '')).split(/\s+/).filter(Boolean);
  const text = words.slice(0, mostWords).join(' ');
  return words.length > mostWords ? `${text.replace(/[,:;]$/, '')}…` : withStop(text);
}

export const reasonIn = (message: string): string =>
  FRAMES.reduce((rest, [frame, kept]) => rest.replace(frame, kept), message.replace(PREFIX, ''));
