/** Reads one rule of iptables. The errors and the printed form are those of iptables v1.8.9. */
import { addressBits } from '../../../model/api/cidr.ts';
import { probabilityText } from '../../components/kube-proxy/iptables-save.ts';
import type { Bit, Match, Rule } from '../../components/kube-proxy/rules.ts';
import { isIPv4 } from '../../components/kube-proxy/startup/validation.ts';
import { NotModelled } from '../../os/shell/assumptions.ts';
import { checkDevice, hasState, isInRange, isOverDevice, portOf, RuleError, test } from './conditions.ts';

export interface ParsedRule {
  /** As `iptables-save` prints it, after the name of the chain. */
  readonly text: string;
  readonly rule: Rule;
}

interface Given {
  readonly value: string;
  readonly isNegated: boolean;
}

/** The options of the rule itself, of one match or of the target. */
interface Module {
  readonly name: string;
  readonly options: Map<string, Given>;
}

/** The options of each match and target, in the order in which they are printed. */
const OPTIONS: Readonly<Record<string, readonly string[]>> = {
  '': ['s', 'd', 'i', 'o', 'p', 'j', 'g'],
  addrtype: ['src-type', 'dst-type'],
  comment: ['comment'],
  conntrack: ['ctstate'],
  icmp: ['icmp-type'],
  mark: ['mark'],
  multiport: ['sports', 'dports'],
  recent: ['set', 'rcheck', 'seconds', 'reap', 'name', 'mask', 'rsource'],
  sctp: ['sport', 'dport'],
  state: ['state'],
  statistic: ['mode', 'probability'],
  tcp: ['sport', 'dport', 'syn', 'tcp-flags'],
  udp: ['sport', 'dport'],
  DNAT: ['to-destination'],
  MARK: ['set-xmark', 'or-mark', 'xor-mark'],
  MASQUERADE: ['random-fully'],
  REJECT: ['reject-with'],
};
const SWITCHES = new Set(['set', 'rcheck', 'reap', 'rsource', 'syn', 'random-fully']);
const LONG_NAMES = new Map(
  Object.entries({
    source: 's',
    src: 's',
    destination: 'd',
    dst: 'd',
    'in-interface': 'i',
    'out-interface': 'o',
    protocol: 'p',
    jump: 'j',
    goto: 'g',
    match: 'm',
    'source-port': 'sport',
    'destination-port': 'dport',
    'source-ports': 'sports',
    'destination-ports': 'dports',
    to: 'to-destination',
  }),
);
const OTHER_TARGETS =
  /^(LOG|NFLOG|SNAT|REDIRECT|NETMAP|NOTRACK|CT|TRACE|TPROXY|TCPMSS|CONNMARK|N?F?QUEUE|TEE|TOS|TTL)$/;
export const PROTOCOL_NUMBERS: Readonly<Record<string, string>> = {
  all: '0',
  icmp: '1',
  tcp: '6',
  udp: '17',
  sctp: '132',
};
const STATES = ['INVALID', 'NEW', 'RELATED', 'ESTABLISHED', 'UNTRACKED', 'DNAT'];
const SYN = 'FIN,SYN,RST,ACK SYN';

export const usageError = (message: string): RuleError => new RuleError(message, 2);

/** The words of a line of `iptables-save`. */
export const wordsOfRule = (line: string): string[] =>
  (line.match(/"(?:\\.|[^"\\])*"|\S+/g) ?? []).map((word) =>
    word.startsWith('"') ? word.slice(1, -1).replace(/\\(.)/g, '$1') : word,
  );

/** Throws a `RuleError` or `NotModelled`. */
export function parseRule(words: readonly string[]): ParsedRule {
  const [own, ...modules] = modulesOf(words) as [Module, ...Module[]];
  const parts = [ownPart(own), ...modules.filter(({ name }) => !isTarget(name)).map((one) => matchPart(one, own))];
  const target = targetPart(own, modules);
  const rule = Object.assign({}, ...[...parts, target].map((one) => one.rule));
  return {
    text: [...parts, target].flatMap(({ text }) => text || []).join(' '),
    rule: { ...rule, matches: parts.flatMap((one) => one.rule.matches ?? []) },
  };
}

const isTarget = (name: string): boolean => /^[A-Z]/.test(name);

function modulesOf(words: readonly string[]): Module[] {
  const modules: Module[] = [{ name: '', options: new Map() }];
  const load = (name: string): Module => modules[modules.push({ name, options: new Map() }) - 1] as Module;
  const rest = [...words];
  while (rest.length > 0) {
    const isNegated = rest[0] === '!' && rest.shift() !== undefined;
    const word = rest.shift() ?? '';
    const [, written, attached] = /^--([^=]+)(?:=(.*))?$/s.exec(word) ?? /^-(\w)(.+)?$/.exec(word) ?? [];
    if (written === undefined) throw usageError(`Bad argument \`${word}'`);
    const name = LONG_NAMES.get(written) ?? written;
    const protocol = protocolOf(modules[0] as Module);
    const has = (module: string): boolean => OPTIONS[module]?.includes(name) === true;
    const owner = modules.findLast((module) => has(module.name)) ?? (protocol && has(protocol) && load(protocol));
    if (!owner && name !== 'm') {
      const isMisplaced = Object.keys(OPTIONS).some(has);
      throw isMisplaced ? usageError(`unknown option "${word}"`) : new NotModelled(`the option ${word} of iptables`);
    }
    let value = SWITCHES.has(name) ? '' : (attached ?? rest.shift());
    if (value === undefined) throw usageError(`option "${word}" requires an argument`);
    if (name === 'tcp-flags') value += ` ${rest.shift()}`;
    if (!owner) {
      if (!/^[a-z]/.test(value) || !Object.hasOwn(OPTIONS, value)) throw new NotModelled(`the match ${value}`);
      load(value);
      continue;
    }
    if (owner.options.has(name)) throw usageError(`multiple ${word} flags not allowed`);
    owner.options.set(name, { value, isNegated });
    if (name === 'j' && isTarget(value) && Object.hasOwn(OPTIONS, value)) load(value);
  }
  return modules;
}

function protocolOf({ options }: Module): string | undefined {
  const given = options.get('p')?.value.toLowerCase();
  if (given === undefined) return undefined;
  const found = Object.entries(PROTOCOL_NUMBERS).find((entry) => entry.includes(given));
  if (found === undefined) throw new NotModelled(`the protocol ${given}`);
  return found[0] === 'all' ? undefined : found[0];
}

const printed = (option: string, { value, isNegated }: Given): string =>
  `${isNegated ? '! ' : ''}${option}${value && ` ${value}`}`;

function ownPart(own: Module): ParsedRule {
  const texts: string[] = [];
  const matches: Match[] = [];
  const fields: Record<string, string> = {};
  for (const [option, field, negated] of [
    ['s', 'source', 'notSource'],
    ['d', 'destination', 'notDestination'],
  ] as const) {
    const given = own.options.get(option);
    const value = given && networkOf(given.value);
    if (!given || !value || (value === '0.0.0.0/0' && !given.isNegated)) continue;
    texts.push(printed(`-${option}`, { ...given, value }));
    fields[given.isNegated ? negated : field] = value.replace('/32', '');
  }
  for (const option of ['i', 'o']) {
    const given = own.options.get(option);
    if (!given) continue;
    checkDevice(given.value);
    texts.push(printed(`-${option}`, given));
    const side = option === 'i' ? 'source' : 'destination';
    matches.push(test((seen) => isOverDevice(seen, seen.packet[side], given.value), given.isNegated));
  }
  const protocol = protocolOf(own);
  const isNegated = own.options.get('p')?.isNegated === true;
  if (protocol) texts.push(printed('-p', { value: protocol, isNegated }));
  if (protocol && isNegated) matches.push(test(({ packet }) => packet.protocol !== protocol));
  else if (protocol) fields.protocol = protocol;
  return { text: texts.join(' '), rule: { ...fields, matches } };
}

/** `10.1.2.3/8` becomes `10.0.0.0/8`. */
function networkOf(text: string): string {
  const [address = '', length = '32'] = text.replace('localhost', '127.0.0.1').split('/');
  if (/[a-z,]/i.test(address) || length.includes('.')) throw new NotModelled(`the address ${text} in a rule`);
  if (!/^\d+$/.test(length) || Number(length) > 32) throw usageError(`invalid mask \`${length}' specified`);
  if (length === '0') return '0.0.0.0/0';
  if (!isIPv4(address)) throw usageError(`host/network \`${address}' not found`);
  const bits = addressBits(address) & -(2 ** (32 - Number(length)));
  return `${[24, 16, 8, 0].map((shift) => (bits >>> shift) & 255).join('.')}/${length}`;
}

function matchPart(module: Module, own: Module): ParsedRule {
  const { name, options } = module;
  const needsProtocol = Object.hasOwn(PROTOCOL_NUMBERS, name);
  if (needsProtocol && protocolOf(own) !== name) throw new RuleError('Invalid argument', 4);
  if (name === 'multiport' && !/tcp|udp|sctp/.test(protocolOf(own) ?? ''))
    throw usageError("multiport needs `-p tcp', `-p udp', `-p udplite', `-p sctp' or `-p dccp'");
  if (options.size === 0 && !needsProtocol) throw usageError(`${name}: At least one option is required`);
  if (name === 'statistic') return statisticPart(module);
  if (name === 'recent') return recentPart(module);
  const texts = [`-m ${name}`];
  const matches = (OPTIONS[name] ?? []).flatMap((option) => {
    const given = options.get(option);
    if (given === undefined) return [];
    const [value, match] = conditionOf(name, option, given);
    texts.push(printed(option === 'syn' ? '--tcp-flags' : `--${option}`, { ...given, value }));
    return match;
  });
  return { text: texts.join(' '), rule: { matches } };
}

/** The value as it is printed, and what it asks. */
function conditionOf(module: string, option: string, { value, isNegated }: Given): [string, Match] {
  switch (option) {
    case 'comment':
      return [
        /^[\w-]+$/.test(value) ? value : `"${value.replace(/["\\']/g, '\\$&')}"`,
        { match: 'comment', text: value },
      ];
    case 'src-type':
    case 'dst-type':
      if (value.toUpperCase() !== 'LOCAL') break;
      return ['LOCAL', { match: 'addrtype', side: option === 'src-type' ? 'src' : 'dst', not: isNegated }];
    case 'ctstate':
    case 'state': {
      const given = value.toUpperCase().split(',');
      if (!given.every((state) => STATES.includes(state))) break;
      const states = STATES.filter((state) => given.includes(state));
      return [states.join(), test((seen) => states.some((state) => hasState(seen, state)), isNegated)];
    }
    case 'mark': {
      const [mark = Number.NaN, mask = -1] = value.split('/').map(Number);
      if (!Number.isInteger(mark + mask)) break;
      const text = mask === -1 ? hex(mark) : `${hex(mark)}/${hex(mask)}`;
      return [text, test((seen) => (seen.mark & mask) === (mark | 0), isNegated)];
    }
    case 'icmp-type': {
      const type = value.replace(/echo-request|ping/, '8').replace(/echo-reply|pong/, '0');
      if (!/^(\d+|any)$/.test(type)) break;
      return [type, test(({ isReply }) => type === 'any' || type === (isReply ? '0' : '8'), isNegated)];
    }
    case 'syn':
    case 'tcp-flags':
      if (value !== '' && value !== SYN) break;
      return [SYN, test(({ isReply }) => !isReply, isNegated)];
    default:
      return portCondition(module, option, { value, isNegated });
  }
  throw new NotModelled(`--${option} ${value}`);
}

const hex = (number: number): Bit => `0x${number.toString(16)}`;

function portCondition(module: string, option: string, { value, isNegated }: Given): [string, Match] {
  const ranges = (module === 'multiport' ? value.split(',') : [value]).map((range) => {
    const ends = range.split(':').map((end, at) => (end === '' ? at * 65_535 : portOf(end)));
    if (ends.length > 2 || ends.includes(undefined)) throw usageError(`invalid port/service \`${range}' specified`);
    return ends.join(':');
  });
  const text = ranges.join();
  if (option.startsWith('d') && !isNegated && /^\d+$/.test(text)) {
    const dport = Number(text);
    return [text, module === 'multiport' ? { match: module, dport } : { match: 'port', protocol: module, dport }];
  }
  const side = option.startsWith('d') ? 'port' : 'sourcePort';
  return [text, test(({ packet }) => ranges.some((range) => isInRange(range, packet[side])), isNegated)];
}

function statisticPart({ options }: Module): ParsedRule {
  const chance = options.get('probability');
  if (options.get('mode')?.value !== 'random' || !chance || chance.isNegated)
    throw new NotModelled('the match statistic without --mode random --probability');
  const probability = Number(chance.value);
  if (!(probability >= 0 && probability <= 1)) throw usageError(`statistic: bad value for option "--probability"`);
  const exact = 1 / probability;
  const oneIn = Math.abs(exact - Math.round(exact)) < 0.001 ? Math.round(exact) : exact;
  const text = `-m statistic --mode random --probability ${probabilityText(oneIn)}`;
  return { text, rule: { matches: [{ match: 'statistic', oneIn }] } };
}

function recentPart({ options }: Module): ParsedRule {
  const list = options.get('name')?.value ?? 'DEFAULT';
  const seconds = Number(options.get('seconds')?.value);
  const isCheck = options.has('rcheck') && Number.isInteger(seconds);
  const isPlain = (options.get('mask')?.value ?? '255.255.255.255') === '255.255.255.255';
  if (isCheck === options.has('set') || !isPlain || [...options.values()].some(({ isNegated }) => isNegated))
    throw new NotModelled('this use of the match recent');
  const action = isCheck ? `--rcheck --seconds ${seconds}${options.has('reap') ? ' --reap' : ''}` : '--set';
  const text = `-m recent ${action} --name ${list} --mask 255.255.255.255 --rsource`;
  return { text, rule: { matches: [{ match: 'recent', list, ...(isCheck && { seconds }) }] } };
}

function targetPart(own: Module, modules: readonly Module[]): ParsedRule {
  const isGoto = own.options.has('g');
  const jump = own.options.get(isGoto ? 'g' : 'j')?.value;
  if (jump === undefined) return { text: '', rule: {} };
  if (OTHER_TARGETS.test(jump)) throw new NotModelled(`the target ${jump}`);
  const options = modules.find(({ name }) => name === jump)?.options;
  const given = (option: string): string | undefined => options?.get(option)?.value;
  const made = (more = '', rule: Rule = {}): ParsedRule => ({
    text: `${isGoto ? '-g' : '-j'} ${jump}${more && ` ${more}`}`,
    rule: { ...rule, jump, isGoto },
  });
  switch (jump) {
    case 'REJECT': {
      const answer = given('reject-with') ?? 'icmp-port-unreachable';
      if (!/^(icmp-port-unreachable|tcp-reset)$/.test(answer)) throw new NotModelled(`--reject-with ${answer}`);
      return made(`--reject-with ${answer}`);
    }
    case 'MASQUERADE':
      return options?.has('random-fully') ? made('--random-fully', { isFullyRandom: true }) : made();
    case 'DNAT': {
      const to = given('to-destination');
      if (to === undefined) throw usageError('DNAT: option "--to-destination" must be specified');
      if (!isIPv4(to.replace(/:\d+$/, ''))) throw new NotModelled(`--to-destination ${to}`);
      return made(`--to-destination ${to}`, { to });
    }
    case 'MARK': {
      const [value, mask] = (given('set-xmark') ?? given('or-mark') ?? given('xor-mark') ?? '').split('/').map(Number);
      const isSet = mask === value || options?.has('or-mark');
      if (!value || !(isSet || mask === 0 || options?.has('xor-mark'))) throw new NotModelled('this use of MARK');
      const bit = hex(value);
      return made(`--set-xmark ${bit}/${isSet ? bit : '0x0'}`, { mark: isSet ? 'set' : 'clear', bit });
    }
    default:
      return made();
  }
}
