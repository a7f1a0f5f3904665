/** The API server, and the parts that have a wire to it in the control plane. */
const AROUND_HUB = [
  'apiserver',
  'kubectl',
  'etcd',
  'scheduler',
  'controller-manager',
  'controller',
  'cloud',
  'cloud-controller-manager',
  'control-planes',
];

/** Whether the control plane is drawn for a stop's `show`. */
export const showsControlPlane = (show: readonly string[]): boolean =>
  show.some((name) => AROUND_HUB.includes(name.split(/[@/]/)[0] as string));
