/** Where each pod's use begins: below its reservation, or as near to that as the node's size and the others' use allow. */
export function startsOfUse(
  pods: readonly { readonly reserved: number; readonly used: number }[],
  size: number,
): number[] {
  let reservedBefore = 0;
  let end = 0;
  let rest = pods.reduce((sum, { used }) => sum + used, 0);
  return pods.map(({ reserved, used }) => {
    const start = Math.max(end, Math.min(reservedBefore, size - rest));
    reservedBefore += reserved;
    rest -= used;
    end = start + used;
    return start;
  });
}
