import { type ASTNode, type Call, callOf, type Macro, macroOf, type Parsed } from './parse.ts';

/**
 * Writes an expression with nothing but what the library can evaluate. Kubernetes' other macros become loops over
 * pairs. `ownName` gives the name under which a function or an operator of ours is registered.
 */
export function rewrite(
  { root, isOptional, initializerOf }: Parsed,
  ownName: (name: string) => string | undefined,
): string {
  function write(node: ASTNode, bound: readonly string[]): string {
    const inner = (part: ASTNode): string => write(part, bound);
    switch (node.op) {
      case 'value':
        return source(node);
      case 'id':
        return node.args;
      case '.':
        if (/^google\.protobuf\.\w+$/.test(source(node))) return source(node);
        return `${ownName('.')}(${inner(node.args[0])}, '${node.args[1]}')`;
      case '.?':
        return `${ownName('[?]')}(${inner(node.args[0])}, '${node.args[1]}')`;
      case 'list': {
        const items = node.args.map((item) => (isOptional(item) ? inner(item) : `optional.of(${inner(item)})`));
        return `optional_unwrap([${items.map((item) => `dyn(${item})`).join(', ')}])`;
      }
      case 'map': {
        const initializer = initializerOf(node);
        const entries = node.args.map(([key, value], index) => {
          const name = initializer ? `'${initializer.fields[index]}'` : inner(key);
          return `pair(${name}, ${isOptional(key) ? '' : 'optional.of'}(${inner(value)}))`;
        });
        const map = `mapOf([${entries.join(', ')}])`;
        return initializer ? `initialized('${initializer.type}', ${map})` : map;
      }
      case '?:':
        return `(${inner(node.args[0])} ? dyn(${inner(node.args[1])}) : dyn(${inner(node.args[2])}))`;
      case '!_':
      case '-_':
        return `(${node.op.charAt(0)}${inner(node.args)})`;
      case 'call':
      case 'rcall':
        return writeCall(callOf(node, (name) => bound.includes(name)) as Call, bound);
      default: {
        const [left, right] = node.args.map(inner);
        const own = ownName(node.op);
        return own ? `${own}(${left}, ${right})` : `(${left} ${node.op} ${right})`;
      }
    }
  }

  function writeCall(call: Call, bound: readonly string[]): string {
    const { name, receiver, args } = call;
    const [first, second, third] = args;
    const macro = macroOf(call);
    if (macro) return writeMacro(macro, bound);
    if (name === 'has' && first?.op === '.')
      return `${ownName('[?]')}(${write(first.args[0], bound)}, '${first.args[1]}').hasValue()`;
    if (name === 'cel.bind' && first?.op === 'id' && second && third)
      return `cel.bind(${first.args}, ${write(second, bound)}, ${write(third, [...bound, first.args])})`;
    const given = args.map((arg) => write(arg, bound)).join(', ');
    return `${receiver ? `(${write(receiver, bound)}).` : ''}${ownName(name) ?? name}(${given})`;
  }

  function writeMacro({ name, over, variables, filter, body }: Macro, outer: readonly string[]): string {
    const [one, other] = variables;
    const bound = [...outer, ...variables];
    const subject = write(over, outer);
    const result = write(body, bound);
    if (name.startsWith('opt')) {
      const mapped = name === 'optMap' ? `optional.of(${result})` : result;
      return `cel.bind(${one}, ${subject}, ${one}.hasValue() ? dyn(cel.bind(${one}, ${one}.value(), ${mapped})) : dyn(${one}))`;
    }
    // The pair has the name of the second variable until that is bound.
    const bind = (text: string): string =>
      other ? `cel.bind(${one}, ${other}[0], cel.bind(${other}, ${other}[1], ${text}))` : text;
    const loop = (how: string, text: string): string =>
      `${other ? 'pairsOf' : 'itemsOf'}(${subject}).${how}(${other ?? one}, ${filter ? `${bind(write(filter, bound))}, ` : ''}${bind(text)})`;
    if (name === 'sortBy') return `sortedByKey(${loop('map', `pair(${result}, ${one})`)})`;
    if (name === 'transformMap') return `mapOf(${loop('map', `pair(${one}, optional.of(${result}))`)})`;
    if (name === 'transformMapEntry') return `merged(${loop('map', result)})`;
    return loop(name === 'transformList' ? 'map' : name, result);
  }

  return write(root, []);
}

const source = ({ input, start, end }: ASTNode): string => input.slice(start, end);
