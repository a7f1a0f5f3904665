/** The plugins that answer a query, in the order of plugin.cfg. Source: each plugin's folder in coredns/coredns. */
import { goRegex, PatternError } from '../../api/regex/go.ts';
import { hash32 } from '../../kernel/random.ts';
import type { DnsAnswer, DnsQuery } from '../../os/network/corefile.ts';
import { NODE_NAME_SERVER, outsideAddresses } from '../../os/network/outside-names.ts';
import { isAddress } from '../../os/shell/network.ts';
import { type Directive, type ServerBlock, zoneOf } from './corefile-syntax.ts';

/** Undefined: the next plugin is asked. */
type Plugin = (directive: Directive, query: DnsQuery, block: ServerBlock) => DnsAnswer | undefined;

const FAILED: DnsAnswer = { rcode: 'SERVFAIL', records: [], ttl: 0 };

export const isIn = (name: string, zone: string): boolean => zone === '' || `.${name}`.endsWith(`.${zone}`);

const optionOf = ({ options }: Directive, name: string): readonly string[] | undefined =>
  options.find((option) => option.name === name)?.args;

/** The zone of the plugin that a name is in. Without zones of its own, a plugin has its server's. */
const zoneFor = (name: string, zones: readonly string[], block: ServerBlock): string | undefined =>
  (zones.length > 0 ? zones.map(zoneOf) : [block.zone]).find((zone) => isIn(name, zone));

function fallsThrough(directive: Directive, name: string): boolean {
  const zones = optionOf(directive, 'fallthrough');
  return zones !== undefined && (zones.length === 0 || zones.some((zone) => isIn(name, zoneOf(zone))));
}

const found = (records: readonly string[] | undefined, ttl: number): DnsAnswer => ({
  rcode: records ? 'NOERROR' : 'NXDOMAIN',
  records: records ?? [],
  ttl,
});

export function answerWith(block: ServerBlock, query: DnsQuery): DnsAnswer {
  const named = (name: string): Directive[] => block.directives.filter((directive) => directive.name === name);
  const error = (line: string): void => {
    if (named('errors').length > 0) query.log(`[ERROR] plugin/errors: 2 ${query.name}. ${query.type}: ${line}`);
  };
  const asked = { ...query, name: rewritten(named('rewrite'), query.name), log: error };
  let answer: DnsAnswer | undefined;
  let last = 'errors';
  for (const [name, plugin] of Object.entries(PLUGINS))
    for (const directive of named(name)) {
      answer ??= plugin(directive, asked, block);
      last = name;
    }
  if (answer === undefined) error(`plugin/${last}: no next plugin found`);
  answer ??= FAILED;
  if (named('log').length > 0) query.log(queryLine(query, answer));
  const [cache] = named('cache');
  const ttl = Math.min(answer.ttl, Number(cache?.args[0]) || Infinity);
  return { ...answer, ttl, isShuffled: named('loadbalance').length > 0 };
}

function queryLine({ client, name, type }: DnsQuery, { rcode, records, isForwarded }: DnsAnswer): string {
  const size = name.length + 18;
  const flags = isForwarded ? 'qr,rd,ra' : 'qr,aa,rd';
  const answerSize = size + records.length * (name.length + 16);
  const took = isForwarded ? '0.02s' : '0.0001s';
  return `[INFO] ${client} - ${hash32(client + name) % 65_536} "${type} IN ${name}. udp ${size} false 512" ${rcode} ${flags} ${answerSize} ${took}`;
}

interface Rewrite {
  readonly goesOn: boolean;
  /** Undefined when the rule is not for this name. */
  apply(name: string): string | undefined;
}

/** A rule for names; a string says what is wrong with it. Rules for other fields change nothing here. */
export function rewriteRule({ args, options }: Directive): Rewrite | string {
  const words = [...args, ...options.slice(0, 1).flatMap((option) => [option.name, ...option.args])];
  const mode = /^(stop|continue)$/.test(words[0] ?? '') ? words.shift() : 'stop';
  const [field = '', ...rest] = words;
  const goesOn = mode === 'continue';
  if (/^(class|type|edns0|ttl|cname|rcode)$/.test(field)) return { goesOn, apply: () => undefined };
  if (field !== 'name') return `invalid rule type "${field}"`;
  if (rest.length < 2) return 'too few arguments for a name rule';
  const [how = '', pattern = '', given = ''] = rest.length === 2 ? ['exact', ...rest] : rest;
  const from = zoneOf(pattern);
  const to = zoneOf(given);
  const regex = how === 'regex' ? goRegex(pattern) : undefined;
  if (regex instanceof PatternError) return `Invalid regex pattern in a name rule: ${pattern}`;
  const rules: Readonly<Record<string, Rewrite['apply']>> = {
    exact: (name) => (name === from ? to : undefined),
    prefix: (name) => (name.startsWith(pattern) ? given + name.slice(pattern.length) : undefined),
    suffix: (name) => (name.endsWith(from) ? name.slice(0, -from.length) + to : undefined),
    substring: (name) => (name.includes(pattern) ? name.replaceAll(pattern, given) : undefined),
    regex: (name) => {
      const groups = regex?.find(`${name}.`)?.groups;
      return groups && zoneOf(given.replace(/\{(\d+)\}/g, (_all, at) => groups[Number(at)] ?? ''));
    },
  };
  if (!Object.hasOwn(rules, how))
    return `name rule supports only exact, prefix, suffix, substring, and regex name matching, received: ${how}`;
  return { goesOn, apply: rules[how] as Rewrite['apply'] };
}

function rewritten(directives: readonly Directive[], asked: string): string {
  let name = asked;
  for (const rule of directives.map(rewriteRule) as Rewrite[]) {
    const changed = rule.apply(name);
    name = changed ?? name;
    if (changed !== undefined && !rule.goesOn) break;
  }
  return name;
}

/** The address of `tls://10.0.0.1:853`. */
export const upstreamOf = (to: string): string => to.replace(/^\w+:\/\/|:\d+$/g, '');

const REVERSE = 'in-addr.arpa';

const PLUGINS: Readonly<Record<string, Plugin>> = {
  template(directive, { name, type }, block) {
    const [, wanted = 'ANY', ...zones] = directive.args;
    if ((wanted !== 'ANY' && wanted !== type) || zoneFor(name, zones, block) === undefined) return undefined;
    const patterns = optionOf(directive, 'match')?.map(goRegex) ?? [];
    if (patterns.length > 0 && !patterns.some((one) => !(one instanceof PatternError) && one.test(`${name}.`)))
      return fallsThrough(directive, name) ? undefined : FAILED;
    const [, ttl = '30', data] = /(\d+) +IN +\w+ +(\S+)$/.exec(optionOf(directive, 'answer')?.[0] ?? '') ?? [];
    const [rcode = 'NOERROR'] = optionOf(directive, 'rcode') ?? [];
    return { rcode: rcode as DnsAnswer['rcode'], records: data ? [zoneOf(data)] : [], ttl: Number(ttl) };
  },

  hosts(directive, { name, type }, block) {
    if (zoneFor(name, directive.args.slice(1), block) === undefined) return undefined;
    const entries = directive.options.filter((option) => isAddress(option.name));
    const addresses = entries.filter(({ args }) => args.map(zoneOf).includes(name)).map((entry) => entry.name);
    const names = entries.find((entry) => `${entry.name.split('.').reverse().join('.')}.${REVERSE}` === name)?.args;
    const ttl = Number(optionOf(directive, 'ttl')?.[0] ?? 3600);
    if (type === 'PTR') return names && found(names, ttl);
    if (addresses.length > 0) return found(type === 'A' ? addresses : [], ttl);
    return fallsThrough(directive, name) ? undefined : FAILED;
  },

  kubernetes(directive, { name, inCluster }, block) {
    const zone = zoneFor(name, directive.args, block);
    if (zone === undefined) return undefined;
    const own = zone.endsWith('.arpa')
      ? name
      : `${name.slice(0, zone === '' ? undefined : -zone.length - 1)}.cluster.local`;
    const [, , kind, namespace = ''] = own.split('.').reverse();
    const isHidden =
      (kind === 'pod' && (optionOf(directive, 'pods')?.[0] ?? 'disabled') === 'disabled') ||
      (kind === 'svc' && optionOf(directive, 'namespaces')?.includes(namespace) === false);
    const records = isHidden ? undefined : inCluster(own);
    if (records === undefined && fallsThrough(directive, name)) return undefined;
    return found(records, Number(optionOf(directive, 'ttl')?.[0] ?? 5));
  },

  forward(directive, { name, type, log }) {
    const [from = '.', ...upstreams] = directive.args;
    const isExcepted = optionOf(directive, 'except')?.some((zone) => isIn(name, zoneOf(zone)));
    if (!isIn(name, zoneOf(from)) || isExcepted) return undefined;
    // The model has no name server at a private address, apart from that of the nodes.
    const isThere = (to: string): boolean =>
      to === NODE_NAME_SERVER || !/^(10|127|192\.168|172\.(1[6-9]|2\d|3[01]))\./.test(to);
    if (!upstreams.map(upstreamOf).some(isThere)) {
      log(`read udp ${upstreamOf(upstreams[0] ?? '')}:53: i/o timeout`);
      return { ...FAILED, isForwarded: true };
    }
    const addresses = outsideAddresses(name);
    return { ...found(addresses && (type === 'A' ? addresses : []), 30), isForwarded: true };
  },
};
