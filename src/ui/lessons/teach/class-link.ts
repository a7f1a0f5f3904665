import { offerOf } from '../../kit/offer.ts';
import { ROOM } from './text.ts';

/** Why this page cannot use a broker at that address. */
export function brokerProblem(address: string): string | undefined {
  if (!/^wss?:\/\//.test(address) || !URL.canParse(address)) return ROOM.notAnAddress;
  return location.protocol === 'https:' && address.startsWith('ws:') ? ROOM.notSecure : undefined;
}

/** Whether only this computer can open it. */
export const isLoopback = (address: string): boolean => /^(localhost|127\..*|\[::1\])$/.test(new URL(address).hostname);

/** Where students may find this page: the teacher has often opened it as 127.0.0.1. */
export function pageAddresses(): readonly string[] {
  const offered = (offerOf('classroom')?.split(' ') ?? []).filter((address) => !isLoopback(address));
  return isLoopback(location.href) && offered.length > 0 ? offered : [location.href];
}

/** The link for students. A user name and password in the broker's address are the teacher's, and stay out of it. */
export function classLink(page: string, room: string, broker: string): string {
  const open = broker && Object.assign(new URL(broker), { username: '', password: '' }).href;
  return new URL(`class.html#${new URLSearchParams({ room, ...(open && { broker: open }) })}`, page).href;
}
