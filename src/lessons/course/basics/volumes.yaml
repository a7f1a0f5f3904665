lesson: 2
revision: 7
title: Volumes and StatefulSets
tagline: How does data outlive a pod?
description: The shop loses its orders whenever it crashes. You move them to safer and safer places.
minutes: 8
parts: [controller-manager, kubelet]
explainedIn: [kubelet, controller-manager]
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
learned:
  - Tell which files survive a crash, and which survive a new pod.
  - Give a pod a disk with a PersistentVolumeClaim.
  - Tell what a StatefulSet's pod keeps when it is replaced.
commands:
  - { run: kubectl get pvc, text: 'Lists the claims, and shows whether each has a disk.' }
  - { run: kubectl exec deployment/shop -- ls /data, text: Lists the files in a volume. }
  - { run: kubectl get statefulsets, text: Lists the StatefulSets. }
files:
  shop.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: shop
    spec:
      replicas: 1
      strategy:
        type: Recreate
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
              envFrom:
                - configMapRef: { name: shop-config }
                - secretRef: { name: payment }
              image: orrery/shop:1.1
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
      name: orders
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 1Gi
stops:
  - name: The lost order
    view: idea/storage/Deployment/default/shop
    choices: { volumes: hidden }
    shop: true
    show: [workers, users, objects]
    objects: [used]
    speed: 5
    prepare:
      - kubectl create configmap shop-config --from-literal='GREETING=Welcome to the shop'
      - kubectl create secret generic payment --from-literal=key=teapot123
      - apply: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: shop
          spec:
            replicas: 1
            strategy:
              type: Recreate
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
                    envFrom:
                      - configMapRef: { name: shop-config }
                      - secretRef: { name: payment }
                    image: orrery/shop:1.1
                    volumeMounts:
                      - name: data
                        mountPath: /data
                volumes:
                  - name: data
                    emptyDir: {}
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
      - wait: { rules: shop }
      - kubectl create deployment stock --image=orrery/stock:1.0
      - kubectl expose deployment stock --port=80 --target-port=8080
      - wait: { rules: stock }
      - users: { to: Service/default/shop, from: kind-worker, perSecond: 2 }
      - wait: { requests: answered, count: 3.. }
    assumes: { intro: [shop, orders], say: [shop] }
    intro: Orders keep getting lost. The shop saves each one as a file in its container, so try that yourself.
    tasks:
      - text: Save an order as a file in the container.
        example: kubectl exec deployment/shop -- touch /tmp/order-1.txt
        until: { ran: kubectl exec touch tmp, strict: true }
        solution: [kubectl exec deployment/shop -- touch /tmp/order-1.txt]
      - text: Now end the shop's process, as a crash would.
        example: kubectl exec deployment/shop -- kill 1
        afterPrevious: true
        told: [shop]
        until:
          - { restarts: app=shop }
          - { pods: app=shop, are: ready }
          - { succeeds: kubectl exec deployment/shop -- sh -c '! ls /tmp | grep txt' }
          - { rules: shop }
        solution: [kubectl exec deployment/shop -- kill 1]
      - text: The container has restarted. Look for your order.
        example: kubectl exec deployment/shop -- cat /tmp/order-1.txt
        mark: No such file
        afterPrevious: true
        until: { any: [{ ran: kubectl exec, strict: true, contains: No such file }, { ran: kubectl exec ls, strict: true }] }
        solution: [kubectl exec deployment/shop -- cat /tmp/order-1.txt]
    say: The shop is back, but the order is gone. `docker restart` keeps a container's files, but Kubernetes makes a new container from the image.

  - name: A folder in the pod
    choices: { volumes: shown }
    edit: shop.yaml
    mark: 'name: data'
    touch: [write/scratch, crash]
    speed: 5
    prepare:
      - wait: { pods: app=shop, are: ready }
      - sleep 5
    let:
      second: { pods: app=shop, take: metadata.name }
    intro: The folder beside the container is a volume. The container sees it at `/data`. Its type is `emptyDir`, because it starts empty.
    docker: '`mountPath` is the path in `-v /data`.'
    tasks:
      - text: Press + in the pod's folder to save an order there.
        touch: [write/scratch]
        until: { succeeds: kubectl exec deployment/shop -- sh -c 'ls /data | grep .' }
        solution: [kubectl exec deployment/shop -- touch /data/order-1.txt]
      - text: Now press "Crash the container".
        afterPrevious: true
        touch: [crash]
        until:
          - { restarts: app=shop, count: 2.. }
          - { writes: Pod/$second }
          - { pods: app=shop, are: ready }
          - { succeeds: kubectl exec deployment/shop -- sh -c 'ls /data | grep .' }
        solution:
          - break: { kind: container-crash, target: default/$second/shop }
    say: This time the order survived. The new container found the same folder.

  - name: Time for an update
    choices: { volumes: shown }
    touch: [replace]
    speed: 5
    prepare:
      - sleep 10
      - kubectl exec deployment/shop -- sh -c 'ls /data | grep . || touch /data/order-1.txt' || true
    assumes: { intro: [shop], say: [orders] }
    intro: Crashes are not the only danger. Every update of the shop replaces its pod.
    question:
      ask: A pod has a file in an `emptyDir` volume. Its Deployment replaces the pod. Where is the file?
      answers:
        - text: In the new pod
          reply: A named volume in Docker would keep it. An `emptyDir` is a part of one pod.
          happens: { succeeds: kubectl exec deployment/shop -- sh -c 'ls /data | grep .' }
        - text: It is gone
          right: true
          happens: { succeeds: kubectl exec deployment/shop -- sh -c '! ls /data | grep .' }
        - text: In the new pod, if that runs on the same node
          reply: The folder is on the node's disk, but the node deletes it with the pod.
          happens: { succeeds: kubectl exec deployment/shop -- sh -c 'ls /data | grep .' }
      evidence: { text: The new pod has a new folder. }
    tasks:
      - text: Press "Replace the pod", and wait for the new one.
        told: [shop]
        until:
          - { pods: app=shop, are: new, where: { status.conditions.Ready.status: 'True' } }
          - { pods: app=shop, are: old, count: 0 }
        solution: [kubectl delete pod -l app=shop]
      - text: List the files in the new pod's folder.
        example: kubectl exec deployment/shop -- ls -l /data
        afterPrevious: true
        until: { ran: kubectl exec ls, strict: true }
        solution: [kubectl exec deployment/shop -- ls -l /data]
    say: An `emptyDir` is fine for a cache. Orders need a place outside the pod.

  - name: Claim a disk
    choices: { volumes: shown }
    edit: [shop.yaml, claim.yaml]
    touch: [write/claim, replace]
    speed: 5
    prepare: [sleep 6]
    assumes: { intro: [shop, orders] }
    intro: To get a disk that outlives pods, you ask for one with a claim, or PersistentVolumeClaim.
    docker: A claim is like a named volume.
    tasks:
      - text: In `shop.yaml`, replace the `emptyDir` line with a claim named `orders`, and apply the file.
        mark: emptyDir
        example: |
          persistentVolumeClaim:
            claimName: photos
        told: [shop]
        until: { pods: app=shop, where: { spec.volumes.*.persistentVolumeClaim.claimName: orders } }
        hints:
          - when: { output: more than 1 volume type, latest: true }
            text: A volume has only one type. Delete the line with `emptyDir`.
          - when: { objects: Deployment/shop, where: { spec.template.spec.volumes.0.persistentVolumeClaim.claimName: { exists: true, not: orders } } }
            text: '`claimName` has to be `orders`, which is the name in `claim.yaml`.'
          - when: { objects: Deployment/shop, where: { spec.template.spec.volumes.0.hostPath: { exists: true } } }
            text: That keeps the orders on one node only, and the next pod may start on another. Ask for a disk with the claim `orders`.
          - text: '`persistentVolumeClaim` lines up with `name`, and `claimName` is indented below it.'
        solution:
          - write:
              shop.yaml: |
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  name: shop
                spec:
                  replicas: 1
                  strategy:
                    type: Recreate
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
                          envFrom:
                            - configMapRef: { name: shop-config }
                            - secretRef: { name: payment }
                          image: orrery/shop:1.1
                          volumeMounts:
                            - name: data
                              mountPath: /data
                      volumes:
                        - name: data
                          persistentVolumeClaim:
                            claimName: orders
          - kubectl apply -f shop.yaml
      - text: The pod needs that claim before it can start. Apply `claim.yaml`, which asks for 1 GiB.
        told: [shop]
        until: { pods: app=shop, are: ready, where: { spec.volumes.*.persistentVolumeClaim.claimName: orders } }
        solution: [kubectl apply -f claim.yaml]
      - text: Save an order on the disk with +.
        afterPrevious: true
        touch: [write/claim]
        until: { succeeds: kubectl exec deployment/shop -- sh -c 'ls /data | grep .' }
        solution: [kubectl exec deployment/shop -- touch /data/order-1.txt]
      - text: Press "Replace the pod".
        afterPrevious: true
        told: [shop, '1']
        touch: [replace]
        until:
          - any:
              - { ran: kubectl delete pod, strict: true }
              - { ran: kubectl rollout restart, strict: true }
              - { ran: kubectl scale 0, strict: true }
          - { succeeds: kubectl exec deployment/shop -- sh -c 'ls /data | grep .' }
          - { pods: app=shop, are: ready }
          - { pods: app=shop, are: leaving, count: 0 }
          - { objects: Deployment/shop, where: { spec.replicas: { atLeast: 1 } } }
        solution: [kubectl delete pod -l app=shop]
    say: The order is safe at last. The disk, a PersistentVolume, stays until you delete its claim.

  - name: A disk for each pod
    view: idea/cluster
    shop: false
    touch: ['Pod/default/baskets-1*', 'scale-up/StatefulSet/*', 'scale-down/StatefulSet/*']
    speed: 5
    prepare:
      - apply: |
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
                  accessModes: [ReadWriteOnce]
                  resources:
                    requests:
                      storage: 1Gi
      - wait: { pods: app=baskets, are: ready, count: 2 }
      - kubectl exec baskets-1 -- touch /data/basket-42
      - kubectl exec baskets-0 -- touch /data/basket-7
    assumes: { intro: [baskets, 2], say: [baskets] }
    intro: All pods of a Deployment share its claim, but each database pod needs its own. A StatefulSet numbers its pods, and makes a claim for each.
    question:
      ask: A StatefulSet runs `baskets-0` and `baskets-1`. You delete `baskets-1`. What takes its place?
      answers:
        - text: '`baskets-2`, with an empty disk'
          reply: A Deployment invents a new name. A StatefulSet fills the gap in its numbers.
          happens: { pods: baskets-2 }
        - text: '`baskets-1`, with an empty disk'
          reply: The claim was made for this pod, but it is not deleted with it.
          happens: { file: /data/basket-42, in: baskets-1, count: 0 }
        - text: '`baskets-1`, with the same disk'
          right: true
          happens: [{ pods: baskets-1, are: new }, { file: /data/basket-42, in: baskets-1 }]
      evidence: { text: 'The new pod has the same name, and got the same disk.' }
    tasks:
      - text: Delete the pod `baskets-1` in the picture.
        told: [baskets-1]
        touch: ['Pod/default/baskets-1*']
        until: { pods: baskets-1, are: new, where: { status.conditions.Ready.status: 'True' } }
        showsAnswer: true
        solution: [kubectl delete pod baskets-1]
      - text: Close for the night. Press − until no pod runs, and see what is left.
        afterPrevious: true
        told: [StatefulSet]
        touch: ['scale-down/StatefulSet/*']
        until: [{ pods: app=baskets, count: 0 }, { objects: StatefulSet/baskets, where: { spec.replicas: 0 } }]
        solution: [kubectl scale statefulset baskets --replicas=0]
      - text: Reopen with two pods. Give `baskets-0` a fresh disk, and let `baskets-1` keep its own. Begin with `kubectl get pvc`.
        afterPrevious: true
        touch: false
        until:
          - { pods: app=baskets, are: ready, count: 2 }
          - { file: /data/basket-7, in: baskets-0, count: 0 }
          - { file: /data/basket-42, in: baskets-1 }
          - { objects: PersistentVolumeClaim/data-baskets-0, are: new }
          - { objects: PersistentVolumeClaim/data-baskets-1, are: old }
        hints:
          - when: [{ pods: baskets-1, are: ready }, { file: /data/basket-42, in: baskets-1, count: 0 }]
            text: The disk of `baskets-1` was deleted with its claim, and so was a customer's basket. Start this step again.
            rewind: true
          - when: [{ pods: baskets-0, are: ready }, { objects: PersistentVolumeClaim/data-baskets-0, are: old }]
            text: The pod has its old disk back. A disk is deleted only with its claim, and only once no pod uses it.
          - text: Put the name of the claim after `kubectl delete pvc`. A StatefulSet creates any that are missing.
        solution: [kubectl delete pvc data-baskets-0, kubectl scale statefulset baskets --replicas=2]
    say: The name and the disk belong together. Copying data between the pods is still the database's own job.

  - name: 'Puzzle: the hidden orders'
    edit: shop.yaml
    speed: 5
    prepare:
      - kubectl delete deployment shop --ignore-not-found --cascade=foreground
      - kubectl delete statefulset baskets --ignore-not-found --cascade=foreground
      - kubectl delete pvc --all --wait=false
      - apply: |
          apiVersion: v1
          kind: PersistentVolumeClaim
          metadata: { name: shed }
          spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
          ---
          apiVersion: v1
          kind: PersistentVolumeClaim
          metadata: { name: attic }
          spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 5Gi } } }
          ---
          apiVersion: v1
          kind: PersistentVolumeClaim
          metadata: { name: cellar }
          spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 2Gi } } }
          ---
          apiVersion: v1
          kind: PersistentVolumeClaim
          metadata: { name: pantry }
          spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 3Gi } } }
          ---
          apiVersion: v1
          kind: Pod
          metadata: { name: cook }
          spec:
            containers:
              - name: cook
                image: orrery/shop:1.1
                volumeMounts:
                  - { name: shed, mountPath: /shed }
                  - { name: attic, mountPath: /attic }
                  - { name: cellar, mountPath: /cellar }
                  - { name: pantry, mountPath: /pantry }
            volumes:
              - { name: shed, persistentVolumeClaim: { claimName: shed } }
              - { name: attic, persistentVolumeClaim: { claimName: attic } }
              - { name: cellar, persistentVolumeClaim: { claimName: cellar } }
              - { name: pantry, persistentVolumeClaim: { claimName: pantry } }
      - wait: { pods: cook, are: ready }
      - kubectl exec cook -- sh -c 'echo "Your orders are on the second largest disk. The cook" > /shed/read-me.txt; echo "No orders. Read my note!" > /shed/orders.txt'
      - kubectl exec cook -- sh -c 'echo "3 teapots ordered" > /pantry/orders.txt; echo "No orders, only cobwebs" > /attic/orders.txt; echo "No orders, only soup" > /cellar/orders.txt'
      - kubectl delete pod cook
      - write:
          shop.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: shop
            spec:
              replicas: 1
              strategy:
                type: Recreate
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
                      envFrom:
                        - configMapRef: { name: shop-config }
                        - secretRef: { name: payment }
                      image: orrery/shop:1.1
                      command: [sh, -c, 'export GREETING="$(cat /data/orders.txt)"; exec shop']
                      volumeMounts:
                        - name: data
                          mountPath: /data
                  volumes:
                    - name: data
                      persistentVolumeClaim:
                        claimName: shed
      - kubectl apply -f shop.yaml
      - wait: { rules: shop }
      - sleep 8
    prepareReason: That was the cook, while you were not looking.
    assumes: { intro: [shop, orders, cook], say: [pantry] }
    intro: Your page now shows the orders on the shop's disk. But the cook has swapped that disk.
    wrongPage: No orders
    cook:
      taunt: I have left you a note in `/data`.
      defeat: I should have burned that note.
    tasks:
      - text: Get the real orders back onto your page.
        told: [shop]
        until: [{ pods: app=shop, are: ready, where: { spec.volumes.*.persistentVolumeClaim.claimName: pantry } }, { reaches: Service/default/shop, from: kind-worker, contains: teapots ordered }]
        hints:
          - when: { objects: PersistentVolumeClaim/pantry, count: 0 }
            text: The orders were on that disk, and it went with its claim. In a real cluster, you could not turn back time now.
          - when: { pods: app=shop, where: { status.phase: Running, spec.volumes.0.persistentVolumeClaim.claimName: attic } }
            text: Five gigabytes of cobwebs, and not one order.
          - when: { pods: app=shop, where: { status.phase: Running, spec.volumes.0.persistentVolumeClaim.claimName: cellar } }
            text: You have found the cook's soup recipe, but no orders.
          - when: { pods: app=shop, are: unplaced }
            text: The pod is waiting for its claim. `kubectl get pvc` lists those that exist.
          - when: [{ ran: kubectl exec, strict: true, latest: true, count: 0 }, { pods: app=shop, are: new, where: { spec.volumes.0.persistentVolumeClaim.claimName: shed } }]
            text: The shop is open, but the real orders are still missing.
          - when: { output: second largest, latest: true }
            text: A clue! `kubectl get pvc` lists the claims with their sizes.
          - text: Read his note with `kubectl exec deployment/shop -- cat /data/read-me.txt`.
          - text: '`claimName` decides which disk the pod gets.'
        solution:
          - write:
              shop.yaml: |
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  name: shop
                spec:
                  replicas: 1
                  strategy:
                    type: Recreate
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
                          envFrom:
                            - configMapRef: { name: shop-config }
                            - secretRef: { name: payment }
                          image: orrery/shop:1.1
                          command: [sh, -c, 'export GREETING="$(cat /data/orders.txt)"; exec shop']
                          volumeMounts:
                            - name: data
                              mountPath: /data
                      volumes:
                        - name: data
                          persistentVolumeClaim:
                            claimName: pantry
          - kubectl apply -f shop.yaml
    say: They were in the pantry, of course. Files outlive the pod that wrote them, and the next pod that names their claim gets them.
