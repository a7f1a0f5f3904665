/** Several records come in any order: the plugin `loadbalance` of kubeadm's Corefile. */
export function shuffled(records: readonly string[], random: () => number): readonly string[] {
  if (records.length < 2) return records;
  const left = [...records];
  return records.map(() => left.splice(Math.floor(random() * left.length), 1)[0] as string);
}
