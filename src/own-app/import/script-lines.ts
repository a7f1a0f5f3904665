/** The commands that a shell script or a Makefile would run without arguments. It is only read, and never run. */

/** Stands for the script's own folder. */
export const OWN_FOLDER = '@own';

const LONGEST_LINE = 4000;
const MOST_TURNS = 50;
const FINDS_OWN_FOLDER = /\$\((?:cd|dirname|realpath)\b.*(?:\$\{?0|BASH_SOURCE)[^)]*\)+(?:([/.]*)[^()]*pwd[^()]*\))?/;
const VARIABLE = /\$\{(\w+):?[-=]([^}]*)\}|\$[{(](\w+)[})]|\$(\w+)/g;
const ASSIGNMENT = /^(?:export |local |readonly )?(\w+) *[:?]?= *(\S*)$/;
const LOOP = /^for (\w+) in (.*)\n([\s\S]*?)^done\b/gm;

/** Variables without a known value keep their `$`. A branch that tests a variable is taken for an option, and left out. */
export function linesOfScript(script: string): string[] {
  const known = new Map([['KUBECTL', 'kubectl']]);
  const skips: boolean[] = [];
  return statementsOf(script).flatMap((statement) => {
    if (/^(if|case) /.test(statement)) skips.push(/^case |^if (\[|test).*\$/.test(statement));
    else if (/^(fi|esac)\b/.test(statement)) skips.pop();
    else if (/^else\b/.test(statement)) skips.push(!skips.pop());
    if (skips.includes(true)) return [];
    const line = statement
      .replace(
        VARIABLE,
        (whole, name, fallback, enclosed, bare) => known.get(name ?? enclosed ?? bare) ?? fallback ?? whole,
      )
      .slice(0, LONGEST_LINE);
    const [, name, value = ''] = ASSIGNMENT.exec(line) ?? [];
    if (name === undefined) return /^(echo|printf) /.test(line) ? [] : line;
    if (!value.includes('$')) known.set(name, value);
    return [];
  });
}

/** One to a line, without quotes and comments, and with loops written out. */
const statementsOf = (script: string): string[] =>
  script
    .replaceAll('\\\n', ' ')
    .split('\n')
    .map((line) =>
      line
        .slice(0, LONGEST_LINE)
        .replace(/(^|\s)#.*|["']/g, '')
        .replace(FINDS_OWN_FOLDER, `${OWN_FOLDER}$1`),
    )
    .flatMap((line) => line.split(/;|&&|\|\|/))
    .map((line) => line.trim().replace(/^(then |do |[@-])/, ''))
    .join('\n')
    .replace(LOOP, (_, name: string, words: string, body: string) =>
      words
        .split(/\s+/, MOST_TURNS)
        .map((word) => `${name}=${word}\n${body}`)
        .join(''),
    )
    .split('\n');

const DEPLOYS = /^((k8s|kube|helm)[-_])?(deploy|install|apply|up|start)([-_](all|k8s|kube|helm))?$/;

/** For each rule that deploys the app, a script with the variables, the recipes of its prerequisites, and its own. */
export function scriptsOfMakefile(makefile: string): string[] {
  const text = makefile
    .replaceAll('\\\n', ' ')
    .replaceAll('$$', '$')
    .replace(/\$\((CURDIR|PWD)\)/g, OWN_FOLDER);
  const variables = text.match(/^(export )?\w+ *[:?]?=.*/gm) ?? [];
  const rules = new Map(
    [...text.matchAll(/^([\w.-]+) *:(?!=)([^#\n]*).*((?:\n+[\t#].*)*)/gm)].map((rule) => [rule[1] as string, rule]),
  );
  const recipeOf = (name: string, made: Set<string>): string[] => {
    if (made.has(name)) return [];
    made.add(name);
    const [, , needed = '', recipe = ''] = rules.get(name) ?? [];
    // Each line has a shell of its own.
    const own = recipe.split('\n').map((line) => `cd ${OWN_FOLDER}\n${line}`);
    return [...needed.split(/\s+/).flatMap((other) => recipeOf(other, made)), ...own];
  };
  return [...rules.keys()]
    .filter((name) => DEPLOYS.test(name))
    .map((name) => [...variables, ...recipeOf(name, new Set())].join('\n'));
}
