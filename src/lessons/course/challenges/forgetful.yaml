lesson: 2
revision: 3
title: It forgets everything
description: The app has a persistent volume, and loses its data with every pod.
topic: storage
difficulty: medium
domains: [cka/storage, ckad/design]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [notes, guestbook, diary, journal]
  data: [/var/lib/app, /srv/state, /opt/store]
  mount: [/data, /mnt/data, /storage]
files:
  app.yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: $app-data }
    spec:
      accessModes: [ReadWriteOnce]
      resources: { requests: { storage: 1Gi } }
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: $app }
    spec:
      replicas: 1
      strategy: { type: Recreate }
      selector: { matchLabels: { app: $app } }
      template:
        metadata: { labels: { app: $app } }
        spec:
          terminationGracePeriodSeconds: 1
          containers:
            - name: app
              image: busybox:1.36
              command: [sh, -c, 'mkdir -p $data; hostname >> $data/starts; echo "start number $(wc -l < $data/starts), saved in $data"; sleep infinity']
              volumeMounts: [{ name: data, mountPath: $mount }]
          volumes: [{ name: data, persistentVolumeClaim: { claimName: $app-data } }]
stops:
  - name: It forgets everything
    prepare:
      - apply: app.yaml
      - wait: { pods: app=$app, are: ready }
      - kubectl delete pods --all
      - wait: { pods: app=$app, are: ready }
      - sleep 3
    view: idea/cluster
    show: [workers]
    intro: The app `$app` counts its starts in a file, and logs the number. It has a bound claim, yet every new pod begins at 1. Fix that, and prove it by replacing the pod.
    goal:
      text: A new pod continues the count of an earlier one
      until:
        - { logs: app=$app, contains: start number }
        - { logs: app=$app, contains: 'start number 1,', count: 0 }
      seconds: 1
      also:
        - objects: Deployment/$app
          where:
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: busybox }
            spec.template.spec.volumes.*.persistentVolumeClaim: '*'
            spec.template.spec.volumes.*.hostPath: { exists: false }
            spec.template.spec.containers.0.*.*: { contains: wc -l }
      unmet: The number has grown, but the Deployment’s own app has to count it, in a file on the claim.
      symptom: kubectl logs deployment/$app
      hints:
        - text: Compare `kubectl logs deployment/$app` with the mounts in `kubectl describe deployment $app`.
          mark: from data
        - text: Only what is written below a volume’s `mountPath` is on the volume. Everything else belongs to the container, and is deleted with it.
        - text: Mount the volume where the app writes, and then replace the pod once more.
      solution:
        - kubectl patch deployment $app --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/volumeMounts/0/mountPath","value":"$data"}]'
        - kubectl rollout status deployment $app
        - kubectl delete pods -l app=$app
      cause:
        view: idea/storage/Deployment/default/$app
        look: ['PersistentVolume/*']
        commands:
          - { run: kubectl logs deployment/$app, mark: saved in, text: The app writes to `$data`. }
          - { run: 'kubectl describe deployment $app | grep -A1 Mounts', mark: from data, text: The volume is mounted somewhere else. }
      wrongFixes:
        - text: Keeping the volume after its claim is deleted does not help while nothing is written to it.
          do:
            - kubectl patch $(kubectl get pv -o name) -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
            - kubectl delete pods --all
        - text: An emptyDir at the right path survives a restart of the container, but not a new pod.
          do:
            - kubectl patch deployment $app -p '{"spec":{"template":{"spec":{"volumes":[{"name":"state","emptyDir":{}}],"containers":[{"name":"app","volumeMounts":[{"name":"state","mountPath":"$data"}]}]}}}}'
            - kubectl rollout status deployment $app
            - kubectl delete pods --all
    say: The volume was mounted at `$mount`, and the app wrote to `$data`. Kubernetes cannot know where an app keeps its data.
