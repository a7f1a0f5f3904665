/** A figure's flows of requests: their short form, and what they leave unsaid. */
import type { Figure } from '../model/figures/figure.ts';
import type { UsersSpec } from '../model/views/users.ts';

type Flow = Partial<UsersSpec>;

/** The target of a flow that names none. */
export const OWN_TARGET = '$target';

/**
 * `10/s`, `frontend -> api`, `shop.test/api 2/s`, a chain such as `a -> b -> c`, or several of these between commas.
 * Undefined if the text is none of these.
 */
export function flowsIn(text: string): Flow[] | undefined {
  const all = text.split(',').map((piece): Flow[] | undefined => {
    const [, way = '', rate] = /^(.*?)(?:(?:^|\s)([\d.]+)(?: ?\/ ?s)?)?$/.exec(piece.trim()) ?? [];
    const names = way.split(/-+>|→/).map((name) => name.trim());
    const [first, ...others] = names;
    if (names.some((name) => /\s/.test(name)) || others.includes('') || (way === '' && rate === undefined))
      return undefined;
    if (rate !== undefined && !(Number(rate) >= 0.1 && Number(rate) <= 1_000)) return undefined;
    const pace = rate === undefined ? {} : { perSecond: Number(rate) };
    if (others.length === 0) return [{ ...(first && { to: first }), ...pace }];
    return others.map((to, i) => ({ ...(names[i] && names[i] !== 'users' && { from: names[i] }), to, ...pace }));
  });
  return all.includes(undefined) ? undefined : (all as Flow[][]).flat();
}

/** A flow with the ends of one of the figure's `users`, or with none, is that one at a new rate. */
export function completed({ users = [], namespace, cluster, contents }: Figure, written: Flow): UsersSpec {
  const { to: target, ...rest } = written;
  const given = target === undefined || target === OWN_TARGET ? rest : written;
  const isBare = !('to' in given || 'from' in given || 'name' in given);
  const known = users.includes(written)
    ? written
    : users.find(({ from, to }) => isBare || (from === written.from && to === target && written.name === undefined));
  const flow: Flow = { ...known, ...given };
  // Nobody outside knows the names of a figure's hosts, so they are looked up among those of its Ingresses.
  const isByName = (flow.from ?? 'outside') === 'outside' && flow.host === undefined;
  const to =
    (isByName ? flow.to?.replace(/^http:\/\/(?=[a-z][\w-]*\.[\w.-]+(\/|$))/, '') : flow.to) ??
    `Service/${namespace}/$service`;
  const isToService = /^(Service\/|[\w-]+(:\d+)?(\/|$))/.test(to) && !to.startsWith('Gateway/');
  const isPublic = cluster.profile === 'cloud' && contents.hasPublicService;
  const isFromOutside = !isToService || flow.via !== undefined || isPublic;
  const isFirst = known === undefined ? users.length === 0 : known === users[0];
  const place = known === undefined ? '' : ` (${users.indexOf(known) + 1})`;
  return {
    perSecond: flow.from === undefined && users.length < 2 ? 5 : 1.5,
    ...(!isFirst && { name: `${flow.from ?? 'users'} to ${to}${place}` }),
    ...(!isFromOutside && { from: '$entry' }),
    ...(flow.from && !/^(outside$|\*$|Pod\/|\$)/.test(flow.from) && { fromWorkload: flow.from }),
    ...flow,
    to,
  };
}
