/** What the rules of a chain mean for new connections, as exact fractions. */
import type { EndpointRule } from '../../../model/protocol/node-details.ts';

export interface Chances {
  /** Its place in the chain or the map, from 0. */
  readonly place: number;
  /** How many connections get as far as this rule, how many of those it takes, and how many of all that is. */
  readonly reach: string;
  readonly chance: string;
  readonly share: string;
}

const gcd = (a: number, b: number): number => (b === 0 ? a : gcd(b, a % b));

function reduced(above: number, below: number): [number, number] {
  const divisor = gcd(above, below);
  return [above / divisor, below / divisor];
}

function fraction(above: number, below: number): string {
  const [a, b] = reduced(above, below);
  return b === 1 ? `${a}` : `${a}/${b}`;
}

/** By address. iptables asks one rule after the other; nftables draws once, so every element is reached by all. */
export function chancesOf(rules: readonly EndpointRule[], isMap: boolean): Map<string, Chances> {
  let above = 1;
  let below = 1;
  return new Map(
    rules.map(({ address, oneIn }, place) => {
      const chances = {
        place,
        reach: fraction(above, below),
        chance: fraction(1, oneIn),
        share: fraction(above, below * oneIn),
      };
      if (!isMap) [above, below] = reduced(above * (oneIn - 1), below * oneIn);
      return [address, chances];
    }),
  );
}
