/** How a lab reads each code block of a page. The page's script and `kube-orrery check --labs` both ask here. */
import { quoted } from '../model/text/shell-word.ts';
import { type Command, commandsIn, isSurelyCommand, POWERSHELL } from './commands.ts';
import { fileReadingOf, isContrasted, isScript, PLAIN, SHELLS } from './file-blocks.ts';
import { installs, usesClusterOrDocker } from './purposes.ts';
import { isShownAs, programLines } from './shell-text.ts';

export const BLOCK_KINDS = ['commands', 'output', 'manifest', 'file', 'script', 'excerpt'] as const;

export type BlockKind = (typeof BLOCK_KINDS)[number];

export interface CodeBlock {
  readonly text: string;
  /** In lower case, and empty if the page does not say. */
  readonly language: string;
  readonly title?: string;
  /** The paragraph before it, or what stands before inline code in its line. */
  readonly lead?: string;
  readonly isInline?: true;
  /** The author wants no buttons on it. */
  readonly isSkipped?: boolean;
  /** The author expects its commands to fail. */
  readonly mayFail?: boolean;
  /** What the settings say that it is, and under which path it is saved. */
  readonly as?: BlockKind;
  readonly file?: string;
}

/** Where the name of a block's file comes from. */
export type NameSource = 'settings' | 'title' | 'comment' | 'editor' | 'paragraph' | 'command';

export interface FileOffer {
  readonly is: 'file';
  readonly text: string;
  /** The path that the page gives it. */
  readonly name?: string;
  readonly namedBy?: NameSource;
  /** How it can be used at once: the command in front of its path, and a path for when it has no name. */
  readonly use?: { readonly how: 'apply' | 'run'; readonly command: string; readonly path: string };
  /** Saving is all that it asks for: a later command uses it by its name, or it is only a draft or an example. */
  readonly isUsedLater?: boolean;
  /** It is not applied unasked, although no command uses it. */
  readonly isExample?: true;
  /** The page first shows it below the command that uses it. */
  readonly isUsedBefore?: true;
  /** The page itself has made a file of this name, or the settings allow it to be replaced. */
  readonly mayReplace?: boolean;
}

/** Part of a file. Saved under the name of the whole file, it would destroy that. */
export interface ExcerptOffer {
  readonly is: 'excerpt';
  readonly text: string;
  /** The path of the file that it is from, if the page says. */
  readonly of?: string;
}

export interface LeftOut extends Command {
  readonly why: 'alternative' | 'example' | 'installation' | 'windows' | 'powershell' | 'settings';
}

export interface CommandsOffer {
  readonly is: 'commands';
  readonly commands: readonly Command[];
  readonly leftOut: readonly LeftOut[];
  /** The page shows an error in their output, or the author expects one. */
  readonly mayFail: boolean;
}

export type Offer =
  | CommandsOffer
  | { readonly is: 'installation'; readonly leftOut?: readonly LeftOut[] }
  | FileOffer
  | ExcerptOffer;

/** A block without a button is what a command prints, or skipped by the author, or of no use to the lab. */
export type Reading = Offer | { readonly is: 'output' | 'skipped' | 'text'; readonly leftOut?: readonly LeftOut[] };

/** Whether a piece of inline code, which stands on a line of its own, is a whole command for the cluster or for Docker. */
export const isInlineCommand = (code: string): boolean =>
  /^(\$ )?((kubectl|helm|kind|minikube|docker) [a-z-]+ \S|docker (ps|images)$)/.test(code);

/** What a press of a button does, one after the other. It is stored while it waits. */
export type Step = Command | Writing | Arrival;

export interface Writing {
  readonly path: string;
  readonly text: string;
  /** The reader has changed this very file, so no copy of its old text is kept. */
  readonly isEdit?: true;
  /** Whether it replaces a file that has another text. Without it, the reader is asked. */
  readonly mayReplace?: boolean;
}

/** Changes to the folder with the files of a page. That is looked for only now, because the set-up may unpack it. */
export interface Arrival extends Command {
  readonly beside: string;
}

/** A line of output with which a command fails. */
export const ERROR_LINE =
  /^\s*(error\b|Error( from server|:)|The \w+ .*is invalid|curl: \(\d|wget: |command terminated with|\S.*: (Permission denied|Read-only file|No such file|(command )?not found$)|.*server can't find|no$)/m;

/** A paragraph that announces output. */
const SHOWS_OUTPUT =
  /\b(outputs?|results?|responses?|returns|prints|(should|will|'ll) (now )?(see|get)|Ausgabe|salida)\b[^.]*\.?\s*$/i;

/** The words before inline code that offer it as another way. */
const OTHER_WAY = /(\b((can|could|may) also|alternative(ly)?|instead|equivalent)\b|(^\W*|[.,] )or\b)[^.\n]*$/i;

export const isOffer = (reading: Reading): reading is Offer => !/^(output|skipped|text)$/.test(reading.is);

/** For a lab without settings. `offersOn` in block-rules.ts applies those. */
export const offersFor = (blocks: readonly CodeBlock[]): (Offer | undefined)[] =>
  readingsOf(blocks).map((reading) => (isOffer(reading) ? reading : undefined));

export function readingsOf(blocks: readonly CodeBlock[]): Reading[] {
  const commands: Command[][] = [];
  for (const block of blocks) commands.push(commandsOfBlock(block, commands));
  const readings: Reading[] = [];
  for (const [at, block] of blocks.entries()) {
    const own = commands[at] ?? [];
    const sample = commands[at + 1]?.length === 0 ? blocks[at + 1]?.text : '';
    const followsCommands = (commands[at - 1] ?? []).length > 0;
    const isAnnounced = followsCommands && SHOWS_OUTPUT.test(block.lead ?? '');
    const showsError = ERROR_LINE.test(`${block.text}\n${sample}`);
    if (block.isSkipped) readings.push({ is: 'skipped' });
    else if (own.length > 0) readings.push(readingOfCommands(block, own, showsError, isContrasted(blocks, at)));
    else if (block.as === 'output') readings.push({ is: 'output' });
    else {
      const file = fileReadingOf({ blocks, commands, readings, at }, isAnnounced);
      readings.push(file ?? { is: followsCommands ? 'output' : 'text' });
    }
  }
  return readings;
}

function commandsOfBlock(block: CodeBlock, earlier: readonly Command[][]): Command[] {
  const before = earlier.at(-1) ?? [];
  const { text, language, lead = '', as, file } = block;
  if (as === 'commands') return commandsIn(text, true, true);
  const isShell = SHELLS.test(language);
  if (as !== undefined || file !== undefined || isScript(text) || !(isShell || PLAIN.test(language))) return [];
  const found = commandsIn(text, isShell, false, earlier.flat());
  // A page may show the same commands again, this time with their output. If it repeats only some that look at
  // something, it may be looking a second time.
  const isRepetition =
    found.every((shown) => before.some((one) => isShownAs(one.text, shown.text))) &&
    (found.length === before.length || found.some((one) => !/\b(get|describe|logs|exec|curl) /.test(one.text)));
  const isLonger = text.trim().split('\n').length > found.flatMap((one) => one.text.split('\n')).length;
  if (isRepetition && isLonger && (SHOWS_OUTPUT.test(lead) || /example|^\s*$/i.test(lead)) && !/again/.test(lead))
    return [];
  // Pages often mark output as shell too. Its lines are then neither well-known commands nor behind a prompt.
  const lines = text.split('\n');
  const isDoubtful = found.every(
    (one) => !isSurelyCommand(one.text) && one.text.startsWith(lines[one.line]?.trim() ?? ''),
  );
  const first = found[0]?.text ?? '';
  const isLikeCommand = / -\w|[$|]|^\.?\//.test(first) || (/^\S+ \S+( +#.*)?$/.test(first) && !isLonger);
  const followsClosely = lead.trim() === '' || (isLonger && !/^\s*#|\n\n/m.test(text.trim()));
  const isVariable = /^\w+=/.test(first);
  const mayBeOutput = isVariable
    ? /\b(print)?env\b/.test(before.at(-1)?.text ?? '')
    : SHOWS_OUTPUT.test(lead) || (followsClosely && !isLikeCommand);
  return isDoubtful && mayBeOutput && before.length > 0 ? [] : found;
}

function readingOfCommands(
  { as, mayFail, isInline, lead = '' }: CodeBlock,
  all: readonly Command[],
  showsError: boolean,
  isContrast: boolean,
): Reading {
  const isInstalling = all.some(({ text, isInside }) => !isInside && installs(text));
  const variables = all.flatMap(({ text }) => /^(\$\w+) +=/.exec(text)?.[1] ?? []);
  const isPowerShell = (line: string): boolean =>
    POWERSHELL.test(line) || /^(\. )?\S+\.ps1\b/.test(line) || variables.some((name) => line.includes(name));
  const whyLeftOut = ({ text, isAlternative, isExample }: Command): LeftOut['why'] | undefined => {
    if (as === 'commands') return undefined;
    if (isContrast || isExample) return 'example';
    // A block that installs tools has further commands around that, such as `chmod`, which make no sense alone.
    if (isInstalling && (installs(text) || !usesClusterOrDocker(text))) return 'installation';
    if (programLines(text).some(isPowerShell)) return 'powershell';
    if (/\b[A-Z]:\\/.test(text)) return 'windows';
    return isAlternative || (isInline && OTHER_WAY.test(lead)) ? 'alternative' : undefined;
  };
  const commands = all.filter((command) => whyLeftOut(command) === undefined);
  const leftOut = all.flatMap((command) => {
    const why = whyLeftOut(command);
    return why === undefined ? [] : { ...command, why };
  });
  if (commands.length === 0) return { is: isInstalling ? 'installation' : 'text', leftOut };
  return { is: 'commands', commands, leftOut, mayFail: mayFail === true || showsError };
}

/** In quotes if it needs them. A tilde at its beginning still means the home directory. */
export const pathWord = (path: string): string => (path.startsWith('~/') ? `~/${quoted(path.slice(2))}` : quoted(path));

/** Saves the file under its name. */
export const stepsToSave = ({ name, text, mayReplace }: FileOffer): Writing[] =>
  name === undefined ? [] : [{ path: name, text, mayReplace }];

/** Saves the file, and applies or runs it. */
export function stepsToUse({ text, name, use, mayReplace }: FileOffer): Step[] {
  if (use === undefined) return [];
  const path = name ?? use.path;
  return [
    { path, text, mayReplace },
    { text: `${use.command} ${pathWord(path)}`, line: 0 },
  ];
}
