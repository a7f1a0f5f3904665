/** What CoreDNS does with a Corefile when it starts, and which of its servers takes a query. */

import type { CorefileReader, CorefileStart, DnsAnswer, DnsQuery } from '../../os/network/corefile.ts';
import { OWN_PREFIX } from '../../os/shell/assumptions.ts';
import { isAddress } from '../../os/shell/network.ts';
import { CorefileError, type Directive, parseCorefile, type ServerBlock } from './corefile-syntax.ts';
import { answerWith, isIn, rewriteRule, upstreamOf } from './plugins.ts';

/** The directives that the model obeys, and those that change no answer. */
const MODELLED =
  /^(kubernetes|forward|hosts|rewrite|template|log|errors|health|ready|prometheus|cache|loop|reload|loadbalance|debug|bufsize)$/;
const PORTS: Readonly<Record<string, number>> = { health: 8080, ready: 8181, prometheus: 9153 };

function start(text: string, path: string): CorefileStart {
  try {
    const blocks = parseCorefile(text);
    const all = blocks.flatMap(({ directives }) => directives);
    const error = all.map(refusalOf).find(Boolean) ?? blocks.map(loopIn).find(Boolean) ?? overlapOf(blocks);
    if (error) return { error };
    const unmodelled = new Set(all.map(({ name }) => name).filter((name) => !MODELLED.test(name)));
    const logs = [
      ...blocks.map(({ zone, port }) => `${zone}.:${port}`),
      ...[...unmodelled].map((name) => `${OWN_PREFIX}the directive ${name} is not modelled, and has no effect`),
    ];
    const own = all.flatMap(({ name, args: [address] }) =>
      PORTS[name] ? Number(address?.split(':')[1] ?? PORTS[name]) : [],
    );
    const reload = all.find(({ name }) => name === 'reload');
    const [, count = 30, unit] = /^(\d+)([sm])$/.exec(reload?.args[0] ?? '') ?? [];
    const reloadMs = reload && Math.max(2000, Number(count) * (unit === 'm' ? 60_000 : 1000));
    return { logs, ports: [...blocks.map(({ port }) => port), ...own], reloadMs };
  } catch (error) {
    if (!(error instanceof CorefileError)) throw error;
    const line = `${error.plugin ? `plugin/${error.plugin}: ` : ''}${path}:${error.line} - ${error.message}`;
    return { error: line, ...(!/Unknown|unknown/.test(error.message) && { isSyntax: true }) };
  }
}

function refusalOf(directive: Directive): string | undefined {
  const { name, args, line } = directive;
  if (name === 'rewrite') {
    const rule = rewriteRule(directive);
    return typeof rule === 'string' ? `plugin/rewrite: ${rule}` : undefined;
  }
  if (name !== 'forward') return undefined;
  if (args.length < 2)
    throw new CorefileError(
      line,
      `Error during parsing: Wrong argument count or unexpected line ending after '${args[0] ?? name}'`,
      name,
    );
  const wrong = args
    .slice(1)
    .find((to) => to !== '/etc/resolv.conf' && !isAddress(upstreamOf(to)) && !to.includes('::'));
  return wrong && `plugin/forward: not an IP address or file: "${wrong}"`;
}

/** A server that forwards to itself hears its own test query again. */
function loopIn({ zone, port, directives }: ServerBlock): string | undefined {
  const isLoop = ({ name, args }: Directive): boolean =>
    name === 'forward' && /^127\.[\d.]+(:53)?$/.test(args[1] ?? '');
  return port === 53 && directives.some(isLoop) && directives.some(({ name }) => name === 'loop')
    ? `[FATAL] plugin/loop: Loop (127.0.0.1:40000 -> :53) detected for zone "${zone}.", see https://coredns.io/plugins/loop#troubleshooting.`
    : undefined;
}

function overlapOf(blocks: readonly ServerBlock[]): string | undefined {
  const keys = blocks.map(({ zone, port }) => `dns://${zone}.:${port}`);
  const twice = keys.find((key, at) => keys.indexOf(key) < at);
  return twice && `cannot serve ${twice} - it is already defined`;
}

let parsed = { text: '', blocks: [] as readonly ServerBlock[] };

/** The server with the longest zone that the name is in answers. */
function answer(text: string, query: DnsQuery): DnsAnswer {
  if (parsed.text !== text) parsed = { text, blocks: parseCorefile(text) };
  const name = query.name.toLowerCase();
  const [block] = parsed.blocks
    .filter(({ zone, port }) => port === 53 && isIn(name, zone))
    .sort((a, b) => b.zone.length - a.zone.length);
  return block ? answerWith(block, { ...query, name }) : { rcode: 'REFUSED', records: [], ttl: 0 };
}

export const corefiles: CorefileReader = { start, answer };
