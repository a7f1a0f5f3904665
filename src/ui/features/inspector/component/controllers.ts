import { phrase } from '../../../../words/spoken.ts';

/** The controllers that run in a controller manager, by their upstream names. */
interface AboutController {
  readonly name: string;
  /** What it compares, and what it does about a difference. */
  readonly does: string;
}

const CONTROLLERS: Readonly<Record<string, AboutController>> = {
  'deployment-controller': {
    name: phrase('Deployment'),
    does: phrase(
      'Makes a ReplicaSet for each version of an app, and scales the old one down and the new one up, a few pods at a time. It makes no pods itself.',
    ),
  },
  'replicaset-controller': {
    name: phrase('ReplicaSet'),
    does: phrase(
      'Counts the pods of each ReplicaSet, makes those that are missing and deletes those that are too many. Where they run is none of its business.',
    ),
  },
  'daemon-set-controller': {
    name: phrase('DaemonSet'),
    does: phrase('Sees to it that each node that is meant has its pod of a DaemonSet, and no other has one.'),
  },
  'statefulset-controller': {
    name: phrase('StatefulSet'),
    does: phrase(
      'Gives each number of a StatefulSet its pod and its claims. It never makes a pod while another of that name may still run.',
    ),
  },
  'job-controller': {
    name: phrase('Job'),
    does: phrase(
      'Makes the pods of each Job and counts how they end. A finalizer keeps each pod until it has been counted.',
    ),
  },
  'cronjob-controller': {
    name: phrase('CronJob'),
    does: phrase('Makes a Job when a time of a schedule has come, and deletes the oldest that have ended.'),
  },
  'horizontal-pod-autoscaler-controller': {
    name: phrase('Autoscaler'),
    does: phrase(
      'Reads every 15 seconds what pods use, and sets the replicas of their workload. It makes no pods itself.',
    ),
  },
  'ttl-after-finished-controller': {
    name: phrase('TTL'),
    does: phrase('Deletes a finished Job when its time to live is over.'),
  },
  'replicationcontroller-controller': {
    name: phrase('Replication'),
    does: phrase('Does for ReplicationControllers what the ReplicaSet controller does for ReplicaSets.'),
  },
  'endpoints-controller': {
    name: phrase('Endpoints'),
    does: phrase('Lists the pods behind each Service in the older form, for programs that do not read EndpointSlices.'),
  },
  'endpointslice-mirroring-controller': {
    name: phrase('Mirroring'),
    does: phrase(
      'Copies Endpoints that somebody has written by hand into EndpointSlices, so that kube-proxy sees them.',
    ),
  },
  'certificatesigningrequest-signing-controller': {
    name: phrase('Certificate signing'),
    does: phrase('Issues the certificate for a request that has been approved.'),
  },
  'cloud-node-controller': {
    name: phrase('Cloud node'),
    does: phrase(
      'Asks the cloud which machine a new node is, writes its zone, type and addresses into the Node, and takes off the taint that kept pods away.',
    ),
  },
  'cloud-node-lifecycle-controller': {
    name: phrase('Cloud node lifecycle'),
    does: phrase(
      'Asks the cloud about every node that is not ready. If its machine is gone, it deletes the Node; if it is only off, it taints it.',
    ),
  },
  'service-controller': {
    name: phrase('Service'),
    does: phrase(
      'Orders a load balancer for each Service of type LoadBalancer, keeps its ports and nodes up to date, and has it deleted before the Service goes.',
    ),
  },
  'route-controller': {
    name: phrase('Route'),
    does: phrase(
      'Checks every ten seconds that the cloud has a route to the pods of each node, and says in the Node when it has none.',
    ),
  },
  'endpointslice-controller': {
    name: phrase('EndpointSlice'),
    does: phrase('Writes down which pods stand behind each Service, with their addresses and whether they are ready.'),
  },
  'node-lifecycle-controller': {
    name: phrase('Node lifecycle'),
    does: phrase(
      'Listens for the reports of all nodes. One that has been silent for too long is marked Unknown and gets a taint, and its pods count as not ready.',
    ),
  },
  'taint-eviction-controller': {
    name: phrase('Taint eviction'),
    does: phrase(
      'Deletes pods from nodes with a NoExecute taint, when the time for which they tolerate it is over: mostly five minutes.',
    ),
  },
  'garbage-collector-controller': {
    name: phrase('Garbage collector'),
    does: phrase(
      'Deletes what has lost its owner: the pods of a ReplicaSet that is gone, the ReplicaSets of a Deployment.',
    ),
  },
  'pod-garbage-collector-controller': {
    name: phrase('Pod garbage collector'),
    does: phrase('Removes pods that have ended if there are too many of them, and pods of nodes that no longer exist.'),
  },
  'persistentvolume-controller': {
    name: phrase('PersistentVolume'),
    does: phrase(
      'Binds each claim to a volume that fits, or asks a provisioner for one. It releases a volume whose claim is gone.',
    ),
  },
  'pvc-protection-controller': {
    name: phrase('Claim protection'),
    does: phrase('Keeps a deleted claim until no pod on a node uses it.'),
  },
  'pv-protection-controller': {
    name: phrase('Volume protection'),
    does: phrase('Keeps a deleted volume while it is bound to a claim.'),
  },
  'ephemeral-volume-controller': {
    name: phrase('Ephemeral volume'),
    does: phrase('Makes the claims that a pod describes in its own spec. They go with the pod.'),
  },
  'expand-controller': {
    name: phrase('Volume expansion'),
    does: phrase('Notices claims that ask for more than they have. Growing the volume is up to its driver.'),
  },
  'attachdetach-controller': {
    name: phrase('Attach/detach'),
    does: phrase(
      'Has each disk attached to the node of its pod, and detached when the kubelet lets go. For a silent node it waits six minutes.',
    ),
  },
  'csi-provisioner': {
    name: phrase('Disk provisioner'),
    does: phrase(
      'Orders a disk from the cloud for each claim, and deletes it afterwards. In a real cluster it is part of the CSI driver’s own pod.',
    ),
  },
  'csi-attacher': {
    name: phrase('Disk attacher'),
    does: phrase(
      'Asks the cloud to attach and detach disks, as VolumeAttachments say. In a real cluster it is part of the CSI driver’s own pod.',
    ),
  },
  'csi-resizer': {
    name: phrase('Disk resizer'),
    does: phrase(
      'Asks the cloud to enlarge the disk of a claim that wants more. In a real cluster it is part of the CSI driver’s own pod.',
    ),
  },
  'namespace-controller': {
    name: phrase('Namespace'),
    does: phrase('Empties a namespace that is deleted: everything in it goes first, then the namespace itself.'),
  },
  'node-ipam-controller': {
    name: phrase('Node IPAM'),
    does: phrase('Gives each new node a range of addresses of its own for its pods.'),
  },
  'serviceaccount-controller': {
    name: phrase('ServiceAccount'),
    does: phrase('Makes the account "default" in every namespace, so that pods have a name to speak under.'),
  },
  'root-ca-certificate-publisher-controller': {
    name: phrase('Root CA publisher'),
    does: phrase('Puts the certificate by which pods know the API server into every namespace.'),
  },
  'resourcequota-controller': {
    name: phrase('Quota'),
    does: phrase('Counts what is used in each namespace that has a quota, so that the API server knows what is left.'),
  },
  'disruption-controller': {
    name: phrase('Disruption'),
    does: phrase('Works out how many pods of an app may be taken away on purpose just now, for PodDisruptionBudgets.'),
  },
};

/** One that is not listed is called by its own name. */
export function aboutController(id: string): AboutController {
  const known = CONTROLLERS[id];
  if (known !== undefined) return known;
  const words = id.replace(/-controller$/, '').replaceAll('-', ' ');
  return {
    name: words.charAt(0).toUpperCase() + words.slice(1),
    does: phrase(
      'One of the controllers: it compares what is asked for with what is there, and makes requests about the difference.',
    ),
  };
}
