/** A policy has no way to write any other host, such as an IPv6 address. */
const NAMEABLE = /^https?:\/\/[a-z\d.-]+(:\d+)?$/;

/** Adds a second content security policy, which names the embed's server by its address; both policies then apply. */
export function allowOnlyOwnServer(): void {
  const { origin } = new URL(location.href);
  if (!NAMEABLE.test(origin)) return;
  const content = `default-src 'self' ${origin} data: blob:; connect-src *`;
  document.head.append(
    Object.assign(document.createElement('meta'), { httpEquiv: 'Content-Security-Policy', content }),
  );
}
