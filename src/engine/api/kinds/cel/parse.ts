import { type ASTNode, Environment } from '@marcbachmann/cel-js';

export type { ASTNode };

export interface Parsed {
  readonly root: ASTNode;
  /** Whether an item of a list, or the key of a map's entry, is marked with `?`. */
  isOptional(entry: ASTNode): boolean;
  /** An initializer such as `Object.spec{replicas: 1}` is parsed as a map. This gives its type and its fields' names. */
  initializerOf(map: ASTNode): Initializer | undefined;
}

export interface Initializer {
  readonly type: string;
  readonly fields: string[];
}

const STRING =
  /(?:\b[rR][bB]?|\b[bB][rR])(?:'''[\s\S]*?'''|"""[\s\S]*?"""|'[^']*'|"[^"]*")|('''|"""|['"])(?:\\[\s\S]|[\s\S])*?\1|\/\/.*/g;
/** A bracket after a value opens an index. */
const OPTIONAL_MARK = /(?<=(?:[{,]|(?:^|[^\w)\]}\s]|\bin)\s*\[)\s*)\?/g;
const TRAILING_COMMA = /,(?=\s*[\]}])/g;
/** A name that a brace or a colon follows, or a bracket. */
const INITIALIZER_TOKEN = /\b(?!in\b)([a-z_][\w.]*)\s*\{|\b(?<=[{,][\s?]*)([a-z_]\w*)(?=\s*:)|[()[\]{}]/gi;

let parser: Environment | undefined;

/**
 * The library's parser knows neither optional entries nor trailing commas, so blanks take their places. Throws the
 * library's error for what is no expression.
 */
export function parseCel(expression: string): Parsed {
  const code = expression.replace(STRING, (text) => (text.startsWith('//') ? ' ' : '0').repeat(text.length));
  const placesOf = (pattern: RegExp): number[] => [...code.matchAll(pattern)].map(({ index }) => index);
  const marks = placesOf(OPTIONAL_MARK);
  const characters = expression.split('');
  for (const at of [...marks, ...placesOf(TRAILING_COMMA)]) characters[at] = ' ';
  const initializers = hideInitializers(code, characters);
  parser ??= new Environment({ unlistedVariablesAreDyn: true, enableOptionalTypes: true });
  return {
    root: parser.parse(characters.join('')).ast,
    isOptional: ({ start }) => marks.some((at) => at < start && /^[\s(]*$/.test(code.slice(at + 1, start))),
    initializerOf: ({ start }) => initializers.get(start),
  };
}

/** Turns the initializers in `characters` into maps of the same length, and returns them by the place of their brace. */
function hideInitializers(code: string, characters: string[]): Map<number, Initializer> {
  const found = new Map<number, Initializer>();
  const open: (Initializer | undefined)[] = [];
  for (const { 0: token, 1: type, 2: field, index } of code.matchAll(INITIALIZER_TOKEN)) {
    const innermost = open.at(-1);
    if (type) {
      const initializer: Initializer = { type, fields: [] };
      found.set(index + token.length - 1, initializer);
      open.push(initializer);
      characters.fill(' ', index, index + type.length);
    } else if (field && innermost) {
      innermost.fields.push(field);
      // The library refuses reserved words such as `namespace`.
      characters.fill('_', index, index + field.length);
    } else if ('([{'.includes(token)) open.push(undefined);
    else if (!field) open.pop();
  }
  return found;
}

/** The expressions directly inside one. */
export function partsOf({ op, args }: ASTNode): ASTNode[] {
  return op === 'value' ? [] : ([args].flat(3).filter((part) => typeof part === 'object') as ASTNode[]);
}

export interface Call {
  /** With its namespace, as in `sets.contains`. */
  readonly name: string;
  readonly receiver?: ASTNode;
  readonly args: readonly ASTNode[];
}

const NAMESPACED = /^(?:(?:cel|format|jsonpatch|lists|optional|sets|strings)\.\w+|ip\.isCanonical)$/;

/** `isVariable` says whether a name is taken, so that it is no namespace. */
export function callOf(node: ASTNode, isVariable: (name: string) => boolean): Call | undefined {
  if (node.op === 'call') return { name: node.args[0], args: node.args[1] };
  if (node.op !== 'rcall') return undefined;
  const [name, receiver, args] = node.args;
  const isNamespace = receiver.op === 'id' && !isVariable(receiver.args) && NAMESPACED.test(`${receiver.args}.${name}`);
  return isNamespace ? { name: `${receiver.args}.${name}`, args } : { name, receiver, args };
}

/** A call that binds variables, such as `list.all(item, …)` or `map.all(key, value, …)`. */
export interface Macro {
  readonly name: string;
  readonly over: ASTNode;
  readonly variables: readonly string[];
  readonly filter?: ASTNode;
  readonly body: ASTNode;
}

/** How many variables each has, by the number of its arguments. */
const VARIABLES: Readonly<Record<string, Readonly<Record<number, number>>>> = {
  all: { 2: 1, 3: 2 },
  exists: { 2: 1, 3: 2 },
  exists_one: { 2: 1, 3: 2 },
  existsOne: { 2: 1, 3: 2 },
  filter: { 2: 1 },
  map: { 2: 1, 3: 1 },
  optMap: { 2: 1 },
  optFlatMap: { 2: 1 },
  sortBy: { 2: 1 },
  transformList: { 3: 2, 4: 2 },
  transformMap: { 3: 2, 4: 2 },
  transformMapEntry: { 3: 2, 4: 2 },
};

export function macroOf({ name, receiver, args }: Call): Macro | undefined {
  const count = Object.hasOwn(VARIABLES, name) ? VARIABLES[name]?.[args.length] : undefined;
  const variables = args.slice(0, count ?? 0).flatMap(({ op, args: id }) => (op === 'id' ? id : []));
  if (receiver === undefined || variables.length !== count) return undefined;
  const filter = args.length - count === 2 ? args[count] : undefined;
  return {
    name: name.replace('existsOne', 'exists_one'),
    over: receiver,
    variables,
    filter,
    body: args.at(-1) as ASTNode,
  };
}
