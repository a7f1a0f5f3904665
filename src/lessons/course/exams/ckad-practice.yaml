lesson: 2
revision: 4
title: Practice exam for the CKAD
description: Seventeen tasks on building, deploying and configuring apps. It is unofficial, and its tasks are our own.
minutes: 120
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  cron: [backup, digest, cleanup, sync]
  every: [5, 10, 15, 20]
  keep: 2..6
  deadline: [30, 45, 60, 90]
  size: [200Mi, 500Mi, 1Gi, 2Gi]
  directory: [/data, /srv/files, /var/lib/store]
  replicas: 3..5
  tag: ['1.27', '1.28', '1.29']
  code: 1000..9999
  uid: 2000..2999
  gid: 3000..3999
  port: 8000..8999
  nodePort: 30010..30080
  colour: [teal, amber, coral, olive]
  token: [k7-tulip, m3-otter, z9-cedar, q4-comet]
  busy: [alpha, bravo, delta]
  idle: [alpha, bravo, delta]
  period: 4..9
  account: [reporter, watcher, inventory]
  domain: [example.com, example.org, example.net]
  quota:
    - { cpuQuota: 600m, cpu: 200m, memoryQuota: 384Mi, memory: 128Mi, limit: 256Mi }
    - { cpuQuota: 450m, cpu: 150m, memoryQuota: 192Mi, memory: 64Mi, limit: 128Mi }
    - { cpuQuota: 750m, cpu: 250m, memoryQuota: 300Mi, memory: 100Mi, limit: 200Mi }
stops:
  - name: Practice exam for the CKAD
    intro: This exam follows the public curriculum of the Certified Kubernetes Application Developer. It is unofficial, and neither the CNCF nor the Linux Foundation has any part in it. Building images is left out, because Orrery cannot do that.
    view: apps
    exam:
      minutes: 120
      pass: 66
      tasks:
        - title: Run something on a schedule
          domain: ckad/design
          points: 7
          lessons: [jobs, failed-job]
          text: |
            In the namespace `atlas`, create a CronJob `$cron` with the image `busybox:1.36` that runs `echo done`.
            - It runs every $every minutes, and never starts while its last run is still going.
            - It keeps $keep successful Jobs, and each Job is ended after $deadline seconds.
            - Test it now with a Job named `$cron-test` that is made from the CronJob.
          prepare: [kubectl create namespace atlas]
          checks:
            - text: The CronJob has the schedule, the image and the command.
              until: { objects: CronJob/$cron, namespace: atlas, where: { spec.schedule: { oneOf: ['*/$every * * * *', '0-59/$every * * * *', '0/$every * * * *'] }, spec.jobTemplate.spec.template.spec.containers.0.image: 'busybox:1.36', spec.jobTemplate.spec.template.spec.containers.0.*.*: { contains: done } } }
            - text: Runs never overlap, and $keep successful Jobs are kept.
              until: { objects: CronJob/$cron, namespace: atlas, where: { spec.concurrencyPolicy: Forbid, spec.successfulJobsHistoryLimit: $keep } }
            - text: Each Job has a deadline of $deadline seconds.
              until: { objects: CronJob/$cron, namespace: atlas, where: { spec.jobTemplate.spec.activeDeadlineSeconds: $deadline } }
            # The CronJob owns the test Job, and deletes it once its history is full.
            - text: The test Job has completed.
              until:
                any:
                  - { objects: Job/$cron-test, namespace: atlas, where: { status.succeeded: 1 } }
                  - [{ ran: kubectl create job $cron-test --from, strict: true }, { objects: Job, namespace: atlas, where: { status.succeeded: 1 } }]
          solution:
            - kubectl create cronjob $cron -n atlas --image=busybox:1.36 --schedule='*/$every * * * *' -- echo done
            - kubectl patch cronjob $cron -n atlas -p '{"spec":{"concurrencyPolicy":"Forbid","successfulJobsHistoryLimit":$keep,"jobTemplate":{"spec":{"activeDeadlineSeconds":$deadline}}}}'
            - kubectl create job $cron-test -n atlas --from=cronjob/$cron

        - title: Use a ConfigMap and a Secret
          domain: ckad/configuration
          points: 7
          lessons: [configmaps, secrets, missing-piece, hidden-files]
          text: |
            The Deployment `$app` in the namespace `birch` needs two settings.
            - Create a ConfigMap `look` with the key `colour` and the value `$colour`. Give it to the container as the variable `THEME`.
            - Create a Secret `api` with the key `token` and the value `$token`. The container must find it in the file `/etc/api/token`.
          prepare:
            - kubectl create namespace birch
            - kubectl create deployment $app -n birch --image=nginx:1.27
          checks:
            - text: The ConfigMap has the value.
              until: { objects: ConfigMap/look, namespace: birch, where: { data.colour: { is: $colour } } }
            - text: A ready pod takes `THEME` from the ConfigMap.
              until: { pods: app=$app, namespace: birch, are: ready, where: { spec.containers.0.env.THEME.valueFrom.configMapKeyRef: { has: { name: look, key: colour } } } }
            - text: The Secret has the value.
              until: [{ objects: Secret/api, namespace: birch }, { succeeds: "test $(kubectl get secret api -n birch -o jsonpath='{.data.token}' | base64 -d) = $token" }]
            - text: The container has the Secret in `/etc/api/token`.
              until:
                - { file: /etc/api/token, in: app=$app, namespace: birch, contains: $token }
                - any:
                    - { pods: app=$app, namespace: birch, where: { spec.volumes.*.secret.secretName: api } }
                    - { pods: app=$app, namespace: birch, where: { spec.volumes.*.projected.sources.*.secret.name: api } }
          solution:
            - kubectl create configmap look -n birch --from-literal=colour=$colour
            - kubectl create secret generic api -n birch --from-literal=token=$token
            - write:
                settings.yaml: |
                  spec:
                    template:
                      spec:
                        containers:
                          - name: nginx
                            env:
                              - name: THEME
                                valueFrom:
                                  configMapKeyRef: { name: look, key: colour }
                            volumeMounts:
                              - { name: api, mountPath: /etc/api }
                        volumes:
                          - name: api
                            secret: { secretName: api }
            - kubectl patch deployment $app -n birch --patch-file settings.yaml

        - title: Undo a release
          domain: ckad/deployment
          points: 5
          lessons: [rolling-updates, rollout, friday-release]
          text: |
            The last two releases of the Deployment `api` in the namespace `cedar` do not start.
            - Return to the newest revision that worked.
            - From now on, an update may add at most 2 pods, and must never have fewer than the desired number available.
          prepare:
            - kubectl create namespace cedar
            - kubectl create deployment api -n cedar --image=nginx:1.25 --replicas=2 && kubectl rollout status deployment api -n cedar
            - kubectl set image deployment/api -n cedar nginx=nginx:$tag && kubectl rollout status deployment api -n cedar
            - kubectl set image deployment/api -n cedar nginx=nginx:1.72 && sleep 1
            - kubectl set image deployment/api -n cedar nginx=nginx:1.82
          checks:
            - text: The Deployment runs `nginx:$tag` again.
              until: { objects: Deployment/api, namespace: cedar, where: { spec.template.spec.containers.0.image: 'nginx:$tag', status.updatedReplicas: 2, status.readyReplicas: 2 } }
            - text: '`maxSurge` is 2, and `maxUnavailable` is 0.'
              until: { objects: Deployment/api, namespace: cedar, where: { spec.strategy.rollingUpdate.maxSurge: 2, spec.strategy.rollingUpdate.maxUnavailable: { oneOf: [0, 0%] } } }
          solution:
            - kubectl rollout history deployment api -n cedar --revision=2
            - kubectl rollout undo deployment api -n cedar --to-revision=2
            - kubectl patch deployment api -n cedar -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":2,"maxUnavailable":0}}}}'

        - title: Repair and publish a Service
          domain: ckad/networking
          points: 7
          lessons: [services, no-answer, wrong-door]
          text: |
            The Service `catalog` in the namespace `dune` does not answer. Leave the Deployment as it is.
            - Make the Service answer on its port 80.
            - Also make it reachable from outside the cluster, on port $nodePort of every node.
          prepare:
            - kubectl create namespace dune
            - kubectl create deployment catalog -n dune --image=hashicorp/http-echo:1.0 --port=$port -- /http-echo -text=catalog -listen=:$port
            - kubectl expose deployment catalog -n dune --port=80 --target-port=80 --selector=app=catalogue
          checks:
            - text: The Service selects the Deployment’s pod.
              until: [{ endpoints: catalog, namespace: dune }, { objects: Service/catalog, namespace: dune, where: { spec.selector.app: catalog } }]
            - text: It answers on port 80 inside the cluster, and the Deployment has kept its own port.
              until:
                - { endpoints: catalog, namespace: dune }
                - { reaches: 'Service/dune/catalog:80', from: kind-worker, contains: catalog }
                - { objects: Deployment/catalog, namespace: dune, are: old, where: { spec.template.spec.containers.0.command: { contains: '-listen=:$port' } } }
            - text: It answers on the node port $nodePort.
              until: [{ endpoints: catalog, namespace: dune }, { reaches: 'http://kind-worker:$nodePort', contains: catalog }]
          solution:
            - kubectl set selector service catalog -n dune app=catalog
            - kubectl patch service catalog -n dune -p '{"spec":{"type":"NodePort","ports":[{"port":80,"targetPort":$port,"nodePort":$nodePort}]}}'

        - title: Add health checks
          domain: ckad/observability
          points: 5
          lessons: [probes, never-ready, slow-starter]
          text: |
            Give the container of the Deployment `status` in the namespace `elm` two probes. Its pod has to be ready afterwards.
            - It gets traffic only while an HTTP request for `/readyz` on port 9898 succeeds. Check that every $period seconds.
            - It is restarted when port 9898 refuses TCP connections $keep times in a row.
          prepare:
            - kubectl create namespace elm
            - kubectl create deployment status -n elm --image=stefanprodan/podinfo:6.7.0
          checks:
            - text: A ready pod has the readiness probe.
              until: { pods: app=status, namespace: elm, are: ready, where: { spec.containers.0.readinessProbe: { has: { httpGet.path: /readyz, periodSeconds: $period } } } }
            - text: A ready pod has the liveness probe.
              until: { pods: app=status, namespace: elm, are: ready, where: { spec.containers.0.livenessProbe: { has: { tcpSocket.port: 9898, failureThreshold: $keep } } } }
          solution:
            - write:
                probes.yaml: |
                  spec:
                    template:
                      spec:
                        containers:
                          - name: podinfo
                            readinessProbe:
                              httpGet: { path: /readyz, port: 9898 }
                              periodSeconds: $period
                            livenessProbe:
                              tcpSocket: { port: 9898 }
                              failureThreshold: $keep
            - kubectl patch deployment status -n elm --patch-file probes.yaml

        - title: Add a sidecar
          domain: ckad/design
          points: 7
          lessons: [sidecars, silent-sidecar, still-initializing]
          text: |
            The Deployment `orders` in the namespace `fjord` writes to `/var/log/app/orders.log`, so `kubectl logs` shows nothing.
            - Add a container `shipper` with the image `busybox:1.36` that prints the lines of that file as they are written.
            - Share the file through a volume that lasts as long as the pod. Do not change the app’s command.
          prepare:
            - kubectl create namespace fjord
            - kubectl create deployment orders -n fjord --image=busybox:1.36 -- sh -c 'mkdir -p /var/log/app; while true; do echo "order $code shipped" >> /var/log/app/orders.log; sleep 15; done'
          checks:
            - text: The app’s log directory is an emptyDir.
              until: { pods: app=orders, namespace: fjord, where: { metadata.ownerReferences: '*', spec.volumes.*.emptyDir: '*', spec.containers.busybox.volumeMounts.*.mountPath: { oneOf: [/var/log/app, /var/log/app/, /var/log] } } }
            - text: A ready pod has the container `shipper`.
              until: { pods: app=orders, namespace: fjord, are: ready, where: { spec.*.shipper.image: 'busybox:1.36' } }
            - text: The log of `shipper` shows the orders, and the app’s command is unchanged.
              until:
                - { logs: app=orders, namespace: fjord, container: shipper, contains: order $code shipped }
                - { objects: Deployment/orders, namespace: fjord, where: { spec.template.spec.*.shipper.volumeMounts: '*', spec.template.spec.containers.busybox.command.2: { contains: 'shipped" >> /var/log/app/orders.log; sleep 15; done' } } }
          solution:
            - write:
                sidecar.yaml: |
                  spec:
                    template:
                      spec:
                        initContainers:
                          - name: shipper
                            image: busybox:1.36
                            restartPolicy: Always
                            command: [sh, -c, 'touch /logs/orders.log; tail -f /logs/orders.log']
                            volumeMounts:
                              - { name: logs, mountPath: /logs }
                        containers:
                          - name: busybox
                            volumeMounts:
                              - { name: logs, mountPath: /var/log/app }
                        volumes:
                          - { name: logs, emptyDir: {} }
            - kubectl patch deployment orders -n fjord --patch-file sidecar.yaml

        - title: Run without privileges
          domain: ckad/configuration
          points: 6
          lessons: [security-contexts, restricted, read-only]
          text: |
            In the namespace `grove`, run a pod `worker` with the image `busybox:1.36` and the command `sleep infinity`.
            - Its process has the user ID $uid and the primary group $gid.
            - It cannot gain privileges, and has no Linux capabilities.
            - It cannot change the files of its image.
          prepare: [kubectl create namespace grove]
          checks:
            - text: The process runs as $uid:$gid.
              until: [{ pods: worker, namespace: grove, are: ready, where: { spec.containers.0.image: 'busybox:1.36' } }, { succeeds: kubectl exec worker -n grove -- id, contains: [uid=$uid, gid=$gid] }]
            - text: Privilege escalation is off, and all capabilities are dropped.
              until: { pods: worker, namespace: grove, are: ready, where: { spec.containers.0.securityContext: { has: { allowPrivilegeEscalation: false, capabilities.drop.*: ALL, capabilities.add: { exists: false } } } } }
            - text: The root file system is read-only.
              until: { pods: worker, namespace: grove, are: ready, where: { spec.containers.0.securityContext.readOnlyRootFilesystem: true } }
          solution:
            - write:
                worker.yaml: |
                  apiVersion: v1
                  kind: Pod
                  metadata: { name: worker, namespace: grove }
                  spec:
                    securityContext: { runAsUser: $uid, runAsGroup: $gid }
                    containers:
                      - name: worker
                        image: busybox:1.36
                        command: [sleep, infinity]
                        securityContext:
                          allowPrivilegeEscalation: false
                          readOnlyRootFilesystem: true
                          capabilities: { drop: [ALL] }
            - kubectl apply -f worker.yaml

        - title: Release a canary
          domain: ckad/deployment
          points: 5
          lessons: [canary, services, two-versions]
          text: |
            In the namespace `heath`, the Service `hello` leads to the Deployment `hello`, which runs version 1.0.
            - Create a Deployment `hello-canary` with the image `gcr.io/google-samples/hello-app:2.0`.
            - A quarter of the Service’s requests must reach the canary, with four pods in all. Do not change the Service.
          prepare:
            - kubectl create namespace heath
            - apply: |
                apiVersion: apps/v1
                kind: Deployment
                metadata: { name: hello, namespace: heath }
                spec:
                  replicas: 2
                  selector: { matchLabels: { app: hello, track: stable } }
                  template:
                    metadata: { labels: { app: hello, track: stable } }
                    spec:
                      containers: [{ name: web, image: 'gcr.io/google-samples/hello-app:1.0' }]
            - kubectl create service clusterip hello -n heath --tcp=80:8080
          checks:
            - text: The Service selects a ready canary pod.
              until:
                - { objects: Deployment/hello-canary, namespace: heath, where: { status.readyReplicas: { atLeast: 1 } } }
                - { pods: app=hello, namespace: heath, are: ready, where: { spec.containers.0.image: { contains: 'hello-app:2.0' } } }
            - text: It is unchanged and has four endpoints, one of which is the canary.
              until:
                - { objects: Service/hello, namespace: heath, where: { spec.selector: { length: 1 }, spec.selector.app: hello, spec.ports.0: { has: { port: 80, targetPort: 8080 } } } }
                - { endpoints: hello, namespace: heath, count: 4 }
                - { pods: app=hello, namespace: heath, are: ready, count: 1, where: { spec.containers.0.image: { contains: 'hello-app:2.0' } } }
          solution:
            - write:
                canary.yaml: |
                  apiVersion: apps/v1
                  kind: Deployment
                  metadata: { name: hello-canary, namespace: heath }
                  spec:
                    replicas: 1
                    selector:
                      matchLabels: { app: hello, track: canary }
                    template:
                      metadata:
                        labels: { app: hello, track: canary }
                      spec:
                        containers:
                          - name: web
                            image: gcr.io/google-samples/hello-app:2.0
            - kubectl apply -f canary.yaml
            - kubectl scale deployment hello -n heath --replicas=3

        - title: Limit who may connect
          domain: ckad/networking
          points: 7
          lessons: [network-policy, walled-in, no-way-out]
          text: |
            The namespace `inlet` has the pods `db`, `api` and `batch`. Restrict them with NetworkPolicies, and do not change the pods.
            - `db` accepts connections on port 6379 from `api`, and from no other pod.
            - `batch` may open no connections at all, except for DNS queries.
          prepare:
            - kubectl create namespace inlet
            - kubectl run db -n inlet --image=redis:7.4 --labels=tier=$colour
            - kubectl run api -n inlet --image=nginx:1.27 --labels=role=api
            - kubectl run batch -n inlet --image=busybox:1.36 --labels=role=batch -- sleep infinity
            - kubectl run api --image=busybox:1.36 --labels=role=api -- sleep infinity
          checks:
            - text: '`api` reaches `db`, and no other pod does, not even one with the same label in another namespace.'
              until:
                - { objects: NetworkPolicy, namespace: inlet, where: { spec.ingress.*.ports.*.port: 6379 } }
                - { connects: 'Pod/inlet/db:6379', from: api, count: 0 }
                - { connects: 'Pod/inlet/db:6379', from: api, namespace: inlet }
                - { connects: 'Pod/inlet/db:6379', from: newcomer, namespace: inlet, count: 0 }
            - text: '`batch` reaches neither of the others and can still look up names, and the pods are unchanged.'
              until:
                - { objects: NetworkPolicy, namespace: inlet, where: { spec.policyTypes: { contains: Egress } } }
                - { objects: Pod, namespace: inlet, are: old, where: { metadata.labels: { length: 1 }, metadata.labels.role: { oneOf: [api, batch] } }, count: 2 }
                - { objects: Pod/db, namespace: inlet, are: old, where: { metadata.labels: { length: 1 }, metadata.labels.tier: $colour } }
                - { connects: 'Pod/inlet/api:80', from: batch, namespace: inlet, count: 0 }
                - { connects: 'Pod/inlet/db:6379', from: batch, namespace: inlet, count: 0 }
                - { reaches: 'dns:kubernetes.default', from: batch, namespace: inlet }
          solution:
            - write:
                policies.yaml: |
                  apiVersion: networking.k8s.io/v1
                  kind: NetworkPolicy
                  metadata: { name: db, namespace: inlet }
                  spec:
                    podSelector:
                      matchLabels: { tier: $colour }
                    ingress:
                      - from:
                          - podSelector:
                              matchLabels: { role: api }
                        ports: [{ port: 6379 }]
                  ---
                  apiVersion: networking.k8s.io/v1
                  kind: NetworkPolicy
                  metadata: { name: batch, namespace: inlet }
                  spec:
                    podSelector:
                      matchLabels: { role: batch }
                    policyTypes: [Egress]
                    egress:
                      - ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
            - kubectl apply -f policies.yaml

        - title: Find the busy pod and the error
          domain: ckad/observability
          points: 5
          lessons: [debugging, up-and-down, unknown-target]
          text: |
            Look into the namespace `juniper`, and change nothing there.
            - Write the name of the pod that uses the most CPU to `~/busiest.txt`.
            - The pod `gateway` has several containers. Write the lines of its logs that contain `ERROR`, and no others, to `~/errors.txt`.
          prepare:
            - apply: metrics-server.yaml
            - kubectl create namespace juniper
            - apply: |
                apiVersion: v1
                kind: Pod
                metadata: { name: $busy, namespace: juniper }
                spec:
                  containers: [{ name: job, image: polinux/stress, command: [stress, --cpu, '1'], resources: { requests: { cpu: 50m }, limits: { cpu: 400m } } }]
                ---
                apiVersion: v1
                kind: Pod
                metadata: { name: $idle, namespace: juniper }
                spec:
                  containers: [{ name: job, image: polinux/stress, command: [stress, --cpu, '1'], resources: { limits: { cpu: 150m } } }]
                ---
                apiVersion: v1
                kind: Pod
                metadata: { name: gateway, namespace: juniper }
                spec:
                  containers:
                    - { name: proxy, image: 'busybox:1.36', command: [sh, -c, 'echo INFO listening; sleep infinity'] }
                    - { name: auth, image: 'busybox:1.36', command: [sh, -c, 'echo INFO starting; echo ERROR key $code has expired; echo INFO retrying; sleep infinity'] }
            - wait: { succeeds: kubectl top pods -n juniper, contains: [$busy, $idle] }
          checks:
            - text: '`busiest.txt` names only the pod `$busy`, and all pods are still there.'
              until: [{ file: busiest.txt, contains: $busy }, { file: busiest.txt, contains: $idle, count: 0 }, { pods: all, namespace: juniper, are: old, count: 3 }]
            - text: '`errors.txt` has only the error.'
              until: [{ file: errors.txt, contains: ERROR key $code has expired }, { file: errors.txt, contains: INFO, count: 0 }]
          solution:
            - kubectl top pods -n juniper --sort-by=cpu
            - echo $busy > ~/busiest.txt
            - kubectl logs gateway -n juniper --all-containers | grep ERROR > ~/errors.txt

        - title: Give an app its own identity
          domain: ckad/configuration
          points: 6
          lessons: [rbac, forbidden]
          text: |
            The Deployment `agent` in the namespace `knoll` has to read the cluster’s API.
            - Run it under a new ServiceAccount `$account`.
            - That account may get and list the pods of `knoll`, and read their logs. It may do nothing else.
          prepare:
            - kubectl create namespace knoll
            - kubectl create deployment agent -n knoll --image=registry.k8s.io/pause:3.10
          checks:
            - text: A ready pod runs under the account.
              until: { pods: app=agent, namespace: knoll, are: ready, where: { spec.serviceAccountName: $account } }
            - text: The account may get and list pods, but do no more.
              until:
                - { objects: RoleBinding, namespace: knoll }
                - { can: list pods, as: 'system:serviceaccount:knoll:$account', namespace: knoll }
                - { can: get pods, as: 'system:serviceaccount:knoll:$account', namespace: knoll }
                - { canBeyond: 'get,list pods,pods/log', as: 'system:serviceaccount:knoll:$account', namespace: '*', count: 0 }
                - { can: list pods, as: 'system:serviceaccount:knoll:$account', count: 0 }
            - text: It may read the logs of pods.
              until: [{ objects: RoleBinding, namespace: knoll }, { can: get pods --subresource=log, as: 'system:serviceaccount:knoll:$account', namespace: knoll }]
          solution:
            - kubectl create serviceaccount $account -n knoll
            - kubectl create role $account -n knoll --verb=get,list --resource=pods,pods/log
            - kubectl create rolebinding $account -n knoll --role=$account --serviceaccount=knoll:$account
            - kubectl set serviceaccount deployment agent $account -n knoll

        - title: Write an overlay
          domain: ckad/deployment
          points: 5
          lessons: [kustomize, ignored-overlay]
          text: |
            `~/site/base` holds a Kustomize base. Do not change it.
            - Write an overlay in `~/site/prod` that puts the app into the namespace `lagoon`, with $replicas replicas of `nginx:$tag`.
            - Apply the overlay.
          prepare:
            - kubectl create namespace lagoon
            - mkdir -p site/base && kubectl create deployment site --image=nginx:1.26 --dry-run=client -o yaml > site/base/deployment.yaml
            - "echo 'resources: [deployment.yaml]' > site/base/kustomization.yaml"
          checks:
            - text: The overlay sets the namespace, the replicas and the image.
              until:
                - { file: site/base/deployment.yaml, contains: ['nginx:1.26', 'replicas: 1'] }
                - { file: site/base/kustomization.yaml, contains: deployment.yaml }
                - { not: { any: [{ file: site/base/kustomization.yaml, contains: namespace }, { file: site/base/kustomization.yaml, contains: replicas }, { file: site/base/kustomization.yaml, contains: images }] } }
                - { succeeds: kubectl kustomize site/prod, contains: ['namespace: lagoon', 'replicas: $replicas', 'nginx:$tag'] }
            - text: The app runs in `lagoon`.
              until: { pods: app=site, namespace: lagoon, are: ready, count: $replicas, where: { metadata.ownerReferences: '*', spec.containers.0.image: 'nginx:$tag' } }
          solution:
            - |
              mkdir ~/site/prod && cat > ~/site/prod/kustomization.yaml <<EOF
              resources: [../base]
              namespace: lagoon
              replicas: [{ name: site, count: $replicas }]
              images: [{ name: nginx, newTag: '$tag' }]
              EOF
            - kubectl apply -k ~/site/prod

        - title: Keep files on a volume
          domain: ckad/design
          points: 6
          lessons: [volumes, unbound-claim, forgetful]
          text: |
            The Deployment `uploads` in the namespace `mesa` loses its files with every pod.
            - Create a claim `uploads` for $size of the default StorageClass, which one node at a time can write to.
            - Mount it at `$directory`.
            - Put a file `$directory/marker` with the text `$code` on the volume.
          prepare:
            - kubectl create namespace mesa
            - kubectl create deployment uploads -n mesa --image=nginx:1.27
          checks:
            - text: The claim has the size and the access mode.
              until: { objects: PersistentVolumeClaim/uploads, namespace: mesa, where: { spec.resources.requests.storage: $size, spec.accessModes: { contains: ReadWriteOnce }, spec.storageClassName: standard } }
            - text: A ready pod mounts it at `$directory`.
              until: &mounted { pods: app=uploads, namespace: mesa, are: ready, where: { spec.volumes.*.persistentVolumeClaim.claimName: uploads, spec.containers.0.volumeMounts.*.mountPath: { oneOf: [$directory, $directory/] } } }
            - text: The file is on the volume.
              until: [*mounted, { file: $directory/marker, in: app=uploads, namespace: mesa, contains: $code }]
          solution:
            - write:
                claim.yaml: |
                  apiVersion: v1
                  kind: PersistentVolumeClaim
                  metadata: { name: uploads, namespace: mesa }
                  spec:
                    accessModes: [ReadWriteOnce]
                    resources:
                      requests: { storage: $size }
                mount.yaml: |
                  spec:
                    template:
                      spec:
                        containers:
                          - name: nginx
                            volumeMounts:
                              - { name: files, mountPath: $directory }
                        volumes:
                          - name: files
                            persistentVolumeClaim: { claimName: uploads }
            - kubectl apply -f claim.yaml
            - kubectl patch deployment uploads -n mesa --patch-file mount.yaml
            - kubectl rollout status deployment uploads -n mesa
            - kubectl exec deployment/uploads -n mesa -- sh -c 'echo $code > $directory/marker'

        - title: Route by path
          domain: ckad/networking
          points: 6
          lessons: [ingress, ingress-503]
          text: |
            The cluster has an Ingress controller, which listens on port 80 of `kind-worker`. In the namespace `nook`, create an Ingress `front` for the host `$app.$domain`.
            - `/api`, and everything below it, goes to the Service `api`.
            - All other paths go to the Service `pages`.
          prepare:
            - apply: ingress.yaml
            - >-
              kubectl patch deployment ingress-nginx-controller -n ingress-nginx
              -p '{"spec":{"template":{"spec":{"nodeSelector":{"node-role.kubernetes.io/control-plane":null,"kubernetes.io/hostname":"kind-worker"}}}}}'
            - kubectl rollout status deployment ingress-nginx-controller -n ingress-nginx
            - kubectl delete ingress shop && kubectl delete deployment,service tea coffee
            - kubectl create namespace nook
            - kubectl create deployment api -n nook --image=hashicorp/http-echo:1.0 -- /http-echo -text=from-api
            - kubectl create deployment pages -n nook --image=hashicorp/http-echo:1.0 -- /http-echo -text=from-pages
            - kubectl create service clusterip api -n nook --tcp=$port:5678 && kubectl create service clusterip pages -n nook --tcp=80:5678
          checks:
            - text: '`/api/orders` is answered by `api`.'
              until: [{ objects: Ingress/front, namespace: nook }, { reaches: 'http://kind-worker/api/orders', host: $app.$domain, contains: from-api }]
            - text: '`/about` is answered by `pages`, and only for that host.'
              until:
                - { objects: Ingress/front, namespace: nook }
                - { reaches: 'http://kind-worker/about', host: $app.$domain, contains: from-pages }
                - { reaches: 'http://kind-worker/about', host: other.$domain, count: 0 }
          solution:
            - kubectl get ingressclasses,services -n nook
            - kubectl create ingress front -n nook --class=nginx --rule='$app.$domain/api*=api:$port' --rule='$app.$domain/*=pages:80'

        - title: Fit into a quota
          domain: ckad/configuration
          points: 6
          lessons: [quotas, resources, no-pods, exit-137]
          text: |
            The Deployment `cache` in the namespace `oasis` should have three pods, and has none. Do not change the namespace’s quota.
            - Let the three pods request equal shares of exactly the CPU and the memory that the quota allows for requests.
            - Set the memory limit to twice the request.
          prepare:
            - kubectl create namespace oasis
            - kubectl create quota team -n oasis --hard=requests.cpu=$cpuQuota,requests.memory=$memoryQuota,limits.memory=2Gi
            - wait: { objects: ResourceQuota/team, namespace: oasis, where: { status.hard: '*' } }
            - kubectl create deployment cache -n oasis --image=redis:7.4 --replicas=3
          checks:
            - text: Three pods are ready, within the quota.
              until:
                - { pods: app=cache, namespace: oasis, are: ready, count: 3 }
                - { objects: ResourceQuota/team, namespace: oasis, where: { spec.hard.requests.cpu: $cpuQuota, spec.hard.requests.memory: $memoryQuota, spec.hard.limits.memory: 2Gi } }
            - text: Each requests $cpu of CPU and $memory of memory.
              until: { objects: Deployment/cache, namespace: oasis, where: { spec.template.spec.containers.0.resources.requests: { has: { cpu: $cpu, memory: $memory } } } }
            - text: The memory limit is $limit.
              until: { objects: Deployment/cache, namespace: oasis, where: { spec.template.spec.containers.0.resources.limits.memory: $limit } }
          solution:
            - kubectl describe quota -n oasis
            - kubectl set resources deployment cache -n oasis --requests=cpu=$cpu,memory=$memory --limits=memory=$limit

        - title: Update an old manifest
          domain: ckad/observability
          points: 5
          lessons: [api-versions, old-manifest]
          text: |
            `~/legacy.yaml` was written for a much older cluster. Correct the file so that it applies here with the same meaning, and apply it. Its objects belong to the namespace `prairie`.
          prepare:
            - kubectl create namespace prairie
            - write:
                legacy.yaml: |
                  apiVersion: policy/v1beta1
                  kind: PodDisruptionBudget
                  metadata:
                    name: $app
                    namespace: prairie
                  spec:
                    minAvailable: $keep
                    selector:
                      matchLabels:
                        app: $app
                  ---
                  apiVersion: networking.k8s.io/v1beta1
                  kind: Ingress
                  metadata:
                    name: $app
                    namespace: prairie
                  spec:
                    rules:
                      - host: old.$domain
                        http:
                          paths:
                            - path: /
                              backend:
                                serviceName: $app
                                servicePort: $port
          checks:
            - text: The PodDisruptionBudget exists.
              until: { objects: PodDisruptionBudget/$app, namespace: prairie, where: { spec.minAvailable: $keep, spec.selector.matchLabels.app: $app } }
            - text: The Ingress exists, with the same host and backend.
              until: { objects: Ingress/$app, namespace: prairie, where: { spec.rules.0.host: old.$domain, spec.rules.0.http.paths.0.backend.service: { has: { name: $app, port.number: $port } } } }
            - text: The file applies without an error.
              until: [{ file: legacy.yaml, contains: v1beta1, count: 0 }, { succeeds: kubectl apply -f legacy.yaml, contains: [poddisruptionbudget, ingress] }]
          solution:
            - write:
                legacy.yaml: |
                  apiVersion: policy/v1
                  kind: PodDisruptionBudget
                  metadata: { name: $app, namespace: prairie }
                  spec:
                    minAvailable: $keep
                    selector:
                      matchLabels: { app: $app }
                  ---
                  apiVersion: networking.k8s.io/v1
                  kind: Ingress
                  metadata: { name: $app, namespace: prairie }
                  spec:
                    rules:
                      - host: old.$domain
                        http:
                          paths:
                            - path: /
                              pathType: Prefix
                              backend:
                                service:
                                  name: $app
                                  port: { number: $port }
            - kubectl apply -f legacy.yaml

        - title: Upgrade a Helm release
          domain: ckad/deployment
          points: 5
          lessons: [helm]
          text: |
            The namespace `quarry` has two Helm releases of the chart `orrery/web`. The repository has been added.
            - Upgrade `$app` to version 1.1.0 of the chart, with $replicas replicas. It has to keep the values that it has now.
            - Uninstall the other release.
          prepare:
            - helm repo add orrery https://charts.orrery.example
            - helm install $app orrery/web -n quarry --create-namespace --version 1.0.0 --set message=$colour
            - helm install trial orrery/web -n quarry --version 1.0.0 --set replicaCount=1
          checks:
            - text: The release has the new chart and $replicas ready pods.
              until: &upgraded { objects: Deployment/$app-web, namespace: quarry, where: { metadata.labels.helm.sh/chart: web-1.1.0, status.readyReplicas: $replicas } }
            - text: It has kept its earlier values.
              until: [*upgraded, { succeeds: helm get values $app -n quarry, contains: ['message: $colour', 'replicaCount: $replicas'] }]
            - text: The other release is gone.
              until: [{ objects: Deployment/$app-web, namespace: quarry }, { objects: Deployment/trial-web, namespace: quarry, count: 0 }, { objects: Secret, namespace: quarry, where: { metadata.labels.name: trial, metadata.labels.status: deployed }, count: 0 }]
          solution:
            - helm list -n quarry
            - helm upgrade $app orrery/web -n quarry --version 1.1.0 --reuse-values --set replicaCount=$replicas
            - helm uninstall trial -n quarry
