lesson: 2
revision: 3
title: Practice exam for the CKA
description: Twenty tasks on running and repairing a cluster. It is unofficial, and its tasks are our own.
minutes: 120
cluster: { version: '1.36', workers: 4, knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  user: [ana, bo, chidi, dara, emil]
  broken: [kind-worker3, kind-worker4]
  serviced: [kind-worker3, kind-worker4]
  node: [kind-worker, kind-worker2]
  code: 1000..9999
  port: 8000..8999
  nodePort: 30010..30080
  percent: [50, 60, 70, 80]
  most: 4..8
  window: [30, 45, 60, 90]
  priority: [{ highest: 5000, wanted: 4999 }, { highest: 70000, wanted: 69999 }, { highest: 1200, wanted: 1199 }]
  class: [keep, durable, archive]
  size: [1Gi, 2Gi, 3Gi]
  domain: [example.com, example.org, example.net]
  disk: [ssd, nvme]
  memory: [32Mi, 48Mi, 64Mi]
  day: [monday, tuesday, friday, sunday]
stops:
  - name: Practice exam for the CKA
    intro: This exam follows the public curriculum of the Certified Kubernetes Administrator. It is unofficial, and neither the CNCF nor the Linux Foundation has any part in it. All tasks use one cluster, and `ssh NODE` opens a root shell on any of its nodes.
    # Two workers are kept free of the other tasks' pods, because their own tasks take them out of service.
    prepare:
      - kubectl taint nodes $broken $serviced pool=spare:NoSchedule
    exam:
      minutes: 120
      pass: 66
      tasks:
        - title: Give a user access
          domain: cka/architecture
          points: 4
          lessons: [rbac, forbidden, wrong-group]
          text: |
            The user `$user` joins the on-call team. Grant these permissions, and no others.
            - In the namespace `alder`: get, list and patch Deployments.
            - In the whole cluster: list nodes.
          prepare: [kubectl create namespace alder]
          checks:
            - text: '`$user` may get, list and patch Deployments in `alder`, and nowhere else.'
              until:
                - { objects: RoleBinding, namespace: alder }
                - { can: get deployments, as: $user, namespace: alder }
                - { can: list deployments, as: $user, namespace: alder }
                - { can: patch deployments, as: $user, namespace: alder }
                - { can: delete deployments, as: $user, namespace: alder, count: 0 }
                - { can: create deployments, as: $user, namespace: alder, count: 0 }
                - { can: list pods, as: $user, namespace: alder, count: 0 }
                - { can: list deployments, as: $user, count: 0 }
            - text: '`$user` may list nodes, and has no further permissions.'
              until:
                - { objects: ClusterRoleBinding, where: { subjects.*.name: $user } }
                - { can: list nodes, as: $user }
                - { canBeyond: 'get,list,patch deployments; list nodes', as: $user, namespace: '*', count: 0 }
          solution:
            - kubectl create role on-call -n alder --verb=get,list,patch --resource=deployments
            - kubectl create rolebinding on-call -n alder --role=on-call --user=$user
            - kubectl create clusterrole list-nodes --verb=list --resource=nodes
            - kubectl create clusterrolebinding list-nodes --clusterrole=list-nodes --user=$user

        - title: Bring a node back
          domain: cka/troubleshooting
          points: 8
          lessons: [wrong-kubelet, kubelet]
          text: |
            The node `$broken` is not ready. Find out why, and fix it.
          prepare:
            - ssh $broken 'sed -i s#pki/ca.crt#pki/cluster-ca.crt# /var/lib/kubelet/config.yaml; systemctl restart kubelet'
            - wait: { objects: Node/$broken, where: { status.conditions.Ready.status: Unknown } }
          checks:
            - text: The node is ready.
              until: [{ objects: Node/$broken, where: { status.conditions.Ready.status: true } }, { running: kubelet, node: $broken }]
          solution:
            - ssh $broken journalctl -u kubelet -n 5
            - ssh $broken 'sed -i s#pki/cluster-ca.crt#pki/ca.crt# /var/lib/kubelet/config.yaml; systemctl restart kubelet'

        - title: Scale with the load
          domain: cka/workloads
          points: 4
          lessons: [autoscaling, unknown-target]
          text: |
            Create a HorizontalPodAutoscaler `$app` for the Deployment `$app` in the namespace `brook`.
            - It keeps between 2 and $most pods, and aims at $percent % of their CPU request.
            - It waits $window seconds before it scales down.
            - It has to be able to compute the current value.
          prepare:
            - apply: metrics-server.yaml
            - kubectl create namespace brook
            - kubectl create deployment $app -n brook --image=nginx:1.27
          checks:
            - text: The autoscaler has the right target, minimum and maximum.
              until: { objects: HorizontalPodAutoscaler/$app, namespace: brook, where: { spec.scaleTargetRef.name: $app, spec.minReplicas: 2, spec.maxReplicas: $most, spec.metrics.*.resource: { has: { name: cpu, target.averageUtilization: $percent } } } }
            - text: It has a stabilization window of $window seconds for scaling down.
              until: { objects: HorizontalPodAutoscaler/$app, namespace: brook, where: { spec.behavior.scaleDown.stabilizationWindowSeconds: $window } }
            - text: The pods have a CPU request, so that it can work.
              until: [{ objects: HorizontalPodAutoscaler/$app, namespace: brook }, { pods: app=$app, namespace: brook, are: ready, where: { spec.containers.0.resources.requests.cpu: { above: 0 } } }]
          solution:
            - kubectl set resources deployment $app -n brook --requests=cpu=100m
            - kubectl autoscale deployment $app -n brook --min=2 --max=$most --cpu=$percent%
            - kubectl patch hpa $app -n brook -p '{"spec":{"behavior":{"scaleDown":{"stabilizationWindowSeconds":$window}}}}'

        - title: Add a default StorageClass
          domain: cka/storage
          points: 5
          lessons: [storage-classes, volumes, unbound-claim]
          text: |
            Create a StorageClass `$class` that uses the same provisioner as the existing one.
            - Its volumes are kept when their claim is deleted, and are created only once a pod needs them.
            - Make it the only default class.
          checks:
            - text: The class has the right provisioner, reclaim policy and binding mode.
              until: { objects: StorageClass/$class, where: { provisioner: rancher.io/local-path, reclaimPolicy: Retain, volumeBindingMode: WaitForFirstConsumer } }
            - text: It is the only default class.
              until:
                - { objects: StorageClass/$class, where: { metadata.annotations.storageclass.kubernetes.io/is-default-class: true } }
                - { objects: StorageClass, where: { metadata.annotations.storageclass.kubernetes.io/is-default-class: true }, count: 1 }
          solution:
            - write:
                class.yaml: |
                  apiVersion: storage.k8s.io/v1
                  kind: StorageClass
                  metadata:
                    name: $class
                    annotations:
                      storageclass.kubernetes.io/is-default-class: "true"
                  provisioner: rancher.io/local-path
                  reclaimPolicy: Retain
                  volumeBindingMode: WaitForFirstConsumer
            - kubectl apply -f class.yaml
            - kubectl annotate storageclass standard storageclass.kubernetes.io/is-default-class=false --overwrite

        - title: Route with a Gateway
          domain: cka/networking
          points: 7
          lessons: [canary, ingress, ingress-503]
          text: |
            The Gateway API and a controller for it are installed. In the namespace `cove`, publish two Services for the host `www.$domain`.
            - Create a Gateway `web` with an HTTP listener on port 80.
            - Create an HTTPRoute `web` that sends `/api`, and everything below it, to the Service `api`, and all other paths to `pages`.
          prepare:
            - kubectl apply -f ~/examples/install/gateway-api.yaml
            - kubectl create namespace cove
            - kubectl create deployment api -n cove --image=hashicorp/http-echo:1.0 -- /http-echo -text=from-api
            - kubectl create deployment pages -n cove --image=hashicorp/http-echo:1.0 -- /http-echo -text=from-pages
            - kubectl create service clusterip api -n cove --tcp=$port:5678 && kubectl create service clusterip pages -n cove --tcp=80:5678
            - wait: { objects: GatewayClass }
          checks:
            - text: The Gateway is programmed.
              until: { objects: Gateway/web, namespace: cove, where: { status.conditions.Programmed.status: true, spec.listeners: { has: { port: 80, protocol: HTTP } } } }
            - text: '`/api/orders` is answered by `api`.'
              until: [{ objects: HTTPRoute/web, namespace: cove }, { reaches: Gateway/cove/web/api/orders, host: www.$domain, contains: from-api }]
            - text: '`/about` is answered by `pages`, and only for that host.'
              until:
                - { objects: HTTPRoute/web, namespace: cove }
                - { reaches: Gateway/cove/web/about, host: www.$domain, contains: from-pages }
                - { reaches: Gateway/cove/web/about, host: other.$domain, count: 0 }
          solution:
            - kubectl get gatewayclasses
            - write:
                gateway.yaml: |
                  apiVersion: gateway.networking.k8s.io/v1
                  kind: Gateway
                  metadata: { name: web, namespace: cove }
                  spec:
                    gatewayClassName: orrery
                    listeners:
                      - { name: http, protocol: HTTP, port: 80 }
                  ---
                  apiVersion: gateway.networking.k8s.io/v1
                  kind: HTTPRoute
                  metadata: { name: web, namespace: cove }
                  spec:
                    parentRefs: [{ name: web }]
                    hostnames: [www.$domain]
                    rules:
                      - matches: [{ path: { type: PathPrefix, value: /api } }]
                        backendRefs: [{ name: api, port: $port }]
                      - backendRefs: [{ name: pages, port: 80 }]
            - kubectl apply -f gateway.yaml

        - title: Start an app that is stuck
          domain: cka/troubleshooting
          points: 7
          lessons: [debugging, reserved-node, missing-piece]
          text: |
            The Deployment `ledger` in the namespace `delta` has no running pod, for more than one reason. Get its pod ready without changing the Deployment.
            - Of the nodes, only `$node` has the kind of disk that it needs.
            - Its license key is `$code`.
          prepare:
            - kubectl create namespace delta
            - apply: |
                apiVersion: apps/v1
                kind: Deployment
                metadata: { name: ledger, namespace: delta }
                spec:
                  selector: { matchLabels: { app: ledger } }
                  template:
                    metadata: { labels: { app: ledger } }
                    spec:
                      nodeSelector: { disk: $disk }
                      containers:
                        - name: ledger
                          image: nginx:1.27
                          env: [{ name: LICENSE, valueFrom: { secretKeyRef: { name: ledger-license, key: key } } }]
          checks:
            - text: The pod is scheduled to `$node`, the only node with the label.
              until:
                - { pods: app=ledger, namespace: delta, node: $node }
                - { objects: Node, where: { metadata.labels.disk: $disk }, count: 1 }
                - { objects: Deployment/ledger, namespace: delta, where: { spec.template.spec.nodeSelector.disk: $disk, spec.template.spec.nodeName: { exists: false } } }
            - text: It is ready with its own image, and has its key from the Secret.
              until:
                - { pods: app=ledger, namespace: delta, are: ready, where: { spec.containers.0.image: 'nginx:1.27', spec.containers.0.env.LICENSE.valueFrom.secretKeyRef: { has: { name: ledger-license, key: key } } } }
                - { succeeds: kubectl exec deployment/ledger -n delta -- printenv LICENSE, contains: $code }
          solution:
            - kubectl label node $node disk=$disk
            - kubectl create secret generic ledger-license -n delta --from-literal=key=$code

        - title: Take a node out of service
          domain: cka/architecture
          points: 3
          lessons: [drains, blocked-drain, after-maintenance]
          text: |
            The node `$serviced` gets new memory tonight. Mark it as unschedulable, and remove all pods from it except those of DaemonSets. Their local data may be lost.
          prepare:
            - kubectl create namespace estuary
            - apply: |
                apiVersion: v1
                kind: Pod
                metadata: { name: scratch, namespace: estuary }
                spec:
                  nodeSelector: { kubernetes.io/hostname: $serviced }
                  tolerations: [{ key: pool, operator: Exists }]
                  containers: [{ name: web, image: 'nginx:1.27', volumeMounts: [{ name: tmp, mountPath: /tmp }] }]
                  volumes: [{ name: tmp, emptyDir: {} }]
          checks:
            - text: The node is cordoned.
              until: { objects: Node/$serviced, where: { spec.unschedulable: true } }
            - text: Only pods of DaemonSets are left on it.
              until: [{ objects: Node/$serviced }, { pods: all, namespace: '*', node: $serviced, where: { metadata.ownerReferences.*.kind: { not: DaemonSet } }, count: 0 }]
          solution:
            - kubectl drain $serviced --ignore-daemonsets --delete-emptydir-data --force

        - title: Let one namespace in
          domain: cka/networking
          points: 7
          lessons: [network-policy, walled-in]
          text: |
            The namespace `fen` denies all incoming connections, and that policy has to stay. Allow exactly this:
            - The pods with the label `role=web` in the namespace `glade` may connect to port 80 of the pod `api` in `fen`.
          prepare:
            - kubectl create namespace fen && kubectl create namespace glade
            - kubectl run api -n fen --image=nginx:1.27 --labels=app=$app
            - kubectl run admin -n fen --image=nginx:1.27 --labels=role=web
            - kubectl run web -n glade --image=busybox:1.36 --labels=role=web -- sleep infinity
            - kubectl run batch -n glade --image=busybox:1.36 --labels=role=batch -- sleep infinity
            - apply: |
                apiVersion: networking.k8s.io/v1
                kind: NetworkPolicy
                metadata: { name: deny-all, namespace: fen }
                spec: { podSelector: {}, policyTypes: [Ingress] }
          checks:
            - text: '`web` reaches `api` and still not `admin`, and `deny-all` is unchanged.'
              until:
                - { objects: NetworkPolicy/deny-all, namespace: fen, where: { spec.podSelector: { length: 0 }, spec.policyTypes: { contains: Ingress }, spec.ingress: { exists: false } } }
                - { objects: NetworkPolicy, namespace: fen, where: { spec.ingress.*.ports.*.port: 80 } }
                - { connects: 'Pod/fen/api:80', from: web, namespace: glade }
                - { connects: 'Pod/fen/admin:80', from: web, namespace: glade, count: 0 }
            - text: No other pod in `glade` reaches `api`, and neither does a pod with that label in another namespace.
              until:
                - { objects: NetworkPolicy, namespace: fen, count: 2.. }
                - { connects: 'Pod/fen/api:80', from: web, namespace: glade }
                - { connects: 'Pod/fen/api:80', from: batch, namespace: glade, count: 0 }
                - { connects: 'Pod/fen/api:80', from: admin, namespace: fen, count: 0 }
          solution:
            - write:
                allow.yaml: |
                  apiVersion: networking.k8s.io/v1
                  kind: NetworkPolicy
                  metadata: { name: allow-web, namespace: fen }
                  spec:
                    podSelector:
                      matchLabels: { app: $app }
                    ingress:
                      - from:
                          - namespaceSelector:
                              matchLabels: { kubernetes.io/metadata.name: glade }
                            podSelector:
                              matchLabels: { role: web }
                        ports: [{ port: 80 }]
            - kubectl apply -f allow.yaml

        - title: Set a priority and spread pods
          domain: cka/workloads
          points: 4
          lessons: [placement, scheduler, rollout-deadlock]
          text: |
            The Deployment `checkout` in the namespace `harbor` matters to the business.
            - Create a PriorityClass `business` whose value is one less than the highest that a user has defined, and give it to the pods.
            - Make sure that the scheduler never puts two of them on the same node. Both have to be ready.
          prepare:
            - kubectl create namespace harbor
            - kubectl create priorityclass critical --value=$highest && kubectl create priorityclass batch --value=100
            - kubectl create deployment checkout -n harbor --image=nginx:1.27 --replicas=2
          checks:
            - text: The class has the value $wanted.
              until: { objects: PriorityClass/business, where: { value: $wanted } }
            - text: Both pods are ready, and have the class.
              until: { pods: app=checkout, namespace: harbor, are: ready, count: 2, where: { spec.priorityClassName: business } }
            - text: Both have a required anti-affinity to each other.
              until:
                - { pods: app=checkout, namespace: harbor, are: ready, count: 2, where: { spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution: { has: { topologyKey: kubernetes.io/hostname, labelSelector: { length: 1.. } } } } }
                # A rule whose selector misses the pods lets more of them run than there are nodes.
                - { succeeds: kubectl scale deployment checkout -n harbor --replicas=6 && sleep 4 && kubectl get pods -n harbor -o yaml | grep anti-affinity }
          solution:
            - kubectl get priorityclasses
            - kubectl create priorityclass business --value=$wanted
            - write:
                spread.yaml: |
                  spec:
                    strategy:
                      rollingUpdate: { maxSurge: 0, maxUnavailable: 1 }
                    template:
                      spec:
                        priorityClassName: business
                        affinity:
                          podAntiAffinity:
                            requiredDuringSchedulingIgnoredDuringExecution:
                              - topologyKey: kubernetes.io/hostname
                                labelSelector:
                                  matchLabels: { app: checkout }
            - kubectl patch deployment checkout -n harbor --patch-file spread.yaml

        - title: Make a call succeed
          domain: cka/troubleshooting
          points: 7
          lessons: [dns, wrong-door, nameless]
          text: |
            In the namespace `isle`, the Deployment `client` calls `http://stock` and fails. There are two faults. Fix both, and keep that address.
          prepare:
            - kubectl create namespace isle
            - kubectl create deployment stock -n isle --image=hashicorp/http-echo:1.0 --port=$port -- /http-echo -text=in-stock -listen=:$port
            - kubectl expose deployment stock -n isle --port=80 --target-port=http
            - apply: |
                apiVersion: apps/v1
                kind: Deployment
                metadata: { name: client, namespace: isle }
                spec:
                  selector: { matchLabels: { app: client } }
                  template:
                    metadata: { labels: { app: client } }
                    spec:
                      dnsPolicy: Default
                      terminationGracePeriodSeconds: 1
                      containers: [{ name: client, image: 'busybox:1.36', command: [sh, -c, 'wget -q -T 2 -O- http://stock; sleep infinity'] }]
          checks:
            - text: The Service leads to the port on which the pod listens.
              until: { reaches: 'Service/isle/stock:80', from: kind-worker, contains: in-stock }
            - text: The client uses the cluster’s DNS server.
              until: [{ pods: app=client, namespace: isle, where: { metadata.ownerReferences: '*', spec.dnsPolicy: { not: Default } } }, { reaches: 'dns:stock', from: app=client, namespace: isle }]
          solution:
            - kubectl patch service stock -n isle -p '{"spec":{"ports":[{"port":80,"targetPort":$port}]}}'
            - kubectl patch deployment client -n isle -p '{"spec":{"template":{"spec":{"dnsPolicy":"ClusterFirst"}}}}'

        - title: Use a node’s directory
          domain: cka/storage
          points: 5
          lessons: [volumes, released-volume]
          text: |
            The directory `/srv/reports` on `$node` holds files that the pod `reader` in the namespace `jetty` needs. The pod waits for a claim `reports`.
            - Create a PersistentVolume `reports` of $size for that directory, with the class `manual`. Pods that use it must be scheduled to that node.
            - Create the claim.
          prepare:
            - kubectl create namespace jetty
            - ssh $node 'mkdir -p /srv/reports && echo $code > /srv/reports/total'
            - apply: |
                apiVersion: v1
                kind: Pod
                metadata: { name: reader, namespace: jetty }
                spec:
                  containers: [{ name: web, image: 'nginx:1.27', volumeMounts: [{ name: reports, mountPath: /reports }] }]
                  volumes: [{ name: reports, persistentVolumeClaim: { claimName: reports } }]
          checks:
            - text: The volume has the size and the class, and is tied to the node.
              until: { objects: PersistentVolume/reports, where: { spec.capacity.storage: $size, spec.storageClassName: manual, spec.nodeAffinity.required.nodeSelectorTerms.*.*.*.values: { contains: $node } } }
            - text: The claim is bound to it.
              until: { objects: PersistentVolumeClaim/reports, namespace: jetty, where: { status.phase: Bound, spec.volumeName: reports } }
            - text: The pod sees the files.
              until:
                - { file: /reports/total, in: reader, namespace: jetty, contains: $code }
                - { pods: reader, namespace: jetty, where: { spec.volumes.*.persistentVolumeClaim.claimName: reports } }
                - { objects: PersistentVolume, where: { status.phase: Bound, spec.*.path: { oneOf: [/srv/reports, /srv/reports/] } } }
          solution:
            - write:
                reports.yaml: |
                  apiVersion: v1
                  kind: PersistentVolume
                  metadata: { name: reports }
                  spec:
                    storageClassName: manual
                    capacity: { storage: $size }
                    accessModes: [ReadWriteOnce]
                    local: { path: /srv/reports }
                    nodeAffinity:
                      required:
                        nodeSelectorTerms:
                          - matchExpressions:
                              - { key: kubernetes.io/hostname, operator: In, values: [$node] }
                  ---
                  apiVersion: v1
                  kind: PersistentVolumeClaim
                  metadata: { name: reports, namespace: jetty }
                  spec:
                    storageClassName: manual
                    accessModes: [ReadWriteOnce]
                    resources:
                      requests: { storage: $size }
            - kubectl apply -f reports.yaml

        - title: Give each pod a name
          domain: cka/networking
          points: 6
          lessons: [service-types, services, dns, other-namespace]
          text: |
            The namespace `kelp` has a StatefulSet `store`. Do not change it.
            - Create the Service that gives each of its pods a DNS name of its own.
            - Create a Service `store-public` that makes port 80 of the pods reachable on port $nodePort of the nodes.
          prepare:
            - kubectl create namespace kelp
            - apply: |
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: { name: store, namespace: kelp }
                spec:
                  serviceName: $day-peers
                  replicas: 2
                  selector: { matchLabels: { tier: store } }
                  template:
                    metadata: { labels: { tier: store } }
                    spec:
                      containers: [{ name: web, image: 'nginx:1.27' }]
          checks:
            - text: The name `store-1.$day-peers` is found, and the StatefulSet is unchanged.
              until:
                - { objects: Service/$day-peers, namespace: kelp }
                - { objects: StatefulSet/store, namespace: kelp, are: old, where: { spec.replicas: 2, spec.template.metadata.labels: { length: 1 }, spec.template.spec.containers.0.image: 'nginx:1.27' } }
                - { reaches: 'dns:store-1.$day-peers', from: store-0, namespace: kelp }
            - text: The node port answers.
              until: [{ endpoints: store-public, namespace: kelp }, { reaches: 'http://kind-worker:$nodePort', contains: nginx }]
          solution:
            - kubectl create service clusterip $day-peers -n kelp --clusterip=None --tcp=80
            - kubectl create service nodeport store-public -n kelp --tcp=80 --node-port=$nodePort
            - kubectl set selector service $day-peers -n kelp tier=store
            - kubectl set selector service store-public -n kelp tier=store

        - title: Collect the evidence
          domain: cka/troubleshooting
          points: 8
          lessons: [containerd, exit-137, up-and-down]
          text: |
            The pod `importer` in the namespace `loch` keeps failing. Do not fix it, but collect these facts.
            - Write the exit code of its failing container to `~/exit-code.txt`.
            - Write that container’s log to `~/importer.log`.
            - Write the container runtime’s ID of the pod’s other container to `~/container-id.txt`.
          prepare:
            - kubectl create namespace loch
            - apply: |
                apiVersion: v1
                kind: Pod
                metadata: { name: importer, namespace: loch }
                spec:
                  containers:
                    - { name: status, image: 'nginx:1.27' }
                    - { name: import, image: 'busybox:1.36', command: [sh, -c, 'echo record $code is malformed; exit $window'] }
          checks:
            - text: '`exit-code.txt` has $window.'
              until: [{ file: exit-code.txt }, { succeeds: 'test $(cat exit-code.txt) = $window' }]
            - text: '`importer.log` has the log, and the pod is unchanged.'
              until: [{ file: importer.log, contains: record $code is malformed }, { objects: Pod/importer, namespace: loch, are: old, where: { spec.containers.import.image: 'busybox:1.36' } }]
            - text: '`container-id.txt` has the ID of the container `status`.'
              until:
                - { file: container-id.txt }
                - succeeds: grep $(kubectl get pod importer -n loch -o jsonpath='{.status.containerStatuses[?(@.name=="status")].containerID}' | cut -c14-25) container-id.txt
          solution:
            - kubectl describe pod importer -n loch | grep 'Exit Code'
            - echo $window > ~/exit-code.txt
            - kubectl logs importer -n loch -c import > ~/importer.log
            - kubectl get pod importer -n loch -o jsonpath='{.status.containerStatuses[?(@.name=="status")].containerID}' > ~/container-id.txt

        - title: Install a Helm chart
          domain: cka/architecture
          points: 3
          lessons: [helm]
          text: |
            Add the Helm repository `https://charts.orrery.example` under the name `orrery`.
            - Install version 1.1.0 of its chart `web` as the release `$app` in a new namespace `marsh`, with one replica.
            - Write the manifests of version 2.0.0 for the same release to `~/next.yaml`, without installing them.
          checks:
            - text: The release runs with that version and one replica.
              until:
                - { objects: Secret, namespace: marsh, where: { metadata.labels.name: $app, metadata.labels.status: deployed } }
                - { objects: Deployment/$app-web, namespace: marsh, where: { metadata.labels.helm.sh/chart: web-1.1.0, spec.replicas: 1, status.readyReplicas: 1 } }
            - text: '`next.yaml` has the manifests of 2.0.0.'
              until: { file: next.yaml, contains: ['kind: Deployment', web-2.0.0, $app-web] }
          solution:
            - helm repo add orrery https://charts.orrery.example
            - helm install $app orrery/web --version 1.1.0 -n marsh --create-namespace --set replicaCount=1
            - helm template $app orrery/web --version 2.0.0 -n marsh --set replicaCount=1 > ~/next.yaml

        - title: Use a custom resource
          domain: cka/architecture
          points: 3
          lessons: [api-versions, api-server]
          text: |
            An operator has added a kind in the API group `ops.example.com`.
            - Write the full name of its CustomResourceDefinition to `~/definition.txt`.
            - In the namespace `narrows`, create an object `weekly` of that kind that runs on $day and keeps $most copies.
          prepare:
            - kubectl create namespace narrows
            - apply: |
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: { name: backupplans.ops.example.com }
                spec:
                  group: ops.example.com
                  scope: Namespaced
                  names: { kind: BackupPlan, plural: backupplans }
                  versions:
                    - name: v1beta2
                      served: true
                      storage: true
                      schema:
                        openAPIV3Schema:
                          type: object
                          properties:
                            spec:
                              type: object
                              required: [weekday, retain]
                              properties:
                                weekday: { type: string, description: 'The day on which it runs, such as monday.' }
                                retain: { type: integer, description: How many copies are kept. }
          checks:
            - text: '`definition.txt` has the name.'
              until: { file: definition.txt, contains: backupplans.ops.example.com }
            - text: The object exists, with both settings.
              until: { objects: BackupPlan/weekly, namespace: narrows, where: { spec.weekday: $day, spec.retain: $most } }
          solution:
            - kubectl get crds -o custom-columns=:metadata.name | grep ops.example.com > ~/definition.txt
            - kubectl explain backupplan.spec
            - write:
                plan.yaml: |
                  apiVersion: ops.example.com/v1beta2
                  kind: BackupPlan
                  metadata: { name: weekly, namespace: narrows }
                  spec: { weekday: $day, retain: $most }
            - kubectl apply -f plan.yaml

        - title: Issue a client certificate
          domain: cka/architecture
          points: 3
          lessons: [api-server, forbidden]
          text: |
            `~/auditor.csr` is the certificate request of a new colleague. Have the cluster sign it for logging in to the API server.
            - Submit it as a CertificateSigningRequest `auditor`, for a certificate that is valid for one day.
            - Approve it, and write the decoded certificate to `~/auditor.crt`.
          prepare:
            - openssl genrsa -out auditor.key 2048 && openssl req -new -key auditor.key -subj /CN=auditor -out auditor.csr
          checks:
            - text: The request has the signer for clients, and a lifetime of one day.
              until: { objects: CertificateSigningRequest/auditor, where: { spec.signerName: kubernetes.io/kube-apiserver-client, spec.expirationSeconds: 86400 } }
            - text: The certificate has been issued, and is in `auditor.crt`.
              until: [{ objects: CertificateSigningRequest/auditor, where: { status.certificate: '*' } }, { file: auditor.crt, contains: BEGIN CERTIFICATE----- }]
          solution:
            - |
              kubectl apply -f - <<EOF
              apiVersion: certificates.k8s.io/v1
              kind: CertificateSigningRequest
              metadata: { name: auditor }
              spec:
                request: $(base64 -w0 auditor.csr)
                signerName: kubernetes.io/kube-apiserver-client
                expirationSeconds: 86400
                usages: [client auth]
              EOF
            - kubectl certificate approve auditor
            - kubectl wait csr/auditor --for=jsonpath='{.status.certificate}' --timeout=90s
            - kubectl get csr auditor -o jsonpath='{.status.certificate}' | base64 -d > ~/auditor.crt

        - title: Run an agent on the control plane
          domain: cka/workloads
          points: 4
          lessons: [daemonsets, missing-agent, reserved-node]
          text: |
            In the namespace `outpost`, create a DaemonSet `monitor` with the image `quay.io/prometheus/node-exporter:v1.8.2`.
            - It runs on every control-plane node, including future ones, and on no worker. Do not change the nodes.
            - Its container requests $memory of memory.
          prepare: [kubectl create namespace outpost]
          checks:
            - text: The DaemonSet has the image and the request.
              until: { objects: DaemonSet/monitor, namespace: outpost, where: { spec.template.spec.containers.0.image: 'quay.io/prometheus/node-exporter:v1.8.2', spec.template.spec.containers.0.resources.requests.memory: $memory } }
            - text: Its only pod is ready on the control-plane node, which is chosen by its role and keeps its taint.
              until:
                - { objects: DaemonSet/monitor, namespace: outpost, where: { status.desiredNumberScheduled: 1, status.numberReady: 1, spec.template.spec.nodeName: { exists: false }, spec.template.spec.nodeSelector.kubernetes.io/hostname: { exists: false } } }
                - { pods: all, namespace: outpost, are: ready, node: kind-control-plane }
                - any:
                    - { objects: DaemonSet/monitor, namespace: outpost, where: { spec.template.spec.nodeSelector: { contains: node-role.kubernetes.io/control-plane } } }
                    - { objects: DaemonSet/monitor, namespace: outpost, where: { spec.template.spec.affinity.nodeAffinity.*.*.*.*.*.key: node-role.kubernetes.io/control-plane } }
                - { objects: Node/kind-control-plane, where: { spec.taints.node-role.kubernetes.io/control-plane.effect: NoSchedule } }
          solution:
            - write:
                monitor.yaml: |
                  apiVersion: apps/v1
                  kind: DaemonSet
                  metadata: { name: monitor, namespace: outpost }
                  spec:
                    selector:
                      matchLabels: { app: monitor }
                    template:
                      metadata:
                        labels: { app: monitor }
                      spec:
                        nodeSelector: { node-role.kubernetes.io/control-plane: "" }
                        tolerations:
                          - { key: node-role.kubernetes.io/control-plane, operator: Exists }
                        containers:
                          - name: monitor
                            image: quay.io/prometheus/node-exporter:v1.8.2
                            resources:
                              requests: { memory: $memory }
            - kubectl apply -f monitor.yaml

        - title: Run a static pod
          domain: cka/workloads
          points: 3
          lessons: [kubeadm, nobody-schedules]
          text: |
            Have the kubelet of `$node` run a static pod named `status` in the namespace `default`, with the image `nginx:1.27`.
          checks:
            - text: Its mirror pod is ready, and belongs to the node.
              until: { pods: status-$node, are: ready, node: $node, where: { metadata.ownerReferences.*.kind: Node, spec.containers.0.image: 'nginx:1.27' } }
          solution:
            - |
              ssh $node 'cat > /etc/kubernetes/manifests/status.yaml <<EOF
              apiVersion: v1
              kind: Pod
              metadata: { name: status }
              spec: { containers: [{ name: web, image: "nginx:1.27" }] }
              EOF'

        - title: Back up etcd
          domain: cka/architecture
          points: 4
          lessons: [backup, from-the-backup]
          text: |
            On `kind-control-plane`, save a snapshot of etcd as `/opt/etcd-$code.db`. Then write the path of etcd’s data directory to `~/data-dir.txt` on the laptop.
          checks:
            - text: The file is a valid snapshot.
              until: [{ file: /opt/etcd-$code.db, node: kind-control-plane }, { succeeds: ssh kind-control-plane etcdutl snapshot status /opt/etcd-$code.db }]
            - text: '`data-dir.txt` has the path.'
              until: { file: data-dir.txt, contains: /var/lib/etcd }
          solution:
            - ssh kind-control-plane 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert ca.crt --cert server.crt --key server.key snapshot save /opt/etcd-$code.db'
            - ssh kind-control-plane grep data-dir /etc/kubernetes/manifests/etcd.yaml | cut -d= -f2 > ~/data-dir.txt

        - title: Upgrade the control plane
          domain: cka/architecture
          points: 5
          lessons: [upgrade, one-node-behind]
          text: |
            Upgrade `kind-control-plane` to v1.37.0, including its kubelet. The workers keep their version.
          checks:
            - text: The API server runs the new version.
              until: { pods: component=kube-apiserver, namespace: kube-system, are: ready, where: { spec.containers.0.image: { contains: v1.37.0 } } }
            - text: The node’s kubelet has the new version, and no other kubelet does.
              until:
                - { objects: Node/kind-control-plane, where: { status.nodeInfo.kubeletVersion: v1.37.0, status.conditions.Ready.status: true } }
                - { objects: Node, where: { status.nodeInfo.kubeletVersion: v1.37.0 }, count: 1 }
          solution:
            - ssh kind-control-plane 'sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list; apt-get update'
            - ssh kind-control-plane 'apt-mark unhold kubeadm; apt-get install -y kubeadm=1.37.0-1.1; kubeadm upgrade apply v1.37.0 -y'
            - ssh kind-control-plane 'apt-mark unhold kubelet; apt-get install -y kubelet=1.37.0-1.1; systemctl restart kubelet'
