import { goRegex, PatternError } from '../../regex/go.ts';
import { type ASTNode, parseCel, partsOf } from './cel.ts';
import { type CelType, DYN, typeText } from './cel-types.ts';

type Variables = ReadonlyMap<string, CelType>;

/**
 * The type of an expression's result, or why it does not compile. What the check is not sure about counts as `dyn`, so it
 * refuses less than a real server, never more. Source: github.com/google/cel-go/checker
 */
export function compileCel(expression: string, variables: Variables): { type: CelType } | { issues: string } {
  let root: ASTNode;
  try {
    root = parseCel(expression).ast;
  } catch (error) {
    const { code = '', summary, range } = error as { code?: string; summary?: string; range?: { start: number } };
    if (!SYNTAX_ERROR.test(code) || NOT_PARSED_HERE.test(expression)) return { type: DYN };
    return { issues: issueText(expression, range?.start ?? expression.length, `Syntax error: ${summary}`) };
  }
  const checker = new Checker(expression);
  const type = checker.typeOf(root, variables);
  const issues = checker.issues.sort(([a], [b]) => a - b).map(([at, text]) => issueText(expression, at, text));
  return issues.length > 0 ? { issues: issues.join('\n') } : { type };
}

const SYNTAX_ERROR = /^(unexpected_|expected_|unterminated_|newline_in_string|invalid_escape)/;
/** CEL that the parser does not know: optional entries, quoted field names, trailing commas, numbers such as `.5`. */
const NOT_PARSED_HERE = /[[{,]\s*\?|`|,\s*[\]}]|(^|[\s(])\.\w|\b(rb|br)['"]/i;

function issueText(expression: string, at: number, message: string): string {
  const before = expression.slice(0, at).split('\n');
  const column = before.at(-1)?.length ?? 0;
  const line = expression.split('\n')[before.length - 1]?.replaceAll('\t', ' ');
  return `ERROR: <input>:${before.length}:${column + 1}: ${message}\n | ${line}\n | ${'.'.repeat(column)}^`;
}

const words = (text: string): ReadonlySet<string> => new Set(text.split(' '));
/** Types, and the prefixes of functions such as `sets.contains`. */
const GLOBALS = words(
  'bool bytes double dyn int list map null_type optional_type string type uint cel format google ip jsonpatch kubernetes lists net optional sets strings',
);
const PREDICATES = words('all contains endsWith exists existsOne exists_one has matches startsWith');
const LOOPS = words(
  'all exists existsOne exists_one filter map optFlatMap optMap sortBy transformList transformMap transformMapEntry',
);
const CONVERSIONS = words('bool bytes double duration int string timestamp uint');
/** The other functions of CEL and of Kubernetes' libraries. Source: staging/src/k8s.io/apiserver/pkg/cel/environment/base.go */
const FUNCTIONS = words(
  'add allowed asApproximateFloat asInteger byte charAt check cidr compareTo containsCIDR containsIP date datetime distinct dns1035Label dns1035LabelPrefix dns1123Label dns1123LabelPrefix dns1123Subdomain dns1123SubdomainPrefix dyn equivalent error errored escapeKey family fieldSelector find findAll first flatten format getDate getDayOfMonth getDayOfWeek getDayOfYear getEscapedPath getFullYear getHost getHostname getHours getMilliseconds getMinutes getMonth getPort getQuery getScheme getSeconds group hasValue indexOf intersects ip isCIDR isCanonical isGlobalUnicast isGreaterThan isIP isInteger isLessThan isLinkLocalMulticast isLinkLocalUnicast isLoopback isQuantity isSemver isSorted isURL isUnspecified join labelSelector labelValue last lastIndexOf lowerAscii major masked max min minor name named namespace none of ofNonZeroValue or orValue patch path prefixLength qualifiedName quantity quote range reason replace resource reverse semver serviceAccount sign size slice sort split sub subresource substring sum trim type unwrap unwrapOpt upperAscii uri url uuid validate value',
);
const NUMBERS = words('double int uint');
const SCALARS = words('bool bytes double int string uint');
const BOOL: CelType = { name: 'bool' };
const LITERALS: Readonly<Record<string, string>> = {
  bigint: 'int',
  boolean: 'bool',
  number: 'double',
  string: 'string',
};

class Checker {
  readonly issues: [at: number, message: string][] = [];

  constructor(private readonly expression: string) {}

  typeOf(node: ASTNode, variables: Variables): CelType {
    if (node.op === 'value') return { name: LITERALS[typeof node.args] ?? 'dyn' };
    if (node.op === 'id')
      return variables.get(node.args) ?? (GLOBALS.has(node.args) ? DYN : this.undeclared(node.start, node.args));
    if (node.op === 'call') return this.call(node, node.args[0], undefined, node.args[1], variables);
    if (node.op === 'rcall') return this.call(node, node.args[0], node.args[1], node.args[2], variables);
    const parts = partsOf(node);
    const [left = DYN, right = DYN] = parts.map((part) => this.typeOf(part, variables));
    const at = this.expression.indexOf(node.op.charAt(0), parts[0]?.end);
    if (node.op === '.') return this.field(left, node.args[1], at);
    if (node.op === '[]') return left.inner ?? DYN;
    if (/^([=!<>]=|[<>+*/%-])$/.test(node.op)) return this.operator(node.op, left, right, at);
    return /^(in|&&|\|\||!_)$/.test(node.op) ? BOOL : DYN;
  }

  private field(owner: CelType, name: string, at: number): CelType {
    if (owner.fields) return owner.fields.get(name) ?? this.report(at, `undefined field '${name}'`);
    if (owner.name === 'map' || owner.name === 'dyn') return owner.inner ?? DYN;
    return this.report(at, `type '${typeText(owner)}' does not support field selection`);
  }

  /** Numbers of different types can be ordered, but neither added nor compared for equality. */
  private operator(sign: string, left: CelType, right: CelType, at: number): CelType {
    const isComparison = /[=<>]/.test(sign);
    if (!SCALARS.has(left.name) || !SCALARS.has(right.name)) return isComparison ? BOOL : DYN;
    const ordersNumbers = /[<>]/.test(sign) && NUMBERS.has(left.name) && NUMBERS.has(right.name);
    if (left.name === right.name || ordersNumbers) return isComparison ? BOOL : left;
    return this.report(at, `found no matching overload for '_${sign}_' applied to '(${left.name}, ${right.name})'`);
  }

  private call(
    node: ASTNode,
    name: string,
    receiver: ASTNode | undefined,
    args: ASTNode[],
    variables: Variables,
  ): CelType {
    const at = this.expression.indexOf('(', receiver ? this.expression.indexOf(name, receiver.end) : node.start);
    const target = receiver ? this.typeOf(receiver, variables) : DYN;
    const [first] = args;
    if (name === 'has' && first?.op === '.') this.field(this.typeOf(first.args[0], variables), first.args[1], at);
    else if (receiver && LOOPS.has(name)) this.loop(name, target, args, variables);
    else for (const arg of args) this.typeOf(arg, variables);
    const pattern = args.at(-1);
    if (name === 'matches' && pattern?.op === 'value' && goRegex(String(pattern.args)) instanceof PatternError)
      this.report(pattern.start, 'invalid matches argument');
    if (PREDICATES.has(name)) return BOOL;
    if (name === 'size') return { name: 'int' };
    if (CONVERSIONS.has(name)) return { name };
    return FUNCTIONS.has(name) || LOOPS.has(name) ? DYN : this.undeclared(at, name);
  }

  /** `list.all(item, …)`, or with two variables `map.all(key, value, …)`. */
  private loop(name: string, { name: over, inner = DYN }: CelType, args: ASTNode[], outer: Variables): void {
    const count = args.length > 2 && name !== 'map' ? 2 : 1;
    const key = { name: over === 'map' ? 'string' : over === 'list' ? 'int' : 'dyn' };
    const types = count === 2 || over === 'map' ? [key, inner] : [inner];
    const variables = new Map(outer);
    for (const [i, arg] of args.slice(0, count).entries())
      if (arg.op === 'id') variables.set(arg.args, types[i] ?? DYN);
    for (const arg of args.slice(count)) this.typeOf(arg, variables);
  }

  private undeclared(at: number, name: string): CelType {
    return this.report(at, `undeclared reference to '${name}' (in container '')`);
  }

  private report(at: number, message: string): CelType {
    this.issues.push([at, message]);
    return DYN;
  }
}
