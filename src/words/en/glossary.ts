import type { Glossary } from '../language.ts';

/** What the words of the trade mean: one or two sentences for somebody who meets them for the first time. */
export const GLOSSARY: Glossary = {
  // The parts.
  'control plane': {
    text: 'The parts that decide: they keep what was asked for, compare it with what is there, and give out the work.',
  },
  node: {
    isCommon: true,
    text: 'A computer of the cluster. Workers run the apps, control-plane nodes run the parts that decide.',
  },
  'API server': {
    also: ['kube-apiserver'],
    text: 'The one door to the cluster. Whoever wants to know or change something asks here, people and parts alike.',
  },
  etcd: { text: 'The memory of the cluster: a small database that only the API server talks to.' },
  scheduler: { text: 'Chooses a node for each new pod. It only writes down the choice; it starts nothing.' },
  controller: {
    isCommon: true,
    text: 'A loop that compares what was asked for with what is there, and does something about the difference.',
  },
  'node controller': {
    text: 'Watches for the heartbeats of the nodes. When they stop, it marks the node, and later has its pods removed.',
  },
  Unknown: {
    text: 'What the API says of a node that it no longer hears from: it may be dead, or only cut off. kubectl prints NotReady.',
  },
  'controller manager': { text: 'One program in which most controllers of the cluster run.' },
  'cloud controller manager': {
    text: 'Orders from a cloud what the cluster needs of it: load balancers, routes, and news of machines that are gone.',
  },
  kubelet: {
    text: 'The agent on every node. It sees to it that the pods meant for its node run, and reports how they are.',
  },
  containerd: {
    also: ['container runtime'],
    text: 'The program on a node that fetches images and starts and stops containers, as the kubelet tells it.',
  },
  'kube-proxy': {
    text: 'Turns the list of a Service’s pods into rules for the node’s kernel. No request passes through it.',
  },
  iptables: {
    text: 'Rules in the kernel of each node. For Services they change where a packet goes: from the Service’s address to a pod’s.',
  },
  CoreDNS: { text: 'Answers pods that ask for a name, such as web.default.svc.cluster.local, with an address.' },
  'load balancer': { text: 'Stands in front of several servers and passes each connection to one that answers.' },
  kubectl: { text: 'The command that people type. It turns what they ask for into requests to the API server.' },
  CRI: {
    text: 'Container Runtime Interface: the calls with which a kubelet tells any container runtime what to do.',
  },
  CNI: {
    text: 'Container Network Interface: how a node’s network plugin is asked to give a pod its address, and to take it back.',
  },

  // What runs.
  pod: {
    text: 'One or more containers that share an address and always run together on one node. A pod never moves: it is replaced.',
  },
  'static pod': {
    text: 'A pod that a kubelet runs from a file on its own node, whatever the API server says. The control plane itself runs like this.',
  },
  container: {
    isCommon: true,
    text: 'A program with its own files and its own view of the machine, started from an image.',
  },
  image: { isCommon: true, text: 'The files of a program, packed so that any node can fetch and start them.' },
  sandbox: { text: 'The empty shell of a pod: its network and its address, made before the first container starts.' },
  probe: {
    isCommon: true,
    text: 'A question that the kubelet asks a container again and again: do you live, are you ready, have you started?',
  },
  'crash loop': {
    also: ['CrashLoopBackOff'],
    text: 'A container ends soon after each start. The kubelet starts it again, and waits longer each time.',
  },
  'back-off': { text: 'Waiting longer after each failure before the next try, so that nobody is flooded.' },
  request: {
    isCommon: true,
    also: ['requests'],
    text: 'CPU and memory that a pod reserves. The scheduler counts these, not what is really used.',
  },
  'quality of service': {
    also: ['QoS'],
    text: 'A class that follows from what a pod’s containers reserve and may use. It hints at who goes first when memory runs out.',
  },

  // What is asked for.
  manifest: {
    isCommon: true,
    text: 'A text, mostly YAML, that says what you want to have. Kubernetes finds out how to get there.',
  },
  Deployment: {
    text: 'The wish for so many copies of an app. It replaces them little by little when the app changes.',
  },
  ReplicaSet: { text: 'Keeps the number of equal pods. A Deployment makes one for each version of its app.' },
  StatefulSet: { text: 'Keeps pods with fixed names, such as db-0 and db-1, and gives each its own storage.' },
  Job: { text: 'Runs pods until a number of them have succeeded, and then stops.' },
  CronJob: { text: 'Creates a Job at each time of a schedule.' },
  autoscaler: {
    also: ['HorizontalPodAutoscaler', 'HPA'],
    text: 'Sets the number of pods of an app by how busy they are.',
  },
  'metrics-server': { text: 'An add-on that asks every kubelet how much CPU and memory its pods use.' },
  DaemonSet: { text: 'Keeps one pod on every node, or on every node of a kind.' },
  rollout: { isCommon: true, text: 'The change from one version of an app to the next, a few pods at a time.' },
  revision: {
    isCommon: true,
    text: 'A number that grows with every change, so that one can say which state is meant.',
  },
  namespace: { text: 'A room for names: objects in different namespaces may be called the same.' },
  label: { isCommon: true, text: 'A pair like app=web on an object. Others find it by that.' },
  selector: { isCommon: true, text: 'Says which labels an object must have to be meant: so a Service finds its pods.' },
  owner: {
    isCommon: true,
    text: 'The object that another one was made for. When the owner is deleted, what it owns goes too.',
  },
  finalizer: { text: 'A note on an object that says: do not remove it before I have cleaned up.' },
  quota: { isCommon: true, text: 'How much of something a namespace may have. What would be too much is refused.' },
  condition: {
    isCommon: true,
    text: 'A fact about an object as somebody last reported it: true, false or unknown, since when, and why.',
  },
  event: {
    isCommon: true,
    text: 'A short note that some part leaves about an object, for people to read. It is kept for an hour.',
  },

  // Placing.
  Binding: { text: 'The scheduler’s note to the API server: this pod belongs on that node.' },
  taint: { text: 'A mark on a node that keeps pods away, except those that tolerate it.' },
  toleration: { text: 'Says that a pod may run on a node in spite of a certain taint, for good or for some time.' },
  affinity: {
    isCommon: true,
    text: 'What kind of node a pod wants, and which other pods it wants to be near or far from.',
  },
  cordon: { isCommon: true, text: 'To close a node for new pods. What runs there stays.' },
  drain: {
    isCommon: true,
    text: 'To empty a node before work on it: it is closed for new pods, and its pods are asked to leave.',
  },
  eviction: { text: 'A pod has to leave its node: because of a drain, a silent node, or too little memory.' },
  claim: {
    also: ['PersistentVolumeClaim'],
    text: 'A request for storage that outlives pods. Pods name the claim; the cluster finds or makes a volume for it.',
  },
  PersistentVolume: {
    text: 'The record of one piece of storage, such as a folder or a disk. It serves one claim at a time.',
  },
  provisioner: { text: 'A program that makes a volume when a claim needs one. A StorageClass says which.' },
  operator: { text: 'A controller that somebody has written for a custom resource. It runs in a pod, like any app.' },
  preemption: { text: 'Pods of less importance are stopped to make room for one that matters more.' },

  // Being reached.
  Service: { text: 'One address that stays, in front of pods that come and go.' },
  EndpointSlice: {
    also: ['endpoint', 'endpoints'],
    text: 'The list of addresses behind a Service, with a mark for those that are ready.',
  },
  'virtual address': {
    also: ['ClusterIP'],
    text: 'An address that no machine has. Rules on every node replace it by the address of a pod.',
  },
  'node port': { text: 'The same port on every node, which leads to a Service from outside the cluster.' },

  // Asking the API server.
  Ingress: {
    text: 'Rules that send HTTP requests to Services by host and path. A proxy that runs as a pod carries them out.',
  },
  NetworkPolicy: {
    text: 'Says who may talk to the pods that it selects, or whom they may talk to. Other packets are dropped.',
  },
  'connection tracking': {
    text: 'Linux remembers how it changed the first packet of a connection, and treats all later ones and the answers to match.',
  },
  authn: { also: ['authentication'], text: 'Who is asking? A certificate or a token proves it.' },
  authz: { also: ['authorization'], text: 'May they do that? Mostly answered by roles.' },
  RBAC: { text: 'Rights by role: a role lists what may be done to what, a binding says who has the role.' },
  admission: {
    isCommon: true,
    text: 'The last check before something is stored. It may fill in what is missing, or refuse it.',
  },
  validation: { isCommon: true, text: 'Is the object well formed? If not, the answer lists every mistake.' },
  watch: {
    isCommon: true,
    text: 'A request that stays open: the API server sends every change as it happens, so nobody has to ask again.',
  },
  informer: { text: 'A part’s own copy of the objects that it cares for, kept fresh by a watch.' },
  'work queue': {
    text: 'Names of objects that a controller still has to look at. Each stands there once, however often it changed.',
  },

  // Agreeing.
  lease: {
    isCommon: true,
    text: 'A small object that is renewed every few seconds. Who stops renewing it is taken for gone: so nodes are missed, and leaders replaced.',
  },
  leader: {
    isCommon: true,
    text: 'Of several equal programs the one that acts. The others stand by, and take over when it falls silent.',
  },
  quorum: { text: 'More than half of etcd’s members. Only what a quorum has written down counts.' },
  term: {
    isCommon: true,
    text: 'The time between two elections of etcd’s leader, by number. Whoever speaks from an older term is not listened to.',
  },
  heartbeat: { text: 'A message that says nothing but: I am still here. It is missed when it does not come.' },
};
