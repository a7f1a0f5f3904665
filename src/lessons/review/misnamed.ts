/** Finds a task whose sentence was changed without its conditions, or the other way round. */
import type { Task } from '../format/lesson.ts';

/** Numbers, and names such as `nginx:1.27` or `kind-worker2`. */
const valuesIn = (text: string): string[] => text.match(/\w([\w.:-]*\w)?/g) ?? [];
const isNumber = (value: string): boolean => /^\d+$/.test(value);

/** Two numbers, or two names that differ only in their digits. */
const areAlike = (one: string, other: string): boolean => one.replace(/[\d.]/g, '') === other.replace(/[\d.]/g, '');

/**
 * A value that only the text has, and the one that the solution and the conditions use in its place without saying so.
 * `intro` is what the student reads besides.
 */
export function misnamedIn(
  { text, until, solution }: Task,
  intro = '',
): readonly [said: string, checked: string] | undefined {
  const [solved, checked] = [solution, until].map((part) => valuesIn(JSON.stringify(part).replaceAll('\\n', ' '))) as [
    string[],
    string[],
  ];
  const told = valuesIn(`${intro} ${text}`);
  const untold = checked.filter((one) => solved.includes(one) && !told.includes(one));
  // A time limit is seldom a value in the cluster.
  const unused = valuesIn(text.replace(/\d+ (se[ckg]|min)/gi, '')).filter(
    (one) => !solved.includes(one) && !checked.includes(one),
  );
  // A name that the solution makes up cannot be found out by looking at the cluster.
  const created = /^kubectl (?:create deploy\w*|run) (\S+)/.exec(String(solution[0]))?.[1];
  for (const said of unused) {
    const isCode = text.includes(`\`${said}\``) && !isNumber(said);
    const other = untold.find((one) => (areAlike(said, one) && one !== '0') || (isCode && one === created));
    if (other !== undefined) return [said, other];
  }
  return undefined;
}
