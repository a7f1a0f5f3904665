lesson: 1
title: Volumes and StatefulSets
tagline: How does data outlive a pod?
description: You give a pod storage that survives it, and run a database whose pods each keep their own.
minutes: 9
parts: [controller-manager, kubelet]
explainedIn: [kubelet, controller-manager]
cluster: { workers: 2 }
files:
  notes.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: notes
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: notes
      template:
        metadata:
          labels:
            app: notes
        spec:
          containers:
            - name: notes
              image: orrery/stock:1.0
              volumeMounts:
                - name: data
                  mountPath: /data
          volumes:
            - name: data
              emptyDir: {}
  claim.yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: notes
    spec:
      accessModes:
        - ReadWriteOnce
      resources:
        requests:
          storage: 1Gi
  baskets.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: baskets
    spec:
      clusterIP: None
      selector:
        app: baskets
      ports:
        - port: 6379
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: baskets
    spec:
      replicas: 1
      serviceName: baskets
      selector:
        matchLabels:
          app: baskets
      template:
        metadata:
          labels:
            app: baskets
        spec:
          containers:
            - name: baskets
              image: redis:7
              volumeMounts:
                - name: data
                  mountPath: /data
      volumeClaimTemplates:
        - metadata:
            name: data
          spec:
            accessModes:
              - ReadWriteOnce
            resources:
              requests:
                storage: 1Gi
stops:
  - name: A scratch directory
    view: apps
    objects: [Deployment/notes, PersistentVolumeClaim]
    intro: The shop's staff keep notes in `/data`, which is a volume of the type `emptyDir`.
    prepare:
      - apply: |
          apiVersion: v1
          kind: ConfigMap
          metadata:
            name: shop-config
          data:
            GREETING: Hello
          ---
          apiVersion: v1
          kind: Service
          metadata:
            name: shop
          spec:
            selector:
              app: shop
            ports:
              - port: 80
                targetPort: 8080
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: stock
          spec:
            replicas: 1
            selector:
              matchLabels:
                app: stock
            template:
              metadata:
                labels:
                  app: stock
              spec:
                containers:
                  - name: stock
                    image: orrery/stock:1.0
          ---
          apiVersion: v1
          kind: Service
          metadata:
            name: stock
          spec:
            selector:
              app: stock
            ports:
              - port: 80
                targetPort: 8080
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: shop
          spec:
            replicas: 2
            selector:
              matchLabels:
                app: shop
            template:
              metadata:
                labels:
                  app: shop
              spec:
                containers:
                  - name: shop
                    image: orrery/shop:1.1
                    envFrom:
                      - configMapRef:
                          name: shop-config
                    readinessProbe:
                      httpGet:
                        path: /healthz
                        port: 8080
                      periodSeconds: 5
                    resources:
                      requests:
                        cpu: 100m
                        memory: 64Mi
                      limits:
                        memory: 128Mi
      - apply: notes.yaml
      - wait: { pods: app=notes, are: ready }
      - kubectl exec deployment/notes -- touch /data/order-teapots
    question:
      ask: A pod has a file in an `emptyDir` volume. We delete the pod, and its Deployment replaces it. Where is the file?
      answers:
        - text: In the new pod
          misconception: Every volume outlives its pod.
          happens: { output: order-teapots }
        - text: It is gone
          right: true
          happens: { output: order-teapots, count: 0 }
        - text: In the new pod, if that runs on the same node
          misconception: An emptyDir belongs to the node.
          happens: { output: order-teapots }
      evidence: { text: 'The new pod has an empty directory.', mark: '..', look: [Pod/default/notes-*] }
    do:
      - kubectl delete pod -l app=notes
      - sleep 10; kubectl exec deployment/notes -- ls -a /data
    until: { pods: app=notes, are: ready }
    say: An `emptyDir` survives a restart of the container, but not the end of the pod.

  - name: Claim some storage
    edit: [notes.yaml, claim.yaml]
    intro: A PersistentVolumeClaim is like a named volume in Docker. It asks for storage of some size, and the cluster provides a PersistentVolume for it.
    tasks:
      - text: Apply `claim.yaml`.
        until: { objects: PersistentVolumeClaim/notes }
        solution: [kubectl apply -f claim.yaml]
      - text: In `notes.yaml`, replace `emptyDir` with a `persistentVolumeClaim` whose `claimName` names it.
        until:
          - { pods: app=notes, are: ready, where: { spec.volumes.*.persistentVolumeClaim.claimName: notes } }
          - { pods: app=notes, count: 1 }
        hints:
          - when: { objects: PersistentVolumeClaim/notes, where: { status.phase: Pending } }
            text: The claim is Pending. In this cluster a volume is made only once a pod uses the claim, on that pod's node.
          - text: 'Below `persistentVolumeClaim:`, write `claimName: notes`.'
        solution:
          - write:
              notes.yaml: |
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  name: notes
                spec:
                  replicas: 1
                  selector:
                    matchLabels:
                      app: notes
                  template:
                    metadata:
                      labels:
                        app: notes
                    spec:
                      containers:
                        - name: notes
                          image: orrery/stock:1.0
                          volumeMounts:
                            - name: data
                              mountPath: /data
                      volumes:
                        - name: data
                          persistentVolumeClaim:
                            claimName: notes
          - kubectl apply -f notes.yaml
      - text: Create a file in `/data` with `kubectl exec`, and then delete the pod.
        afterPrevious: true
        until: [{ ran: kubectl delete pod }, { succeeds: kubectl exec deployment/notes -- sh -c 'ls /data | grep .' }]
        hints:
          - when: { output: nonexistent directory, latest: true }
            text: 'A `>` is carried out by the shell on your computer, and not in the pod. Use `touch` instead.'
          - text: '`kubectl exec deployment/notes -- touch /data/hello`, and `kubectl delete pod -l app=notes`.'
        solution:
          - sleep 5; kubectl exec deployment/notes -- touch /data/hello
          - kubectl delete pod -l app=notes
    say: The new pod has your file. The claim, and the data with it, stays until somebody deletes the claim.

  - name: A volume for each pod
    objects: [StatefulSet, Service/baskets, PersistentVolumeClaim/data-baskets-0, PersistentVolumeClaim/data-baskets-1]
    edit: baskets.yaml
    intro: All pods of a Deployment would share one claim, but each replica of a database needs its own. A StatefulSet numbers its pods, and makes a claim for each from `volumeClaimTemplates`.
    tasks:
      - text: Run the shop's basket database with two replicas.
        until: { pods: app=baskets, are: ready, count: 2 }
        solution:
          - write:
              baskets.yaml: |
                apiVersion: v1
                kind: Service
                metadata:
                  name: baskets
                spec:
                  clusterIP: None
                  selector:
                    app: baskets
                  ports:
                    - port: 6379
                ---
                apiVersion: apps/v1
                kind: StatefulSet
                metadata:
                  name: baskets
                spec:
                  replicas: 2
                  serviceName: baskets
                  selector:
                    matchLabels:
                      app: baskets
                  template:
                    metadata:
                      labels:
                        app: baskets
                    spec:
                      containers:
                        - name: baskets
                          image: redis:7
                          volumeMounts:
                            - name: data
                              mountPath: /data
                  volumeClaimTemplates:
                    - metadata:
                        name: data
                      spec:
                        accessModes:
                          - ReadWriteOnce
                        resources:
                          requests:
                            storage: 1Gi
          - kubectl apply -f baskets.yaml
      - text: List the claims. Their short name is `pvc`.
        until: { ran: kubectl get, contains: data-baskets-1 }
        solution: [kubectl get pvc]
    say: 'The pods started in order. The Service with `clusterIP: None` gives each a DNS name, such as `baskets-0.baskets`.'

  - name: Delete number one
    intro: A Deployment replaced a deleted pod with one of another name.
    prepare:
      - apply: |
          apiVersion: v1
          kind: Service
          metadata:
            name: baskets
          spec:
            clusterIP: None
            selector:
              app: baskets
            ports:
              - port: 6379
          ---
          apiVersion: apps/v1
          kind: StatefulSet
          metadata:
            name: baskets
          spec:
            replicas: 2
            serviceName: baskets
            selector:
              matchLabels:
                app: baskets
            template:
              metadata:
                labels:
                  app: baskets
              spec:
                containers:
                  - name: baskets
                    image: redis:7
                    volumeMounts:
                      - name: data
                        mountPath: /data
            volumeClaimTemplates:
              - metadata:
                  name: data
                spec:
                  accessModes:
                    - ReadWriteOnce
                  resources:
                    requests:
                      storage: 1Gi
      - wait: { pods: app=baskets, are: ready, count: 2 }
      - kubectl exec baskets-1 -- touch /data/basket-42
    question:
      ask: We delete `baskets-1`, a pod of a StatefulSet. What takes its place?
      answers:
        - text: '`baskets-2`, with an empty volume'
          misconception: A StatefulSet never uses a number twice.
          happens: { pods: baskets-2 }
        - text: '`baskets-1`, with an empty volume'
          misconception: A pod's claim is deleted with the pod.
          happens: { output: basket-42, count: 0 }
        - text: '`baskets-1`, with the same data'
          right: true
          happens: [{ pods: baskets-1, are: new }, { output: basket-42 }]
      evidence: { text: 'The new pod has the same claim, with the file in it.', mark: 'basket-42', look: [PersistentVolumeClaim/default/data-baskets-1] }
    do:
      - kubectl delete pod baskets-1
      - sleep 10; kubectl exec baskets-1 -- ls /data
    until: { pods: baskets-1, are: ready }
    say: The name and the claim belong together. Copying data between the replicas is still the database's own job.
