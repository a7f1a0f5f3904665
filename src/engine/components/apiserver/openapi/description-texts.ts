/** The project's own words for the types and fields that people look up: `Struct`, `Struct.field`, or `.field` of any. */
export const DESCRIPTION_TEXTS = `
.apiVersion APIVersion defines the group and version of the schema that the object is written in.
.kind The type of the object, in CamelCase.
.metadata Standard object's metadata: its name, namespace, labels and what else every object has.
ObjectMeta.creationTimestamp CreationTimestamp is a timestamp that the API server sets when it first stores the object.
.spec The state that is asked for.
.conditions The latest observations, one of each type.
.observedGeneration The generation of the spec that this status is about.
.minReadySeconds How long a new pod has to be ready before it counts as available. Defaults to 0.
.revisionHistoryLimit How many old revisions are kept for a rollback. Defaults to 10.
.template What each new pod is made from.
.updateStrategy How pods are replaced when the template changes.
.accessModes How the volume can be mounted: ReadWriteOnce, ReadOnlyMany, ReadWriteMany or ReadWriteOncePod.
.storageClassName The StorageClass. A claim binds only to a volume of the same class.
.runAsUser The user id of the process. Defaults to that of the image.
.runAsNonRoot If true, the kubelet refuses to start a container that would run as root.
.topologyKey The node label whose values tell places apart, such as hosts or zones.
.requiredDuringSchedulingIgnoredDuringExecution Rules that a node must meet. Pods that already run are not moved.
.preferredDuringSchedulingIgnoredDuringExecution Rules that raise a node's score by their weight.
.roleRef The role that is granted. Cannot be changed.
.subjects The users, groups and service accounts that get the role.
ObjectMeta.name Unique among objects of this kind in the namespace. Cannot be changed.
ObjectMeta.generateName Without a name, the server makes one from this prefix.
ObjectMeta.namespace The namespace that the object lives in.
ObjectMeta.labels Keys and values by which selectors find the object.
ObjectMeta.annotations Keys and values for tools and people. Selectors do not see them.
ObjectMeta.finalizers A deleted object stays until this list is empty.
ObjectMeta.ownerReferences When all of these owners are gone, the object is collected.
ObjectMeta.resourceVersion Changes with every write. An update that names an older one is refused.
ObjectMeta.uid Tells this object from earlier ones of the same name.
LabelSelector.matchLabels Labels that all have to be there, with these values.
LabelSelector.matchExpressions Further requirements: In, NotIn, Exists, DoesNotExist.
Pod One or more containers that run together on one node and share an address.
PodSpec.containers The containers of the pod, at least one. None can be added or removed later.
PodSpec.initContainers Run one after another before the containers start. With restartPolicy Always one stays, as a sidecar.
PodSpec.ephemeralContainers Added to a running pod for debugging, and never restarted.
PodSpec.volumes Directories that the containers can mount.
PodSpec.restartPolicy When the kubelet restarts a container that has ended. Defaults to Always.
PodSpec.nodeName The node of the pod. The scheduler sets it; a pod that has one is not scheduled.
PodSpec.nodeSelector Labels that the node must have.
PodSpec.affinity Which nodes the pod wants, and which pods it wants to be near or far from.
PodSpec.tolerations The taints that do not keep the pod away from a node.
PodSpec.topologySpreadConstraints How evenly such pods are spread over nodes or zones.
PodSpec.serviceAccountName The identity of the pod towards the API server.
PodSpec.terminationGracePeriodSeconds Time between SIGTERM and SIGKILL. Defaults to 30.
PodSpec.priorityClassName The PriorityClass. A pod may preempt those of lower priority.
PodSpec.hostNetwork If true, the pod uses the node's network and address.
PodSpec.dnsPolicy Which name server the pod asks. Defaults to ClusterFirst.
PodSpec.imagePullSecrets Secrets with credentials for registries.
PodSpec.securityContext Users, groups and restrictions for all containers.
Container A program that runs from an image, inside a pod.
Container.name Unique within the pod.
Container.image The image to run.
Container.imagePullPolicy When the image is pulled. Defaults to Always for :latest, otherwise IfNotPresent.
Container.command Replaces the image's ENTRYPOINT. No shell is involved.
Container.args Replaces the image's CMD.
Container.env Environment variables, read when the container starts.
Container.envFrom ConfigMaps and Secrets whose keys all become environment variables.
Container.ports Ports that the container listens on. Those not listed are reachable too.
Container.resources CPU and memory that the container needs, and may use at most.
Container.resizePolicy Whether a change of CPU or memory restarts the container.
Container.volumeMounts Where volumes of the pod appear in the container.
Container.livenessProbe When this check keeps failing, the kubelet restarts the container.
Container.readinessProbe While this check fails, Services send the pod no traffic.
Container.startupProbe The other probes wait until this one has passed. If it keeps failing, the container is restarted.
Container.lifecycle Hooks that run after the start and before the stop.
Container.securityContext User, privileges and restrictions. Overrides those of the pod.
ResourceRequirements.requests What the scheduler reserves on the node. Defaults to the limits.
ResourceRequirements.limits Above its limit CPU is throttled; above its memory limit a container is killed.
ContainerPort.containerPort The port on which the program in the container listens.
ContainerPort.name A name that Services and probes can use instead of the number.
.protocol TCP, UDP or SCTP. Defaults to TCP.
EnvVar.name The name of the environment variable.
EnvVar.value Its value, always a string: put numbers and true or false in quotes.
EnvVar.valueFrom Takes the value from a key of a ConfigMap or a Secret, or from a field of the pod.
EnvVarSource.configMapKeyRef One key of a ConfigMap.
EnvVarSource.secretKeyRef One key of a Secret.
EnvVarSource.fieldRef A field of the pod, such as metadata.name.
EnvFromSource.configMapRef A ConfigMap whose keys all become variables.
EnvFromSource.secretRef A Secret whose keys all become variables.
ConfigMapEnvSource.name The name of the ConfigMap, in the pod's namespace.
SecretEnvSource.name The name of the Secret, in the pod's namespace.
ConfigMapKeySelector.name The name of the ConfigMap, in the pod's namespace.
ConfigMapKeySelector.key The key whose value is taken.
SecretKeySelector.name The name of the Secret, in the pod's namespace.
SecretKeySelector.key The key whose value is taken.
VolumeMount.name The name of one of the pod's volumes.
VolumeMount.mountPath The directory in the container where the volume appears.
VolumeMount.readOnly If true, the container cannot write to it.
VolumeMount.subPath Mounts only this file or directory of the volume. It is not updated later.
Volume.name The name by which containers mount it.
ConfigMapVolumeSource.name The name of the ConfigMap, in the pod's namespace.
SecretVolumeSource.secretName The name of the Secret, in the pod's namespace.
PersistentVolumeClaimVolumeSource.claimName The name of the claim, in the pod's namespace.
PersistentVolumeClaimSpec.resources How much storage is needed.
VolumeResourceRequirements.requests The least size, as in storage: 1Gi.
PodTemplateSpec.metadata The labels and annotations of each pod. The selector has to match these labels.
PodTemplateSpec.spec The spec of each pod, with its containers.
HTTPGetAction.path The path that is requested.
HTTPGetAction.port Number or name of the container's port.
TCPSocketAction.port Number or name of the container's port.
ExecAction.command The program and its arguments. No shell is involved.
Probe A check that the kubelet repeats on a container.
Probe.exec Runs a command in the container. Exit code 0 passes.
Probe.grpc Calls the gRPC health service.
Probe.httpGet Sends a GET request. A status from 200 to 399 passes.
Probe.tcpSocket Passes when the port takes a connection.
Probe.failureThreshold Failures in a row until the probe counts as failed. Defaults to 3.
Probe.successThreshold Passes in a row until it counts as passed again. Defaults to 1; only readiness may have more.
Probe.initialDelaySeconds Time from the container's start to the first check.
Probe.periodSeconds Time between checks. Defaults to 10.
Probe.timeoutSeconds How long one check may take. Defaults to 1.
Probe.terminationGracePeriodSeconds Replaces the pod's grace period when this probe ends the container.
Toleration.key The key of the taint. Empty, with operator Exists, matches all.
Toleration.operator Equal compares the value, Exists does not. Defaults to Equal.
Toleration.effect The effect to tolerate. Empty matches all.
Toleration.tolerationSeconds How long the pod stays after a NoExecute taint. Without it, for ever.
Volume.emptyDir An empty directory that lives as long as the pod.
Volume.configMap The keys of a ConfigMap, as files.
Volume.secret The keys of a Secret, as files.
Volume.hostPath A file or directory of the node.
Volume.persistentVolumeClaim The storage that a claim is bound to.
Deployment Keeps a number of equal pods running, and replaces them step by step when their template changes.
DeploymentSpec.replicas How many pods there should be. Defaults to 1.
DeploymentSpec.selector Which pods belong to it. Has to match the template's labels, and cannot be changed.
DeploymentSpec.strategy How old pods are replaced by new ones.
DeploymentSpec.paused While true, a changed template starts no rollout.
DeploymentSpec.progressDeadlineSeconds After so long without progress a rollout is reported as failed. Defaults to 600.
DeploymentStrategy.type RollingUpdate, the default, replaces a few pods at a time. Recreate ends all old ones first.
DeploymentStrategy.rollingUpdate How fast a rolling update may go.
RollingUpdateDeployment.maxSurge How many pods there may be above replicas. Defaults to 25%, rounded up.
RollingUpdateDeployment.maxUnavailable How many of the replicas may be unavailable. Defaults to 25%, rounded down.
ReplicaSet Keeps a number of equal pods running.
DaemonSet Runs one pod on every node that fits.
StatefulSet Runs pods that each keep their name and their storage.
StatefulSetSpec.serviceName The headless Service under which each pod has a DNS name.
StatefulSetSpec.volumeClaimTemplates Each pod gets claims of its own from these.
StatefulSetSpec.replicas How many pods there should be. They are numbered from 0.
StatefulSetSpec.selector Which pods belong to it. Has to match the template's labels, and cannot be changed.
Job Runs pods until enough of them have succeeded.
JobSpec.completions How many pods have to succeed.
JobSpec.parallelism How many pods may run at once.
JobSpec.backoffLimit Retries until the Job has failed. Defaults to 6.
JobSpec.activeDeadlineSeconds The Job fails when it has been active for so long.
JobSpec.ttlSecondsAfterFinished The Job is deleted so long after it has finished.
CronJob Creates Jobs on a schedule.
CronJobSpec.schedule Minute, hour, day of the month, month, day of the week.
CronJobSpec.concurrencyPolicy What happens when the last Job still runs. Defaults to Allow.
CronJobSpec.jobTemplate What each Job is made from.
Service One name and address for a changing set of pods.
ServiceSpec.selector The labels of the pods that get the traffic.
ServiceSpec.ports The ports that it offers.
ServiceSpec.type From where it can be reached. Defaults to ClusterIP: from inside the cluster.
ServiceSpec.clusterIP Its virtual address. With None it is headless: DNS gives the pods' addresses.
ServiceSpec.externalTrafficPolicy With Local, a node sends outside traffic only to its own pods, and keeps the client's address.
ServiceSpec.sessionAffinity With ClientIP, a client keeps getting the same pod.
ServicePort.name Needed when the Service has several ports.
ServicePort.port The port of the Service.
ServicePort.targetPort Number or name of the port on the pods. Defaults to port.
ServicePort.nodePort The port on every node, from 30000 to 32767.
EndpointSlice Some of the addresses behind a Service.
Ingress Rules by which a controller sends HTTP requests to Services.
NetworkPolicy Says which connections to and from some pods are allowed.
IngressSpec.ingressClassName The class of the controller that serves it.
IngressSpec.rules Which requests go to which Service.
IngressRule.host The host name that a request must have. Without it, any.
IngressRule.http The paths of this host.
HTTPIngressRuleValue.paths Each path with its Service. The longest match wins.
HTTPIngressPath.path The path of the request, beginning with a slash.
HTTPIngressPath.pathType Prefix also matches everything below the path. Exact does not.
HTTPIngressPath.backend Where the matching requests go.
IngressBackend.service A Service in the same namespace.
IngressServiceBackend.name The name of the Service.
IngressServiceBackend.port The port of the Service, by number or by name.
NetworkPolicySpec.podSelector The pods that the policy applies to. Empty, it means all pods of the namespace.
NetworkPolicySpec.policyTypes Ingress for incoming connections, Egress for outgoing ones. What no rule allows is then denied.
NetworkPolicySpec.ingress Rules that each allow some incoming connections.
NetworkPolicySpec.egress Rules that each allow some outgoing connections.
NetworkPolicyIngressRule.from Who may connect. Any one entry is enough.
NetworkPolicyIngressRule.ports The ports of the pod that may be used. Without it, all.
NetworkPolicyEgressRule.to Where the pods may connect to. Any one entry is enough.
NetworkPolicyPeer.podSelector Pods with these labels, in the policy's namespace unless a namespaceSelector stands beside it.
NetworkPolicyPeer.namespaceSelector Pods in the namespaces that have these labels.
ConfigMap.data The settings, as keys and values. Values are strings: put numbers in quotes.
ConfigMap Settings that pods read as files or environment variables.
Secret Passwords, keys and tokens for pods.
Secret.data Values in base64, which is no encryption.
Secret.stringData Values as plain text. They are merged into data and never read back.
Namespace A scope for names, quotas and permissions.
Node A machine that runs pods.
NodeSpec.taints Keep away pods that do not tolerate them.
NodeSpec.unschedulable If true, no new pods are scheduled here.
PersistentVolume A piece of storage that outlives pods.
PersistentVolumeClaim A request for storage, which is bound to one PersistentVolume.
StorageClass Says who makes volumes on demand, and how.
ServiceAccount An identity for programs in pods.
Role Permissions within one namespace.
Role.rules What is allowed. Rules only add permissions.
PolicyRule.apiGroups The groups of the resources: "" for pods and Services, apps for Deployments.
PolicyRule.resources The types in the plural, such as pods, or pods/log for a subresource.
PolicyRule.verbs What may be done: get, list, watch, create, update, patch or delete.
PolicyRule.resourceNames Limits the rule to the objects of these names.
Subject.kind User, Group or ServiceAccount.
Subject.name The name of the user, the group or the service account.
Subject.namespace The namespace of a service account.
RoleRef.apiGroup Always rbac.authorization.k8s.io.
RoleRef.kind Role or ClusterRole.
RoleRef.name The name of the role.
ClusterRole Permissions that can be granted in any namespace, or cluster-wide.
RoleBinding Grants a role within one namespace.
ClusterRoleBinding Grants a ClusterRole everywhere.
ResourceQuota Limits what a namespace may use in total.
LimitRange Defaults and bounds for the resources of each pod in a namespace.
PodDisruptionBudget Limits how many pods of an application may be evicted at once.
HorizontalPodAutoscalerSpec.scaleTargetRef The workload whose replicas it sets.
HorizontalPodAutoscalerSpec.minReplicas It never asks for fewer pods. Defaults to 1.
HorizontalPodAutoscalerSpec.maxReplicas It never asks for more pods.
HorizontalPodAutoscalerSpec.metrics What is measured, and the value that it should have.
MetricTarget.averageUtilization The average usage of the pods, in percent of their requests.
HorizontalPodAutoscaler Sets the number of replicas from measured load.`;
