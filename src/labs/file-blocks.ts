/** Reads a block that has no commands: as a file, with its name and its use, as an excerpt of one, or as neither. */
import { buildsFrom, contextsOf } from './builds.ts';
import { type Command, RIGHT, WRONG, withoutAnnotations } from './commands.ts';
import type { CodeBlock, ExcerptOffer, FileOffer, NameSource, Reading } from './offers.ts';

export const SHELLS =
  /^(bash|sh|shell|zsh|console|terminal|shell-?session|sh-session|shell-?script|powershell|ps1?|pwsh)$/;
export const PLAIN = /^(|text|txt|plain(text)?|none|fallback|default|no-?highlight|output)$/;

const FILE_NAME = /^(\/tmp\/)?[\w~.][\w./-]*\.[a-z]\w*$|^([\w./-]*\/)?(Dockerfile|\.dockerignore)$/i;
const YAML_NAME = /(?:(?<![\w*}>])\/)?[\w~.][\w./-]*\.ya?ml\b/g;
const OTHER_NAME =
  /(?:[\w~.][\w./-]*)?\.(?:properties|env|conf|cfg|cnf|ini|toml|json|txt|html|xml|sql|sh|py|[cm]?js|css|go|tpl|dockerignore)(?![\w/-])|(?:[\w.][\w./-]*\/)?\bDockerfile(?:\.[a-z]+)?\b/g;
/** Only comments and arguments may stand before a Dockerfile's first stage. */
const DOCKERFILE = /^(\s*(#|ARG ).*\n)*\s*FROM \S+.*\n\s*\S/;
/** Prose names these as products, and not as files. */
const PRODUCT = /^(node|express|vue|next|react)\.js$/i;
/** A line that stands for what the author has left out. */
const OMISSION = /^[\s#-]*([[(<]?(\.\.\.|…)[\])>]?|.*: *(\.\.\.|…))\s*$/m;
/** kubectl cannot apply these: they configure other programs. */
const NO_API = /^apiVersion: *["']?(kind\.x-k8s\.io|[\w.]*config\.k8s\.io|kubeadm\.k8s\.io|k3d\.io|v1\s+clusters:)/m;
/** A command whose output looks like a file. */
const PRINTS_FILE =
  /^(?!.*(>|\| *(kubectl|tee) ))(cat |.*\b(kustomize|helm (template|get|show)|config view)\b(?! edit| create)|.* (-o|--output)[ =]?(yaml|json)\b)/s;
export const ASKS_TO_WRITE =
  /\b(save|creat|add|edit|chang|updat|modif|writ|put|past|replac|appl|set|insert|adjust|extend|configur)(e|y|ing)?\b/i;

/** A block among those of its page, with the commands of each, and the readings of those before it. */
export interface Place {
  readonly blocks: readonly CodeBlock[];
  readonly commands: readonly (readonly Command[])[];
  readonly readings: readonly Reading[];
  readonly at: number;
}

type Named = readonly [name: string, by: NameSource] | readonly [];

export const isScript = (text: string): boolean => /^\s*#!.*\b(ba)?sh\b/.test(text);

/** Whether a block is labelled as the wrong way, or as the right one beside such a block. */
export function isContrasted(blocks: readonly CodeBlock[], at: number): boolean {
  const labelAt = (i: number): string => blocks[i]?.lead?.trim().replace(/.*\n/s, '') ?? '';
  return (RIGHT.test(labelAt(at)) ? [at - 1, at + 1] : [at]).some((i) => WRONG.test(labelAt(i)));
}

const baseOf = (path: string): string => path.replace(/.*\//, '');

/** `isAnnounced`: the paragraph before it calls it output. */
export function fileReadingOf(place: Place, isAnnounced: boolean): FileOffer | ExcerptOffer | undefined {
  const { blocks, commands, at } = place;
  const block = blocks[at] as CodeBlock;
  const { as, language, lead = '' } = block;
  const shown = `${withoutAnnotations(block.text)
    .replace(/^\s*\n/, '')
    .trimEnd()}\n`;
  // In a list, a whole manifest may be indented further than its fence.
  const flush = shown.replace(new RegExp(`^${/^ */.exec(shown)}`, 'gm'), '');
  const text = kindOfManifest(flush) !== undefined && isWholeManifest(flush) ? flush : shown;
  const last = commands[at - 1]?.at(-1)?.text ?? '';
  const stated = statedName(block, last);
  const kind = kindOfManifest(text);
  const isRun = as === 'script' || (as === undefined && isScript(text));
  const isYaml = /^ya?ml$/.test(language) || (kind !== undefined && (PLAIN.test(language) || SHELLS.test(language)));
  const [name, namedBy] = stated.length > 0 ? stated : guessedName(place, isYaml, text);
  if (as === undefined && namedBy !== 'settings') {
    const isPrinted = (PRINTS_FILE.test(last) || isAnnounced) && !ASKS_TO_WRITE.test(lead);
    const isFromServer = /^ {2}(uid|resourceVersion):/m.test(text) && !ASKS_TO_WRITE.test(lead);
    if (isFromServer || (isPrinted && namedBy !== 'command' && stated.length === 0)) return undefined;
    if (!isRun && !isYaml && (name === undefined || SHELLS.test(language))) return undefined;
  }
  const users = name === undefined ? [] : usersOf(baseOf(name), place);
  const isPatch = users.some((user) => /patch|kustomize| -k /i.test(user)) || /\b(save|create)\b/i.test(lead);
  const isPart = OMISSION.test(text) || (isYaml && isPartOfManifest(text, isPatch || stated.length > 0, place));
  if (as === 'excerpt' || (as === undefined && !isRun && namedBy !== 'settings' && isPart))
    return { is: 'excerpt', text, of: name };
  const isUsedBefore =
    name !== undefined &&
    commands[at - 1]?.some(
      (one) =>
        /\b(apply|create|install) /.test(one.text) && !/>/.test(one.text) && one.text.split(/[ =]/).includes(name),
    ) &&
    !/\b(chang|updat|modif|edit|replac|add|now)/i.test(lead) &&
    !place.readings.some((one) => one.is === 'file' && one.name === name);
  const file = {
    ...(isUsedBefore && { isUsedBefore }),
    is: 'file',
    text,
    name,
    namedBy,
    mayReplace: (name !== undefined && isMadeBy(place, name)) || undefined,
  } as const;
  // A page that applies its files with commands of its own shows further manifests only to explain them.
  const isUnasked = commands.flat().some(appliesFile) && !/\b(appl|deploy|creat|run)(y|e|ing)?\b/i.test(lead);
  const isExplained =
    name === undefined
      ? isUnasked
      : commands[at + 1]?.some(appliesFile) || (isUnasked && / (review|look|example)\b/.test(lead));
  const isExample = as === undefined && !isRun && users.length === 0 && (isExplained || isContrasted(blocks, at));
  const isUsedLater = as !== 'manifest' && (isUsedBefore || users.length > 0 || lastDraftOf(place) > at || isExample);
  if (isRun) return { ...file, isUsedLater, use: { how: 'run', command: 'bash', path: '/tmp/script.sh' } };
  const canApply = as === 'manifest' || (as === undefined && isWholeManifest(text) && !NO_API.test(text));
  const use = { how: 'apply', command: 'kubectl apply -f', path: `/tmp/${kind?.toLowerCase()}.yaml` } as const;
  return { ...file, isUsedLater, ...(isExample && { isExample }), ...(canApply && { use }) };
}

const appliesFile = ({ text }: Command): boolean => /^(kubectl|k) .*(apply|create) .*-f +[^-]/.test(text);

const kindOfManifest = (text: string): string | undefined =>
  /^apiVersion:/m.test(text) ? /^kind: *["']?(\w+)/m.exec(text)?.[1] : undefined;

/** A patch also has a kind and a name, but it lacks what an object of that kind must have. So does a chart's template. */
function isWholeManifest(text: string): boolean {
  const kind = kindOfManifest(text);
  if (kind === undefined || /\$patch|\{\{-? *(\.Values|\.Release|include)/.test(text)) return false;
  const isWorkload = /^(Deployment|(Replica|Stateful|Daemon)Set)$/.test(kind);
  if (isWorkload && /^apiVersion: *apps\/v1\b/m.test(text) && !/\bselector:/.test(text)) return false;
  if ((isWorkload || /^(Pod|Job|CronJob)$/.test(kind)) && !/\bimage"?:/.test(text)) return false;
  return /^(metadata:[\s\S]*\b(name|generateName):(?! *(#|$))|items:)/m.test(text);
}

/** `isOwnFile`: the page names it, or uses it as a patch. */
function isPartOfManifest(text: string, isOwnFile: boolean, { commands, at }: Place): boolean {
  // An excerpt begins further in than a file can.
  if (!/^[^\s#]/m.test(text)) return true;
  if (isWholeManifest(text) || NO_API.test(text) || /^(resources|bases):\s*-|\{\{/m.test(text)) return false;
  const isForKubectl = commands[at + 1]?.some((command) => /^(kubectl|k) .*-f\b/.test(command.text)) === true;
  if (isOwnFile) return isForKubectl && !commands[at + 1]?.some((command) => /patch|-k /.test(command.text));
  return isForKubectl || /^(spec|metadata|containers|template|volumes|status|replicas|-)[: ]/m.test(text);
}

/** The commands and kustomizations that use a file. A later command may also take a whole folder. */
function usersOf(base: string, { blocks, commands, at }: Place): string[] {
  const later = commands.slice(at + 1).flatMap((some) => some.map(({ text }) => text));
  const next = commands.slice(at + 1).find((some) => some.length > 0) ?? [];
  const kustomizations = blocks
    .filter((block, i) => i !== at && /^(resources|patches\w*):/m.test(block.text))
    .map(({ text }) => text.slice(0, text.indexOf(base) + base.length).replace(/.*\n(?=\w)/s, ''));
  return [
    ...[...later, ...kustomizations].filter((text) => text.includes(base)),
    ...next.map(({ text }) => text).filter((text) => / -k |kustomize | -f (\.|[\w/-]+)( |$)/.test(text)),
  ];
}

/** Whether an earlier block of the page has saved this file, or a command has written it. */
const isMadeBy = ({ commands, readings, at }: Place, name: string): boolean =>
  readings.some((reading) => reading.is === 'file' && reading.name === name && reading.mayReplace) ||
  commands
    .slice(0, at)
    .flat()
    .some(({ text }) => /(?:[^>]> *|\btouch )([^\s<>]+)/.exec(text)?.[1] === name);

function statedName({ file, title = '', text }: CodeBlock, commandBefore: string): Named {
  const comment = /^\s*(?:#!.*\n)?(?:#|\/\/) *(?:file(?:name)?: *)?(\S+) *\n/i.exec(text)?.[1] ?? '';
  const edited = /^(?:n?vim?|nano|emacs|code|gedit|subl|notepad) +(\S+)( +#.*)?$/.exec(commandBefore)?.[1];
  if (file !== undefined) return [file, 'settings'];
  if (FILE_NAME.test(title.trim())) return [title.trim(), 'title'];
  if (FILE_NAME.test(comment)) return [comment, 'comment'];
  return edited === undefined ? [] : [edited, 'editor'];
}

/** From the paragraph before the block, or from the next command, which also knows the file's folder. */
function guessedName(place: Place, isYaml: boolean, text: string): Named {
  const { blocks, commands, readings, at } = place;
  const namesIn = (words: string): string[] =>
    words
      .replace(/https?:\/\/\S+/g, '')
      .match(isYaml ? YAML_NAME : OTHER_NAME)
      ?.filter((name) => !PRODUCT.test(name)) ?? [];
  const lead = blocks[at]?.lead ?? '';
  const later = commands.slice(at + 1).flat();
  const isDockerfile = DOCKERFILE.test(text);
  const mentioned = namesIn(lead).findLast((name) => name.includes('Dockerfile') === isDockerfile);
  const next = commands.slice(at + 1).find((some) => some.length > 0) ?? [];
  const [context] = next.flatMap((one) => contextsOf(one.text));
  // A build reads its Dockerfile without naming it.
  if (isDockerfile && context !== undefined && !isContrasted(blocks, at)) {
    const given = next.flatMap((one) => / build (?:.* )?(?:-f|--file)[ =](\S+)/.exec(one.text)?.[1] ?? []);
    return [given[0] ?? (context === '' ? 'Dockerfile' : `${context}/Dockerfile`), 'command'];
  }
  // A file that the command itself writes is another one.
  const readBy = (some: readonly Command[] = []): string[] =>
    some.flatMap((one) => namesIn(one.text.replace(/>.*/s, '')));
  if (mentioned !== undefined) {
    const read = readBy(later).find((path) => baseOf(path) === baseOf(mentioned));
    const isRead = read !== undefined || later.some((one) => buildsFrom(one.text, mentioned));
    // Output and examples also stand below paragraphs that name a file.
    return isYaml || (isRead && ASKS_TO_WRITE.test(lead)) || /\b(save|create)\b/i.test(lead)
      ? [read ?? mentioned.replace(/^\/(?!tmp\/)/, ''), 'paragraph']
      : [];
  }
  if (/^kind: *Kustomization/m.test(text)) return ['kustomization.yaml', 'command'];
  // An earlier block with an object of another kind is that file.
  const isTaken = (path: string): boolean =>
    readings.some(
      (one) =>
        one.is === 'file' &&
        baseOf(one.name ?? '') === baseOf(path) &&
        (kindOfManifest(text) ?? kindOfManifest(one.text)) !== kindOfManifest(one.text),
    );
  const language = blocks[at]?.language ?? '';
  const fits = (path: string): boolean => (isYaml ? !isTaken(path) : path.endsWith(`.${language}`));
  const written = /> *(\S+\.ya?ml)$/.exec(commands[at - 1]?.at(-1)?.text ?? '')?.[1];
  const used = readBy(commands[lastDraftOf(place) + 1]).find(fits) ?? (isYaml ? written : undefined);
  return used === undefined ? [] : [used, 'command'];
}

/** A page may build a manifest up in several blocks. This is the last of them before its next command. */
function lastDraftOf({ blocks, commands, at }: Place): number {
  const objectIn = ({ text }: CodeBlock): string => `${kindOfManifest(text)} ${/^ {2}name:.*/m.exec(text)}`;
  const end = commands.findIndex((some, i) => i > at && some.length > 0);
  const own = objectIn(blocks[at] as CodeBlock);
  const last = blocks.findLastIndex((block, i) => (end < 0 || i < end) && objectIn(block) === own);
  return own.startsWith('undefined') ? at : last;
}
