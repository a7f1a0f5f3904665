/** What nginx checks in its configuration before it listens. The messages were compared with those of nginx 1.22. */

import { Failure } from '../../../../os/shell/failure.ts';
import { absolute } from '../../../../os/shell/streams.ts';
import { addressOf } from '../../../../os/shell/tools/name-lookups.ts';
import type { Io, Network, Run } from '../../../../os/shell/world.ts';
import type { Running } from '../../state.ts';
import type { Behaviour, Launch } from '../behaviour.ts';
import type { Directive } from '../nginx-config.ts';
import { checkDirectives } from './nginx-directives.ts';

const flatten = (block: readonly Directive[]): Directive[] => block.flatMap((one) => [one, ...flatten(one.block)]);
const named = (block: readonly Directive[], wanted: string): Directive[] => block.filter(({ name }) => name === wanted);

export function checkNginx(
  launch: Launch,
  config: readonly Directive[],
): Pick<Behaviour, 'upstreams' | 'certificates'> {
  const all = flatten(config);
  checkDirectives(config, launch.image.name !== 'nginx' || named(config, 'load_module').length > 0);
  const url = named(all, 'listen').find(({ args }) => args[0]?.includes('://'));
  if (url) throw new Failure(`invalid host in "${url.args[0]}" of the "listen" directive in ${url.at}`);
  for (const section of [...named(config, 'http'), ...named(config, 'stream')]) checkServers(section);
  for (const { block } of all) {
    const matches = named(block, 'location').filter(({ args }) => !args[0]?.startsWith('~'));
    const twice = matches.find((one, n) => matches.slice(0, n).some(({ args }) => args.join() === one.args.join()));
    if (twice) throw new Failure(`duplicate location "${twice.args.at(-1)}" in ${twice.at}`);
  }
  const read = (directive: string, what: string): string[] =>
    named(all, directive).flatMap(({ args: [given = ''] }) => {
      const path = absolute('/etc/nginx', given);
      if (given.includes('$') || launch.mayHave(path)) return [];
      const text = launch.read(path);
      if (text !== undefined) return [text];
      throw new Failure(
        `cannot load ${what} "${path}": BIO_new_file() failed (SSL: error:80000002:system library::No such file or directory)`,
      );
    });
  const certificates = read('ssl_certificate', 'certificate');
  read('ssl_certificate_key', 'certificate key');
  const upstreams = upstreamsOf(all);
  return { ...(upstreams.length > 0 && { upstreams }), ...(certificates.length > 0 && { certificates }) };
}

function checkServers({ name, block }: Directive): void {
  const servers = named(block, 'server');
  const listens = servers.flatMap((server) => named(server.block, 'listen').map((listen) => ({ ...listen, server })));
  const isDefault = ({ args }: Directive): boolean => args.includes('default_server');
  for (const [n, listen] of listens.entries()) {
    const { args, at, server } = listen;
    const alike = listens.filter((other) => other.args[0] === args[0]);
    if (isDefault(listen) && listens.slice(0, n).some((other) => alike.includes(other) && isDefault(other)))
      throw new Failure(`a duplicate default server for ${args[0]?.replace(/^(?=\d+$)/, '0.0.0.0:')} in ${at}`);
    const first = (alike.find(isDefault) ?? alike[0] ?? listen).server;
    const hasCertificate = [...block, ...first.block].some((one) =>
      /^ssl_(certificate|reject_handshake)$/.test(one.name),
    );
    if (args.includes('ssl') && !hasCertificate)
      throw new Failure(`no "ssl_certificate" is defined for the "listen ... ssl" directive in ${server.at}`);
  }
  for (const {
    args: [to = ''],
    at,
  } of name === 'http' ? named(flatten(block), 'proxy_pass') : [])
    if (!/^https?:\/\/|\$/i.test(to)) throw new Failure(`invalid URL prefix in ${at}`);
}

/** An address with a variable in it is looked up for each request instead. */
function upstreamsOf(all: readonly Directive[]): NonNullable<Behaviour['upstreams']> {
  const groups = named(all, 'upstream');
  const members = groups.flatMap(({ block }) => named(block, 'server')).filter(({ args }) => !args.includes('resolve'));
  return [...members, ...all.filter(({ name }) => name.endsWith('_pass'))].flatMap((one) => {
    const [given = ''] = one.args;
    const name = /^(?:\w+:\/\/)?([\w.-]*)/.exec(given)?.[1] ?? '';
    const isMember = members.includes(one);
    if (given.includes('$') || /^(unix|localhost|[\d.]*)$/.test(name)) return [];
    if (!isMember && groups.some(({ args }) => args[0] === name)) return [];
    return [{ name, complaint: `host not found in upstream "${isMember ? given : name}" in ${one.at}` }];
  });
}

/** nginx looks up each name once, and keeps its address. */
export function* resolveUpstreams(io: Io, program: Behaviour, running?: Running): Run<Behaviour | undefined> {
  const network: Network = function* (_io, question) {
    return (yield { ...question, ...(running && { running }) }) as never;
  };
  const addresses = new Map<string, string>();
  for (const { name, complaint } of program.upstreams ?? []) {
    const address = addresses.get(name) ?? (yield* addressOf(io, network, name));
    if (address === undefined) return void io.err(`nginx: [emerg] ${complaint}`);
    addresses.set(name, address);
  }
  return { ...program, addresses: Object.fromEntries(addresses) };
}
