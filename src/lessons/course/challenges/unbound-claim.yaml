lesson: 2
revision: 3
title: Waiting for a disk
description: A pod waits for its claim, and the claim never gets a volume.
topic: storage
difficulty: easy
domains: [cka/storage, ckad/design]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  class: [fast-ssd, gp3, premium, managed-disk]
files:
  claim.yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: $app-data
    spec:
      storageClassName: $class
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 1Gi
  app.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: $app }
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
  - name: Waiting for a disk
    prepare:
      - kubectl apply -f claim.yaml
      - apply: app.yaml
      - wait: { pods: app=$app, are: unplaced }
      - sleep 3
    view: idea/cluster
    show: [workers, workloads]
    intro: The app `$app` was copied from a cluster in a cloud, and its pod is pending. Its claim comes from `claim.yaml`. Its data has to outlive the pod.
    goal:
      text: The pod is ready, with a persistent volume
      until: { pods: app=$app, are: ready }
      seconds: 1
      also:
        - objects: Deployment/$app
          where:
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: nginx }
            spec.template.spec.volumes.*.persistentVolumeClaim: '*'
            spec.template.spec.containers.0.volumeMounts.*.mountPath: { contains: /data }
      unmet: A pod runs, but the Deployment’s app has to have a claim at `/data`.
      hints:
        - text: Run `kubectl describe pvc`, and then `kubectl get storageclasses`.
          mark: not found
        - text: A claim gets a volume from the StorageClass that it names, and every cluster has its own classes. The class of a claim cannot be changed afterwards.
        - text: Create the claim again, with a class that exists.
      solution:
        - sed -i s/$class/standard/ claim.yaml
        - kubectl delete pvc $app-data
        - kubectl apply -f claim.yaml
      cause:
        view: idea/storage/PersistentVolumeClaim/default/$app-data
        look: [volume]
        commands:
          - { run: kubectl events --for pvc/$app-data, mark: not found, text: The claim names a class that does not exist. }
          - { run: kubectl get storageclasses, mark: standard, text: This cluster has only one. }
      wrongFixes:
        - text: An emptyDir lets the pod start, but is deleted with the pod.
          do:
            - kubectl patch deployment $app --type=json -p '[{"op":"replace","path":"/spec/template/spec/volumes/0","value":{"name":"data","emptyDir":{}}}]'
        - text: A new pod waits for the same claim.
          do: [kubectl delete pods --all]
    say: The claim asked for the StorageClass `$class`, which only the other cluster had. A claim without `storageClassName` gets the default class, wherever it is applied.
