/** The controllers that run in a controller manager, by their upstream names. */
interface AboutController {
  readonly name: string;
  /** What it compares, and what it does about a difference. */
  readonly does: string;
}

const CONTROLLERS: Readonly<Record<string, AboutController>> = {
  'deployment-controller': {
    name: 'Deployment',
    does: 'Makes a ReplicaSet for each version of an app, and moves pods from the old one to the new one a few at a time. It makes no pods itself.',
  },
  'replicaset-controller': {
    name: 'ReplicaSet',
    does: 'Counts the pods of each ReplicaSet, makes those that are missing and deletes those that are too many. Where they run is none of its business.',
  },
  'daemon-set-controller': {
    name: 'DaemonSet',
    does: 'Sees to it that each node that is meant has its pod of a DaemonSet, and no other has one.',
  },
  'statefulset-controller': {
    name: 'StatefulSet',
    does: 'Gives each number of a StatefulSet its pod and its claims. It never makes a pod while another of that name may still run.',
  },
  'job-controller': {
    name: 'Job',
    does: 'Makes the pods of each Job and counts how they end. A finalizer keeps each pod until it has been counted.',
  },
  'cronjob-controller': {
    name: 'CronJob',
    does: 'Makes a Job when a time of a schedule has come, and deletes the oldest that have ended.',
  },
  'horizontal-pod-autoscaler-controller': {
    name: 'Autoscaler',
    does: 'Reads every 15 seconds what pods use, and sets the replicas of their workload. It makes no pods itself.',
  },
  'ttl-after-finished-controller': {
    name: 'TTL',
    does: 'Deletes a finished Job when its time to live is over.',
  },
  'replicationcontroller-controller': {
    name: 'Replication',
    does: 'Does for ReplicationControllers what the ReplicaSet controller does for ReplicaSets.',
  },
  'endpoints-controller': {
    name: 'Endpoints',
    does: 'Lists the pods behind each Service in the older form, for programs that do not read EndpointSlices.',
  },
  'endpointslice-mirroring-controller': {
    name: 'Mirroring',
    does: 'Copies Endpoints that somebody has written by hand into EndpointSlices, so that kube-proxy sees them.',
  },
  'certificatesigningrequest-signing-controller': {
    name: 'Certificate signing',
    does: 'Issues the certificate for a request that has been approved.',
  },
  'endpointslice-controller': {
    name: 'EndpointSlice',
    does: 'Writes down which pods stand behind each Service, with their addresses and whether they are ready.',
  },
  'node-lifecycle-controller': {
    name: 'Node lifecycle',
    does: 'Listens for the reports of all nodes. One that has been silent for too long is marked Unknown and gets a taint, and its pods count as not ready.',
  },
  'taint-eviction-controller': {
    name: 'Taint eviction',
    does: 'Deletes pods from nodes with a NoExecute taint, when the time for which they tolerate it is over: mostly five minutes.',
  },
  'garbage-collector-controller': {
    name: 'Garbage collector',
    does: 'Deletes what has lost its owner: the pods of a ReplicaSet that is gone, the ReplicaSets of a Deployment.',
  },
  'pod-garbage-collector-controller': {
    name: 'Pod garbage collector',
    does: 'Removes pods that have ended if there are too many of them, and pods of nodes that no longer exist.',
  },
  'persistentvolume-controller': {
    name: 'PersistentVolume',
    does: 'Binds each claim to a volume that fits, or asks a provisioner for one. It releases a volume whose claim is gone.',
  },
  'pvc-protection-controller': {
    name: 'Claim protection',
    does: 'Keeps a deleted claim until no pod on a node uses it.',
  },
  'pv-protection-controller': {
    name: 'Volume protection',
    does: 'Keeps a deleted volume while it is bound to a claim.',
  },
  'ephemeral-volume-controller': {
    name: 'Ephemeral volume',
    does: 'Makes the claims that a pod describes in its own spec. They go with the pod.',
  },
  'expand-controller': {
    name: 'Volume expansion',
    does: 'Notices claims that ask for more than they have. Growing the volume is up to its driver.',
  },
  'attachdetach-controller': {
    name: 'Attach/detach',
    does: 'Has each disk attached to the node of its pod, and detached when the kubelet lets go. For a silent node it waits six minutes.',
  },
  'csi-provisioner': {
    name: 'Disk provisioner',
    does: 'Orders a disk from the cloud for each claim, and deletes it afterwards. In a real cluster it is part of the CSI driver’s own pod.',
  },
  'csi-attacher': {
    name: 'Disk attacher',
    does: 'Asks the cloud to attach and detach disks, as VolumeAttachments say. In a real cluster it is part of the CSI driver’s own pod.',
  },
  'csi-resizer': {
    name: 'Disk resizer',
    does: 'Asks the cloud to enlarge the disk of a claim that wants more. In a real cluster it is part of the CSI driver’s own pod.',
  },
  'namespace-controller': {
    name: 'Namespace',
    does: 'Empties a namespace that is deleted: everything in it goes first, then the namespace itself.',
  },
  'node-ipam-controller': {
    name: 'Node IPAM',
    does: 'Gives each new node a range of addresses of its own for its pods.',
  },
  'serviceaccount-controller': {
    name: 'ServiceAccount',
    does: 'Makes the account "default" in every namespace, so that pods have a name to speak under.',
  },
  'root-ca-certificate-publisher-controller': {
    name: 'Root CA publisher',
    does: 'Puts the certificate by which pods know the API server into every namespace.',
  },
  'resourcequota-controller': {
    name: 'Quota',
    does: 'Counts what is used in each namespace that has a quota, so that the API server knows what is left.',
  },
  'disruption-controller': {
    name: 'Disruption',
    does: 'Works out how many pods of an app may be taken away on purpose just now, for PodDisruptionBudgets.',
  },
};

/** One that is not listed is called by its own name. */
export function aboutController(id: string): AboutController {
  const known = CONTROLLERS[id];
  if (known !== undefined) return known;
  const words = id.replace(/-controller$/, '').replaceAll('-', ' ');
  return {
    name: words.charAt(0).toUpperCase() + words.slice(1),
    does: 'One of the controllers: it compares what is asked for with what is there, and makes requests about the difference.',
  };
}
