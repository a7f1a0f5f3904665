import { phrase } from '../../words/spoken.ts';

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
    name: phrase('API server'),
    hue: 'apiserver',
    pod: 'kube-apiserver',
    canCrash: true,
    does: phrase(
      'The only door to the state of the cluster: it checks every request, writes to etcd, and tells everyone who watches what changed.',
    ),
    doesNot: phrase(
      'It decides nothing about pods and orders nobody about: controllers, scheduler and kubelets come to it.',
    ),
  },
  etcd: {
    name: 'etcd',
    hue: 'etcd',
    pod: 'etcd',
    canCrash: true,
    does: phrase(
      'Keeps every object under a key and gives each change a revision. A write counts once a majority of the members has it.',
    ),
    doesNot: phrase('Its only client is the API server. It does not know what a pod is.'),
  },
  scheduler: {
    name: phrase('Scheduler'),
    hue: 'scheduler',
    pod: 'kube-scheduler',
    canCrash: true,
    does: phrase('Watches for pods that have no node, picks one for each, and writes its choice as a Binding.'),
    doesNot: phrase('It starts no containers, talks to no node, and never moves a pod that has a node.'),
  },
  'controller-manager': {
    name: phrase('Controller manager'),
    hue: 'controller-manager',
    pod: 'kube-controller-manager',
    canCrash: true,
    does: phrase(
      'Many controllers in one process. Each watches some kinds and makes requests until what is there is what was asked for.',
    ),
    doesNot: phrase('They call neither each other nor the nodes: they meet only in objects, through the API server.'),
  },
  'cloud-controller-manager': {
    name: phrase('Cloud controller manager'),
    hue: 'cloud-controller-manager',
    pod: 'cloud-controller-manager',
    canCrash: true,
    does: phrase(
      'Looks after what only a cloud provider can do: load balancers, routes, and whether a node’s machine still exists.',
    ),
    doesNot: phrase('It schedules nothing and touches no pods.'),
  },
  cloud: {
    name: phrase('The cloud'),
    hue: 'cloud-controller-manager',
    does: phrase(
      'Rents out machines, load balancers, routes and disks, through an API that takes its time and may say no.',
    ),
    doesNot: phrase(
      'It knows nothing of pods or Services, and never calls the cluster: the cloud controller manager has to ask.',
    ),
  },
  kubelet: {
    name: 'kubelet',
    hue: 'kubelet',
    isOfNode: true,
    does: phrase(
      'Makes the pods of its node run: asks the runtime for sandboxes and containers, probes and restarts them, reports what is so.',
    ),
    doesNot: phrase(
      'It chooses no pods: it takes those that carry its node’s name, and the static ones from files on its disk.',
    ),
  },
  containerd: {
    name: 'containerd',
    hue: 'containerd',
    isOfNode: true,
    does: phrase(
      'The container runtime: pulls images, makes each pod’s sandbox and runs its containers, because the kubelet asks.',
    ),
    doesNot: phrase('It knows nothing of the API server, of Deployments or Services, and restarts nothing by itself.'),
  },
  cni: {
    name: phrase('CNI plugin'),
    hue: 'cni',
    isOfNode: true,
    does: phrase(
      'A program that the runtime calls for each sandbox: it gives the pod its network interface and an address of its node’s range.',
    ),
    doesNot: phrase('It knows no Services: virtual addresses are kube-proxy’s business.'),
  },
  'kube-proxy': {
    name: 'kube-proxy',
    hue: 'kube-proxy',
    pod: 'kube-proxy',
    isOfNode: true,
    canCrash: true,
    does: phrase(
      'Watches Services and EndpointSlices and writes them as packet filter rules into the kernel of its node.',
    ),
    doesNot: phrase('No packet passes through it. When it stops, the rules stay and go on working.'),
  },
  kindnet: {
    name: 'kindnet',
    hue: 'cni',
    pod: 'kindnet',
    isOfNode: true,
    canCrash: true,
    does: phrase('Tells the kernel of its node the way to the pod ranges of the other nodes.'),
    doesNot: phrase(
      'No packet passes through it. When it stops, the routes stay; only nodes that come later are not reached.',
    ),
  },
  coredns: {
    name: phrase('CoreDNS'),
    isOfNode: true,
    canCrash: true,
    does: phrase('Answers the pods’ questions for names: the name of a Service becomes its virtual address.'),
    doesNot: phrase('Only questions come here; the connections that follow do not.'),
  },
  'metrics-server': {
    name: 'metrics-server',
    isOfNode: true,
    does: phrase(
      'Asks every kubelet how much CPU and memory its pods use, and serves the last figures through the API server.',
    ),
    doesNot: phrase('It keeps no history and scales nothing: autoscalers and kubectl top ask it.'),
  },
  'local-path-provisioner': {
    name: phrase('local-path provisioner'),
    does: phrase(
      'Makes a volume for each claim of its class: a helper pod creates a folder on the node that the scheduler has chosen.',
    ),
    doesNot: phrase('It neither limits the folder’s size nor moves it: the data stays on that node.'),
  },
  machine: {
    name: phrase('Machine'),
    hue: 'machine',
    isOfNode: true,
    does: phrase(
      'The computer itself: its power, its kernel with the packet filter, and the services that it starts at boot.',
    ),
    doesNot: phrase('It knows nothing of Kubernetes. The Node in the API is a record about it, kept by its kubelet.'),
  },
  'load-balancer': { name: phrase('Load balancer'), hue: 'machine', canCrash: true },
  kubectl: {
    name: 'kubectl',
    does: phrase('Turns what you ask for into requests to the API server, and prints the answers.'),
    doesNot: phrase('It changes nothing itself. “created” means stored: whether it runs is decided later, by others.'),
  },
  user: { name: phrase('You') },
  users: { name: phrase('Users') },
};
