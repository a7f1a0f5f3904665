/** The name server that a node of `kind` asks: that of docker's network. */
export const NODE_NAME_SERVER = '172.18.0.1';
/** What names outside the cluster resolve to: an address of the range set aside for documentation. */
export const WORLD_ADDRESS = '192.0.2.10';
/** Top-level domains that names outside the cluster are believed to have: `web.default` is none of them. */
const TOP_LEVEL = /\.(com|org|net|edu|gov|dev|app|cloud|info|[a-z]{2})$/i;

/** The address in a name of nip.io or sslip.io, such as `web.127.0.0.1.nip.io`. */
export const addressInName = (name: string): string | undefined =>
  /(?:^|[.-])((?:\d{1,3}[.-]){3}\d{1,3})\.(?:nip|sslip)\.io$/i.exec(name)?.[1]?.replaceAll('-', '.');

/** What any name server of the world says of a name; undefined when it does not exist. */
export function outsideAddresses(name: string): readonly string[] | undefined {
  return TOP_LEVEL.test(name) ? [addressInName(name) ?? WORLD_ADDRESS] : undefined;
}
