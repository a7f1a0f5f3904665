lesson: 2
revision: 4
title: StorageClasses
tagline: Where do disks come from, and where do they go?
description: You have disks made on demand, lose the shop's orders once, and make sure that it cannot happen again.
minutes: 8
parts: [controller-manager, scheduler]
explainedIn: [controller-manager, scheduler]
learned:
  - Have disks made on demand by a StorageClass.
  - Explain why a local disk ties a pod to its node.
  - Keep data after its claim is deleted, with the reclaim policy Retain.
commands:
  - run: kubectl get storageclasses
    text: List the kinds of disk on offer
  - run: kubectl get pvc,pv
    text: List claims and disks, with their access modes and reclaim policies
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
files:
  class.yaml: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata:
      name: fast
    provisioner: rancher.io/local-path
    volumeBindingMode: WaitForFirstConsumer
stops:
  - name: No disk, no shop
    view: idea/cluster
    show: [workers, users, objects, storage, status]
    objects: [used, PersistentVolumeClaim]
    edit: class.yaml
    speed: 5
    prepare:
      - kubectl create configmap shop-config --from-literal='GREETING=Welcome to the shop'
      - kubectl create secret generic payment --from-literal=key=teapot123
      - apply: |
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: { name: shop }
          spec:
            serviceName: shop
            selector: { matchLabels: { app: shop } }
            template:
              metadata: { labels: { app: shop } }
              spec:
                containers:
                  - name: shop
                    image: orrery/shop:1.1
                    envFrom:
                      - configMapRef: { name: shop-config }
                      - secretRef: { name: payment }
                    volumeMounts: [{ name: data, mountPath: /data }]
            volumeClaimTemplates:
              - metadata: { name: data }
                spec: { storageClassName: fast, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
      - kubectl create service nodeport shop --tcp=80:8080
      - users: { to: Service/default/shop, via: '*', perSecond: 1 }
      - wait: { requests: ended, count: 6.. }
    assumes: { intro: [shop, requests], say: [shop] }
    intro: The shop does not open. Its claim asks for a disk of the class `fast`. A StorageClass names the provisioner, which is the program that makes such disks.
    docker: A provisioner is like a volume driver. Most use the CSI standard.
    tasks:
      - text: 'See which classes exist: `kubectl get storageclasses`.'
        told: all
        until: { ran: kubectl get, strict: true, contains: PROVISIONER }
        solution: [kubectl get storageclasses]
      - text: There is no class `fast`. Apply the file.
        told: [fast, shop]
        until:
          - { pods: app=shop, are: ready }
          - { objects: StorageClass/fast }
          - { objects: PersistentVolumeClaim/data-shop-0, where: { status.phase: Bound } }
          - { load: failing, count: 0 }
        solution: [kubectl apply -f class.yaml]
    say: The provisioner made a disk, a PersistentVolume, and the shop opened. A claim that names no class gets the default one.

  - name: Where is the disk?
    speed: 2
    prepare:
      - kubectl exec shop-0 -- touch /data/orders.txt
      - kubectl cordon $(kubectl get pod shop-0 -o jsonpath='{.spec.nodeName}')
      - sleep 12
    assumes: { intro: [shop, nodes, placement, requests], say: [nodes] }
    intro: The first orders are on the disk, which this class makes as a folder on one node. That node is now closed for repairs, and another is free.
    question:
      ask: A pod's disk is a folder on a cordoned node. You delete the pod. What does its replacement do?
      answers:
        - text: It starts elsewhere, and the disk follows
          reply: A network disk could follow. A folder on a node cannot.
          happens: { pods: app=shop, are: new, where: { spec.nodeName: { exists: true } } }
        - text: It waits for that node
          right: true
          happens: { pods: app=shop, are: unplaced }
        - text: It starts elsewhere, with an empty disk
          reply: A claim stays bound to its disk. It is never quietly given another.
          happens: { objects: PersistentVolume, count: 2 }
      evidence:
        text: The pod must run where its disk is.
    tasks:
      - text: Run `kubectl delete pod shop-0`.
        told: [shop-0]
        until:
          - { pods: shop-0, are: unplaced }
          - { load: failing, count: 50.. }
        solution: [kubectl delete pod shop-0]
    say: A cloud's disks can follow a pod within their zone. With the access mode `ReadWriteOnce`, only one node uses a disk at a time.

  - name: Spring cleaning
    view: idea/storage/StatefulSet/default/shop
    shop: true
    speed: 5
    prepare:
      - kubectl uncordon kind-worker kind-worker2
      - wait: { pods: app=shop, are: ready }
      - kubectl exec shop-0 -- touch /data/more-orders.txt
      - sleep 12
    let:
      disk: { objects: PersistentVolume, take: metadata.name }
    assumes: { intro: [shop, nodes, requests] }
    intro: The node is open again, and the orders have survived. Now a colleague tidies up, and deletes both the pod and its claim.
    question:
      ask: A StorageClass with default settings made a disk. You delete its claim and its pod. What happens to the disk?
      answers:
        - text: It is deleted, with all its files
          right: true
          happens: { objects: PersistentVolume/$disk, count: 0 }
        - text: It is kept until you delete it
          reply: A named Docker volume would be. Here, the disk goes with its claim unless you say otherwise.
          happens: { objects: PersistentVolume/$disk, where: { status.phase: Released } }
        - text: The next claim of that name gets it
          reply: A new claim is a different object, whatever its name, and gets a new disk.
          happens: { objects: PersistentVolumeClaim, where: { spec.volumeName: $disk } }
      evidence:
        text: The new disk starts empty.
    tasks:
      - text: Run `kubectl delete pvc/data-shop-0 pod/shop-0`.
        until:
          - { objects: PersistentVolume/$disk, count: 0 }
          - { pods: app=shop, are: ready }
          - { load: failing, count: 0 }
        hints:
          - when: [{ objects: PersistentVolumeClaim, where: { metadata.deletionTimestamp: { exists: true } } }, { pods: app=shop, are: leaving, count: 0 }]
            text: A claim stays as long as a pod uses it. Delete the pod too.
        solution: [kubectl delete pvc/data-shop-0 pod/shop-0]
    say: The orders are gone. The disk's reclaim policy was `Delete`, which is the default.

  - name: Keep the disk
    touch: [retain]
    speed: 5
    prepare:
      - kubectl exec shop-0 -- touch /data/orders.txt
      - kubectl delete pvc data-shop-0 --wait=false
      - sleep 10
    let:
      second: { objects: PersistentVolume, where: { status.phase: Bound }, take: metadata.name }
    assumes: { intro: [shop], say: [shop] }
    intro: New orders have come in, and the claim has been deleted again! It will be gone as soon as its pod is. With the reclaim policy `Retain`, a disk outlives its claim.
    tasks:
      - text: Switch on "Keep the disk (Retain)".
        until: { objects: PersistentVolume/$second, where: { spec.persistentVolumeReclaimPolicy: Retain } }
        always:
          - holds: { objects: PersistentVolume/$second }
            broken: The disk was deleted with its claim, and the orders are lost. It needs `Retain` before the pod is deleted.
        solution:
          - |-
            kubectl patch pv $second -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
      - text: 'Now let the claim go: `kubectl delete pod shop-0`.'
        touch: false
        until:
          - { objects: PersistentVolume/$second, where: { status.phase: Released, spec.persistentVolumeReclaimPolicy: Retain } }
          - { pods: app=shop, are: ready }
          - { load: failing, count: 0 }
        solution: [kubectl delete pod shop-0]
    say: The shop has an empty disk again, but the old one still holds the orders, and an administrator can bring it back.

  - name: Safe from the start
    view: idea/cluster
    edit: class.yaml
    speed: 5
    prepare:
      - apply: |
          apiVersion: v1
          kind: PersistentVolumeClaim
          metadata: { name: invoices }
          spec: { storageClassName: safe, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
          ---
          apiVersion: v1
          kind: Pod
          metadata: { name: invoices }
          spec:
            volumes: [{ name: data, persistentVolumeClaim: { claimName: invoices } }]
            containers:
              - { name: invoices, image: 'orrery/stock:1.0', volumeMounts: [{ name: data, mountPath: /data }] }
    assumes: { intro: [invoices] }
    intro: A class can set the policy for all the disks that it makes. The pod `invoices` waits for a class that does not exist yet.
    example: |
      provisioner: rancher.io/local-path
      reclaimPolicy: Delete
    tasks:
      - text: Create that class, so that the invoices get a disk that outlives its claim.
        told: [invoices]
        until:
          - { objects: PersistentVolume, where: { spec.storageClassName: safe, spec.persistentVolumeReclaimPolicy: Retain } }
          - { pods: invoices, are: ready }
          - { objects: StorageClass/safe, where: { reclaimPolicy: Retain } }
        hints:
          - when: { objects: StorageClass/safe, where: { reclaimPolicy: Delete } }
            text: This class deletes its disks, and its policy cannot be changed. Start this step again, and use `Retain`.
            rewind: true
          - when: { output: reclaimPolicy, latest: true }
            text: The policy of an existing class cannot be changed. Name the new class `safe`.
          - when: [{ ran: kubectl apply, strict: true }, { objects: StorageClass/safe, count: 0 }]
            text: The claim is still waiting. `kubectl get pvc` shows which class it asks for.
          - text: 'Change the name in the file, and add `reclaimPolicy: Retain` without indentation.'
        solution:
          - write:
              class.yaml: |
                apiVersion: storage.k8s.io/v1
                kind: StorageClass
                metadata:
                  name: safe
                provisioner: rancher.io/local-path
                volumeBindingMode: WaitForFirstConsumer
                reclaimPolicy: Retain
          - kubectl apply -f class.yaml
    say: Every disk of this class now survives a careless deletion. You still need backups for a disk that breaks.
