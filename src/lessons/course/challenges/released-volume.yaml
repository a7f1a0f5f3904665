lesson: 2
revision: 3
title: The data is still there
description: A claim was deleted by mistake, and the new one does not bind.
topic: storage
difficulty: hard
domains: [cka/storage, cka/troubleshooting]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  ns: [retail, billing, media, support, research]
  node: [kind-worker, kind-worker2, kind-worker3]
  orders: 1000..9999
files:
  volume.yaml: |
    apiVersion: v1
    kind: PersistentVolume
    metadata: { name: $app-disk }
    spec:
      storageClassName: manual
      capacity: { storage: 1Gi }
      accessModes: [ReadWriteOnce]
      persistentVolumeReclaimPolicy: Retain
      hostPath: { path: /srv/$app }
      nodeAffinity:
        required:
          nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [$node] }] }]
  claim.yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: $app-data, namespace: $ns }
    spec:
      storageClassName: manual
      accessModes: [ReadWriteOnce]
      resources: { requests: { storage: 1Gi } }
  app.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: $app, namespace: $ns }
    spec:
      replicas: 1
      selector: { matchLabels: { app: $app } }
      template:
        metadata: { labels: { app: $app } }
        spec:
          containers:
            - name: web
              image: nginx:1.27
              volumeMounts: [{ name: data, mountPath: /data }]
          volumes: [{ name: data, persistentVolumeClaim: { claimName: $app-data } }]
stops:
  - name: The data is still there
    prepare:
      - kubectl create namespace $ns
      - kubectl config set-context --current --namespace=$ns
      - ssh $node 'mkdir -p /srv/$app && echo $orders orders > /srv/$app/orders.txt'
      - apply: volume.yaml
      - kubectl apply -f claim.yaml
      - wait: { objects: PersistentVolumeClaim/$app-data, namespace: $ns, where: { status.phase: Bound } }
      - kubectl delete pvc $app-data
      - wait: { objects: PersistentVolume/$app-disk, where: { status.phase: Released } }
      - kubectl apply -f claim.yaml
      - apply: app.yaml
      - wait: { pods: app=$app, namespace: $ns, are: unplaced }
      - sleep 3
    view: idea/cluster
    show: [workers, workloads]
    intro: Somebody deleted the claim of `$app` in `$ns`, and quickly applied `claim.yaml` again. The pod has been pending ever since. It needs its old file `/data/orders.txt`.
    goal:
      text: The pod is ready, with its old data
      until: { pods: app=$app, namespace: $ns, are: ready }
      seconds: 1
      also:
        - { file: /data/orders.txt, in: app=$app, namespace: $ns, contains: $orders orders }
        - objects: Deployment/$app
          namespace: $ns
          where:
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: nginx }
            spec.template.spec.volumes.*.persistentVolumeClaim: '*'
        - { objects: PersistentVolume, where: { status.phase: Bound, spec.*.path: { contains: /srv/$app } } }
      unmet: A pod runs, but the Deployment’s app has to get `/data/orders.txt` from the old volume, through a claim.
      hints:
        - text: Run `kubectl get pv,pvc`.
          mark: Released
        - text: With the policy Retain, a volume keeps its data and its `claimRef`, which has the UID of the deleted claim. No other claim gets it until an administrator clears that.
        - text: Remove the volume’s reference to the old claim.
      solution:
        - kubectl patch pv $app-disk --type=json -p '[{"op":"remove","path":"/spec/claimRef/uid"}]'
      cause:
        view: idea/storage/PersistentVolumeClaim/$ns/$app-data
        look: ['PersistentVolume/*']
        commands:
          - { run: kubectl get pv, mark: Released, text: The volume is not available. }
          - { run: 'kubectl get pv,pvc -o custom-columns=KIND:.kind,UID:.metadata.uid,RESERVED-FOR:.spec.claimRef.uid', mark: 'PersistentVolume ', text: It is reserved for a claim with another UID. }
      wrongFixes:
        - text: A claim of the default class binds at once, to a new and empty volume.
          do: [sed -i s/manual/standard/ claim.yaml, kubectl delete pvc $app-data, kubectl apply -f claim.yaml]
        - text: Creating the claim once more gives it yet another UID.
          do: [kubectl delete pvc $app-data, kubectl apply -f claim.yaml]
    say: The volume was still reserved for the deleted claim. Retain protects data by making a person decide who gets it next.
