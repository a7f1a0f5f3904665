/** Whether `10.1.2.3` lies in `10.1.0.0/16`; a range without a length is one address. IPv4 only. */
export function cidrContains(cidr: string, ip: string): boolean {
  const slash = cidr.indexOf('/');
  const bits = slash < 0 ? 32 : Number(cidr.slice(slash + 1));
  if (bits === 0) return true;
  const base = slash < 0 ? cidr : cidr.slice(0, slash);
  return (addressBits(base) ^ addressBits(ip)) >>> (32 - bits) === 0;
}

/** An IPv4 address as a number of 32 bits, with a sign. */
export function addressBits(ip: string): number {
  let bits = 0;
  let part = 0;
  for (let i = 0; i < ip.length; i++) {
    const code = ip.charCodeAt(i);
    if (code === 46) {
      bits = (bits << 8) | part;
      part = 0;
    } else part = part * 10 + code - 48;
  }
  return (bits << 8) | part;
}
