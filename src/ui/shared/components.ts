/** All that the page knows of a component; the inspector adds its internals when it is opened. */
export interface Component {
  /** As sentences spell it. */
  readonly name: string;
  /** Of the `--hue-…` in tokens.css; without it, the user's. */
  readonly hue?: string;
  /** How its pod in kube-system begins, for which its part on the diagram stands. */
  readonly pod?: string;
  /** What it does concerns the node that it runs on. */
  readonly isOfNode?: true;
  /** By `component-crash`; containerd and the kubelet are services, which are stopped instead. */
  readonly canCrash?: true;
  readonly does?: string;
  readonly doesNot?: string;
}

export const COMPONENTS: Readonly<Record<string, Component>> = {
  apiserver: {
    name: 'API server',
    hue: 'apiserver',
    pod: 'kube-apiserver',
    canCrash: true,
    does: 'The only door to the state of the cluster: it checks every request, writes to etcd, and tells everyone who watches what changed.',
    doesNot: 'It decides nothing about pods and orders nobody about: controllers, scheduler and kubelets come to it.',
  },
  etcd: {
    name: 'etcd',
    hue: 'etcd',
    pod: 'etcd',
    canCrash: true,
    does: 'Keeps every object under a key and gives each change a revision. A write counts once a majority of the members has it.',
    doesNot: 'Its only client is the API server. It does not know what a pod is.',
  },
  scheduler: {
    name: 'Scheduler',
    hue: 'scheduler',
    pod: 'kube-scheduler',
    canCrash: true,
    does: 'Watches for pods that have no node, picks one for each, and writes its choice as a Binding.',
    doesNot: 'It starts no containers, talks to no node, and never moves a pod that has a node.',
  },
  'controller-manager': {
    name: 'Controller manager',
    hue: 'controller-manager',
    pod: 'kube-controller-manager',
    canCrash: true,
    does: 'Many controllers in one process. Each watches some kinds and makes requests until what is there is what was asked for.',
    doesNot: 'They call neither each other nor the nodes: they meet only in objects, through the API server.',
  },
  'cloud-controller-manager': {
    name: 'Cloud controller manager',
    hue: 'cloud-controller-manager',
    pod: 'cloud-controller-manager',
    canCrash: true,
    does: 'Looks after what only a cloud provider can do: load balancers, routes, and whether a node’s machine still exists.',
    doesNot: 'It schedules nothing and touches no pods.',
  },
  cloud: {
    name: 'The cloud',
    hue: 'cloud-controller-manager',
    does: 'Rents out machines, load balancers, routes and disks, through an API that takes its time and may say no.',
    doesNot:
      'It knows nothing of pods or Services, and never calls the cluster: the cloud controller manager has to ask.',
  },
  kubelet: {
    name: 'kubelet',
    hue: 'kubelet',
    isOfNode: true,
    does: 'Makes the pods of its node run: asks the runtime for sandboxes and containers, probes and restarts them, reports what is so.',
    doesNot:
      'It chooses no pods: it takes those that carry its node’s name, and the static ones from files on its disk.',
  },
  containerd: {
    name: 'containerd',
    hue: 'containerd',
    isOfNode: true,
    does: 'The container runtime: pulls images, makes each pod’s sandbox and runs its containers, because the kubelet asks.',
    doesNot: 'It knows nothing of the API server, of Deployments or Services, and restarts nothing by itself.',
  },
  cni: {
    name: 'CNI plugin',
    hue: 'cni',
    isOfNode: true,
    does: 'A program that the runtime calls for each sandbox: it gives the pod its network interface and an address of its node’s range.',
    doesNot: 'It knows no Services: virtual addresses are kube-proxy’s business.',
  },
  'kube-proxy': {
    name: 'kube-proxy',
    hue: 'kube-proxy',
    pod: 'kube-proxy',
    isOfNode: true,
    canCrash: true,
    does: 'Watches Services and EndpointSlices and writes them as packet filter rules into the kernel of its node.',
    doesNot: 'No packet passes through it. When it stops, the rules stay and go on working.',
  },
  kindnet: {
    name: 'kindnet',
    hue: 'cni',
    pod: 'kindnet',
    isOfNode: true,
    canCrash: true,
    does: 'Tells the kernel of its node the way to the pod ranges of the other nodes.',
    doesNot: 'No packet passes through it. When it stops, the routes stay; only nodes that come later are not reached.',
  },
  coredns: {
    name: 'CoreDNS',
    isOfNode: true,
    canCrash: true,
    does: 'Answers the pods’ questions for names: the name of a Service becomes its virtual address.',
    doesNot: 'Only questions come here; the connections that follow do not.',
  },
  'metrics-server': {
    name: 'metrics-server',
    isOfNode: true,
    does: 'Asks every kubelet how much CPU and memory its pods use, and serves the last figures through the API server.',
    doesNot: 'It keeps no history and scales nothing: autoscalers and kubectl top ask it.',
  },
  'local-path-provisioner': {
    name: 'local-path provisioner',
    does: 'Makes a volume for each claim of its class: a helper pod creates a folder on the node that the scheduler has chosen.',
    doesNot: 'It neither limits the folder’s size nor moves it: the data stays on that node.',
  },
  machine: {
    name: 'Machine',
    hue: 'machine',
    isOfNode: true,
    does: 'The computer itself: its power, its kernel with the packet filter, and the services that it starts at boot.',
    doesNot: 'It knows nothing of Kubernetes. The Node in the API is a record about it, kept by its kubelet.',
  },
  'load-balancer': { name: 'Load balancer', hue: 'machine', canCrash: true },
  kubectl: {
    name: 'kubectl',
    does: 'Turns what you ask for into requests to the API server, and prints the answers.',
    doesNot: 'It changes nothing itself. “created” means stored: whether it runs is decided later, by others.',
  },
  user: { name: 'You' },
  users: { name: 'Users' },
};
